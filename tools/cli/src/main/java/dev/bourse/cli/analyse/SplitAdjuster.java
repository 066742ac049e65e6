package dev.bourse.cli.analyse;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.bar.Split;
import dev.bourse.market.indicator.BarIndicator;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.state.bar.BarListener;
import dev.bourse.state.instrument.InstrumentState;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Adjusts bars that are emitted before a split, so that all bars of a file are in the shares after the last split. */
record SplitAdjuster(InstrumentState state, List<Split> splits, List<BarIndicator> indicators, BarListener next)
        implements BarListener {
    @Override
    public void bar(Instrument instrument, BarSize size, Bar bar) {
        Bar adjusted = bar;
        for (Split split : splits) {
            if (!state.hasSplitSince(split.time() / 1_000)) {
                adjusted = split.adjust(adjusted).with(adjust(split, size, adjusted.indicators()));
            }
        }
        next.bar(instrument, size, adjusted);
    }

    private Map<String, BigDecimal> adjust(Split split, BarSize size, Map<String, BigDecimal> values) {
        Map<String, BigDecimal> adjusted = new LinkedHashMap<>(values);
        for (BarIndicator each : indicators) {
            if (each.size().equals(size)) {
                each.indicator()
                        .columns()
                        .forEach(column ->
                                adjusted.computeIfPresent(column, (name, value) -> convert(split, each, value)));
            }
        }
        return adjusted;
    }

    private static BigDecimal convert(Split split, BarIndicator of, BigDecimal value) {
        return switch (of.indicator().kind().unit()) {
            case PRICE, DISTANCE -> split.price(value);
            case VOLUME -> split.size(value);
            case PERCENT -> value;
        };
    }
}
