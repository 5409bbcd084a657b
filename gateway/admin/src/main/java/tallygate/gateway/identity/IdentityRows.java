package tallygate.gateway.identity;

import java.sql.SQLException;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.gateway.identity.Session.Device;
import tallygate.gateway.jdbc.Row;

/** The columns of {@link IdentitySql}'s queries. */
public final class IdentityRows {
    private IdentityRows() {}

    public static User user(Row row) throws SQLException {
        String role = row.getString("role");

        return new User(
                row.getLong("id"),
                row.getString("name"),
                Role.of(role)
                        .orElseThrow(() -> new IllegalArgumentException(
                                "user_account.role holds \"" + role + "\", which is not a role")),
                row.getString("password_hash"),
                row.optionalInstant("one_time_at"),
                row.getInt("failures"),
                row.optionalInstant("locked_until"),
                row.getBoolean("disabled"),
                new User.Preferences(
                        row.getString("language"),
                        row.getString("theme"),
                        row.getString("zone"),
                        row.getBoolean("shortcuts")),
                subject(row));
    }

    private static Optional<User.Subject> subject(Row row) throws SQLException {
        String issuer = row.getString("issuer");
        return issuer == null ? Optional.empty() : Optional.of(new User.Subject(issuer, row.text("subject")));
    }

    public static Session session(Row row) throws SQLException {
        return new Session(
                row.getString("session_key"),
                row.getLong("user_id"),
                row.instant("created_at"),
                row.instant("seen_at"),
                row.instant("confirmed_at"),
                row.instant("ends_at"),
                new Device(row.getString("origin"), row.getString("agent")));
    }

    public static AccessToken token(Row row) throws SQLException {
        return new AccessToken(
                row.getLong("id"),
                row.getString("name"),
                ShopTokens.isShop(row.getString("token_digest"))
                        ? Set.of(Permission.SHOP)
                        : permissions(row.getString("permissions")),
                row.getString("owner"),
                row.optionalLong("maker_token"),
                row.instant("created_at"),
                row.optionalInstant("expires_at"),
                row.optionalInstant("last_used_at"),
                row.optionalInstant("revoked_at"));
    }

    private static Set<Permission> permissions(String words) {
        return Arrays.stream(words.split(",", -1)).map(Permission::of).collect(Collectors.toSet());
    }
}
