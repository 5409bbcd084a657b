package tallygate.signature;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Signatures cover text whose case was changed, so the result must be the JDK's. */
class LetterCaseTest {
    @ParameterizedTest
    @ValueSource(strings = {"aZ1 ßﬁİıIŉΐǅé中𐐀𐐨\u0307", "ΣΣΣσςΑαİa1 .,-_'/@中\u0301"})
    void agreesWithTheJdk(String alphabet) {
        int[] letters = alphabet.codePoints().toArray();
        var random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            int[] drawn = random.ints(random.nextInt(100), 0, letters.length)
                    .map(at -> letters[at])
                    .toArray();
            String text = new String(drawn, 0, drawn.length);

            assertThat(LetterCase.upper(text)).isEqualTo(text.toUpperCase(Locale.ROOT));
            assertThat(LetterCase.lower(text)).isEqualTo(text.toLowerCase(Locale.ROOT));
        }
    }
}
