package dev.bourse.cli.analyse;

import dev.bourse.market.bar.BarSize;
import dev.bourse.market.indicator.BarIndicator;
import dev.bourse.state.bar.BarRules;
import dev.bourse.state.instrument.StateRules;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** The options of a command that select bars and indicators. */
public final class BarOptions {
    @Option(
            names = "--bars",
            split = ",",
            paramLabel = "SIZE",
            description = "Bars by time (10s, 4h, session), ticks (500t), volume (2.5v) or value (1000000val)"
                    + " (default: 1m,5m,1h,1d,1w,1mo).")
    private List<String> sizes = new ArrayList<>();

    @Option(
            names = "--indicators",
            split = ",",
            paramLabel = "NAME",
            description =
                    "Indicators over all bars, such as rsi,macd,bollinger:20:2, or over some, such as" + " atr:14@5m.")
    private List<String> indicators = new ArrayList<>();

    /**
     * The rules with the selected bars, and with the selected indicators beside their own.
     *
     * @throws IllegalArgumentException with the option, its value and what is allowed
     */
    public StateRules applyTo(StateRules rules) {
        BarRules bars = sizes.isEmpty()
                ? rules.bars()
                : rules.bars()
                        .only(sizes.stream()
                                .map(size -> parse("--bars", size, BarSize::parse))
                                .toList());
        List<BarIndicator> all = new ArrayList<>(bars.indicators());
        for (String text : indicators) {
            BarIndicator named = parse("--indicators", text, BarIndicator::parse);
            if (text.contains("@")) {
                all.add(named);
            } else {
                bars.kept().keySet().forEach(size -> all.add(new BarIndicator(named.indicator(), size)));
            }
        }
        return rules.with(bars.with(all));
    }

    private static <T> T parse(String option, String text, Function<String, T> parser) {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException(option + ": " + invalid.getMessage(), invalid);
        }
    }
}
