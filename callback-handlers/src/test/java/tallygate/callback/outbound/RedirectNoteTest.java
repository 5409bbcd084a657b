package tallygate.callback.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.signature.Header;

class RedirectNoteTest {
    private static String note(int status, String location) {
        return new CallResult.Answered(status, List.of(new Header("location", location)), new byte[0], false)
                .redirectNote()
                .english();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /login?next=secret              | /login
        /login#secret?x                 | /login
        /login;jsessionid=secret        | /login
        https://me:p@ss@shop.example/@a | https://shop.example/@a
        //me:secret@shop.example        | //shop.example
        '/a b\tc'                       | /a_b_c
        """)
    void omitsWhatMayBeSecret(String location, String shown) {
        assertThat(note(302, location)).isEqualTo("; Location: " + shown);
    }

    @Test
    void isBounded() {
        assertThat(note(301, "/a".repeat(4_000))).hasSizeLessThan(140).endsWith("...");
    }

    @Test
    void isEmptyWithoutARedirectOrATarget() {
        assertThat(List.of(note(201, "/orders/1"), note(302, "?secret"))).containsOnly("");
    }
}
