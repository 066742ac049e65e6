package dev.bourse.files.format;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.instrument.Decimals;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DigitsTest {
    private static final Map<String, Long> FAULTS = Map.of(
            "form", Digits.NOT_A_NUMBER, "fine", Digits.TOO_FINE, "large", Digits.TOO_LARGE, "sign", Digits.NEGATIVE);

    private static long read(String text, int decimals) {
        byte[] bytes = ("<" + text + ">").getBytes(StandardCharsets.US_ASCII);
        return Digits.decimal(bytes, 1, bytes.length - 1, decimals);
    }

    @ParameterizedTest(name = "{0} with {1} decimals is {2}")
    @CsvSource({
        "0, 0, 0",
        "7, 2, 700",
        "1.5, 2, 150",
        ".5, 1, 5",
        "5., 1, 50",
        "1.500000, 1, 15",
        "61837.63000000, 2, 6183763",
        "9223372036854775, 0, 9223372036854775",
        "-0, 2, 0",
        "+1, 0, 1",
        "1e5, 0, 100000",
        "9.37E-4, 8, 93700",
        "1.23e-06, 8, 123",
        "0e-999, 0, 0",
        "1.000000000000000000000000, 2, 100",
        "0.00000000000000000123, 20, 123",
    })
    void decimalsAreParsedExactly(String text, int decimals, long expected) {
        assertThat(read(text, decimals)).isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0} with {1} decimals is fault {2}")
    @CsvSource({
        "'', 0, form",
        ".,0, form",
        "abc, 0, form",
        "1e, 0, form",
        "e5, 0, form",
        "1e1.5, 0, form",
        "1.2.3, 2, form",
        "1e999, 0, large",
        "0x1, 0, form",
        "1e-3, 2, fine",
        "1.234, 2, fine",
        "99999999999999999999, 0, large",
        "9223372036854775, 9, large",
        "-1, 0, sign",
        "-0.01, 2, sign",
        "--1, 0, form",
        "NaN, 2, form",
        "9999999999999999999x, 0, form",
    })
    void invalidNumbersReturnTheirFault(String text, int decimals, String fault) {
        assertThat(read(text, decimals)).isEqualTo(FAULTS.get(fault));
    }

    @Test
    void aWholeNumberHasOnlyDigitsInEachPlace() {
        for (int length = 1; length <= 9; length++) {
            byte[] digits = "x987654321".substring(0, length + 1).getBytes(StandardCharsets.US_ASCII);
            assertThat(Digits.whole(digits, 1, digits.length)).isEqualTo(Long.parseLong("987654321", 0, length, 10));
            for (int place = 1; place <= length; place++) {
                for (byte other : new byte[] {'/', ':', ' ', 0, (byte) 0xb5, (byte) 0xcf}) {
                    byte[] wrong = digits.clone();
                    wrong[place] = other;
                    assertThat(Digits.whole(wrong, 1, wrong.length)).isEqualTo(Digits.NOT_A_NUMBER);
                }
            }
        }
    }

    @Property
    void everyNotationGivesTheSameNumber(
            @ForAll @LongRange(min = Digits.NEGATIVE + 1) long value, @ForAll @IntRange(max = 24) int decimals) {
        BigDecimal number = BigDecimal.valueOf(value, decimals);
        for (String text : List.of(number.toPlainString(), number.toEngineeringString(), value + "e-" + decimals)) {
            byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
            assertThat(Digits.signed(bytes, 0, bytes.length, decimals)).isEqualTo(value);
            assertThat(Digits.decimalsOf(bytes, 0, bytes.length))
                    .isEqualTo(Math.max(0, number.stripTrailingZeros().scale()));
        }
    }

    @Property
    void everyFormattedNumberIsParsedBack(
            @ForAll @LongRange(min = 0, max = 10_000_000_000_000L) long value,
            @ForAll @IntRange(min = 0, max = 9) int decimals) {
        assertThat(read(Decimals.format(value, decimals), decimals)).isEqualTo(value);
    }
}
