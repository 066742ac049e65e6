package dev.bourse.gateway.order;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.protocol.RejectReason;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RejectionsTest {
    /** A rejection that names no rule, as those of version 2, says this much. */
    @Test
    void noReasonOfTheExchangeLeavesTheChoiceBetweenCausesToTheReader() {
        assertThat(Stream.of(RejectReason.values())
                        .filter(reason -> reason != RejectReason.INVALID_BRACKET)
                        .map(reason -> Rejections.problem(reason).detail()))
                .noneMatch(text -> text.matches(
                        ".*(, or (has|is|was|would|the|more) |, and (not|absent|only) |\\. (Its|An?) ).*"));
    }
}
