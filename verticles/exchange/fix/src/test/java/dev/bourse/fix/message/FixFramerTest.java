package dev.bourse.fix.message;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.fix.FixText;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import quickfix.SessionID;

class FixFramerTest {
    private final FixFrames frames = new FixFrames(new SessionID("FIX.4.4", "A", "B"));
    private final String first = frames.frame(FixText.body("35=1|112=8=FIX"), 1, 1_700_000_000_007L);
    private final String second = frames.frame(FixText.body("35=0"), 2, 0);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "noise8=FI",
                "8=FIX.4.4|9=x|",
                "8=FIX.4.4|9=99999999999999999999|",
                "8=FIX.4.4|9=20|35=0|10=000|"
            })
    void messagesAreFoundAroundGarbledTextInPiecesOfAnySize(String garbled) {
        String text = first + garbled.replace('|', FixBody.SEPARATOR) + second;
        for (int size = 1; size <= text.length(); size++) {
            FixFramer framer = new FixFramer();
            List<String> found = new ArrayList<>();

            for (int at = 0; at < text.length(); at += size) {
                framer.add(text.substring(at, Math.min(text.length(), at + size)));
                for (String message = framer.next(); message != null; message = framer.next()) {
                    found.add(message);
                }
            }

            assertThat(found).containsExactly(first, second);
        }
    }

    @Test
    void aDuplicateHasItsOldNumberAndBothTimes() {
        FixText.assertHas(
                frames.duplicate(first, 1_700_000_061_230L),
                "34=1|43=Y|122=20231114-22:13:20.007|52=20231114-22:14:21.230");
    }
}
