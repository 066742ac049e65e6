package dev.bourse.market.csv;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CsvTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "=1+1",
                "+1+1",
                "-1+1",
                "@SUM(A1)",
                "-2+3+cmd|' /C calc'!A0",
                "  =1",
                "\t1",
                "\r1",
                "\n=1",
                "-1\n"
            })
    void aFormulaGetsAnApostrophe(String text) {
        assertThat(Csv.inert(text)).isEqualTo("'" + text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-1", "-0.05", "+2.5", "-1.5E-7", "EURUSD=X", "BTC-USD", "^INDEX", "a=-1;b=2", "-1;-2"})
    void numbersAndOtherTextsStayAsTheyAre(String text) {
        assertThat(Csv.cell(text)).isEqualTo(text);
    }

    @Test
    void aFormulaAfterASemicolonGetsAnApostrophe() {
        assertThat(Csv.cell("a;=1+1")).isEqualTo("a;'=1+1");
    }

    @Test
    void aTextCannotLeaveItsCell() {
        assertThat(Csv.row(Stream.of("a\",=1", null, new BigDecimal("-1.50"), "=A1,B1", Double.NEGATIVE_INFINITY)))
                .isEqualTo("\"a\"\",=1\",,-1.50,\"'=A1,B1\",-Infinity");
    }
}
