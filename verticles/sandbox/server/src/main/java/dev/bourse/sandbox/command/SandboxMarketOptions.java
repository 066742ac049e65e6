package dev.bourse.sandbox.command;

import dev.bourse.market.replay.MarketRecording;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.sandbox.SandboxOptions;
import dev.bourse.sandbox.scenario.SandboxScenario;
import dev.bourse.sandbox.scenario.UserBars;
import dev.bourse.sandbox.scenario.VenuePairs;
import java.io.IOException;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of a command that select the market of a sandbox. An invalid one throws an IllegalArgumentException. */
public final class SandboxMarketOptions implements AutoCloseable {

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec spec;

    @Option(
            names = "--scenario",
            paramLabel = "FILE",
            description = "YAML file that defines the instruments, calendar, simulated traders, events and accounts.")
    private @Nullable Path scenario;

    @Option(
            names = "--exchange-info",
            paramLabel = "FILE",
            description = "Load pairs and filters from a saved Binance exchangeInfo response.")
    private @Nullable Path exchangeInfo;

    @Option(
            names = "--bars",
            paramLabel = "FILE",
            arity = "1..*",
            description = "Load US stocks and their price history from these bar files.")
    private List<Path> bars = List.of();

    @Option(
            names = "--empty",
            description = "Run without simulated traders, for tests that place both sides of a trade.")
    private boolean empty;

    @Option(
            names = "--speed",
            paramLabel = "FACTOR",
            description = "Market clock speed as a multiple of real time, 0.01 to 1000 (default: 1).")
    private BigDecimal speed = BigDecimal.ONE;

    @Option(
            names = "--symbols",
            paramLabel = "SYMBOL",
            split = ",",
            description = "Instruments to load from --replay, --exchange-info or --bars (default: all).")
    private List<String> symbols = List.of();

    @Mixin
    private final RecordingOptions recorded = new RecordingOptions();

    private @Nullable MarketRecording recording;

    /** The default options with this market. Reads the files, so call it once. */
    public SandboxOptions read() throws IOException {
        SandboxOptions options = withSpeed();
        if (!bars.isEmpty()) {
            if (exchangeInfo != null || recorded.hasFiles()) {
                throw new IllegalArgumentException("--bars is not allowed with --exchange-info or --replay");
            }
            UserBars read = UserBars.read(bars, recorded.fileOptions(), symbols, this::tell);
            options = options.withScenario(SandboxScenario.ofBars(read, Optional.ofNullable(scenario)));
            return empty ? options.withEmptyMarket() : options;
        }
        VenuePairs pairs = exchangeInfo == null ? VenuePairs.USUAL : VenuePairs.read(exchangeInfo, symbols);
        pairs.notes().forEach(this::tell);
        if (scenario != null || exchangeInfo != null) {
            options = options.withScenario(
                    scenario == null ? SandboxScenario.of(pairs) : SandboxScenario.read(scenario, pairs));
        }
        if (!recorded.isGiven()) {
            if (!symbols.isEmpty() && exchangeInfo == null) {
                throw new IllegalArgumentException(
                        "--symbols is allowed only with --replay, --exchange-info or --bars");
            }
            return empty ? options.withEmptyMarket() : options;
        }
        if (empty) {
            throw new IllegalArgumentException("--empty is not allowed with --replay");
        }
        recording = recorded.open(symbols);
        return options.withRecording(recording);
    }

    private void tell(String note) {
        PrintWriter err = Objects.requireNonNull(spec).commandLine().getErr();
        err.println("bourse: " + note);
        err.flush();
    }

    private SandboxOptions withSpeed() {
        try {
            return SandboxOptions.DEFAULTS.withSpeed(speed);
        } catch (Problem refused) {
            throw new IllegalArgumentException("--" + refused.detail(), refused);
        }
    }

    /** Frees the recording. */
    @Override
    public void close() {
        if (recording != null) {
            recording.close();
        }
    }
}
