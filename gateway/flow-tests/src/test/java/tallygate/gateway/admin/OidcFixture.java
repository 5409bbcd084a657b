package tallygate.gateway.admin;

import java.time.Instant;
import tallygate.gateway.database.TestDatabases;

/** The management side with an identity provider, sharing one clock. */
final class OidcFixture implements AutoCloseable {
    private final AdminRig[] held = new AdminRig[1];
    final FakeProvider provider = new FakeProvider(this::now);
    final TestDatabases.TestDatabase database = TestDatabases.embedded();
    final AdminRig rig = new AdminRig("""
        server:
          management:
            oidc:
              issuer: %s?appid=tallygate
              client-id: tallygate
              client-secret: the-secret
              redirect-uri: http://127.0.0.1:8081/login/oidc/callback
              admin-groups: [payments-admins]
              operator-groups: [payments-oncall]
              finance-groups: [accountants]
              viewer-groups: [auditors]
        """.formatted(provider.issuer()), database);

    OidcFixture() {
        held[0] = rig;
        provider.requiredQuery = "appid=tallygate";
    }

    Instant now() {
        return held[0].now();
    }

    @Override
    public void close() {
        rig.close();
        provider.close();
    }
}
