package tallygate.callback.provider;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ForwardingStateQueryTest {
    /** A default method that is not forwarded would silently replace the provider's own. */
    @Test
    void overridesEveryMethod() {
        assertThat(ForwardingStateQuery.class.getMethods())
                .noneMatch(method -> method.getDeclaringClass() == StateQuery.class);
    }
}
