package dev.bourse.files.record;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Universe;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class SymbolCacheTest {
    private final SymbolCache cache = new SymbolCache(new LocalInstruments(Universe.EMPTY, true));

    @Test
    void symbolsOfAnyLengthThatBeginAlikeAreToldApart() {
        List<String> symbols = IntStream.range(0, 6_000)
                .mapToObj(number -> "SPY250304C00".substring(0, 1 + number % 12) + "." + number / 12)
                .toList();
        symbols.forEach(this::add);

        for (String symbol : symbols) {
            assertThat(find(symbol, "")).extracting(Instrument::symbol).isEqualTo(symbol);
            assertThat(find(symbol, ",1674100,100")).isSameAs(find(symbol, ""));
        }
    }

    @Test
    void zerosAfterASymbolMakeItAnotherText() {
        add("ABC");

        assertThat(find("ABC\0", "")).isNull();
        assertThat(find("", "ABC")).isNull();
    }

    private void add(String symbol) {
        assertThat(cache.findOrAdd(symbol.getBytes(StandardCharsets.US_ASCII), 0, symbol.length(), 2, 0))
                .isNotNull();
    }

    private @Nullable Instrument find(String symbol, String rest) {
        return cache.find(("1," + symbol + rest).getBytes(StandardCharsets.US_ASCII), 2, 2 + symbol.length());
    }
}
