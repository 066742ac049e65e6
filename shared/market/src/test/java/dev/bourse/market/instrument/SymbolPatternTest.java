package dev.bourse.market.instrument;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.api.Test;

/** Patterns of symbols. */
class SymbolPatternTest {
    @Property
    void aPatternSelectsTheSameAsItsRegularExpression(
            @ForAll @Chars({'A', '.', '*', '?'}) @StringLength(min = 1, max = 6) String pattern,
            @ForAll @Chars({'A', '.', 'a'}) @StringLength(max = 6) String symbol) {
        String expression = pattern.replace(".", "\\.").replace("?", ".").replace("*", ".*");

        assertThat(new SymbolPattern(pattern).matches(symbol)).isEqualTo(symbol.matches(expression));
    }

    @Test
    void anEmptyPatternIsRejected() {
        assertThatThrownBy(() -> new SymbolPattern("")).hasMessageContaining("1 to 64 characters");
    }
}
