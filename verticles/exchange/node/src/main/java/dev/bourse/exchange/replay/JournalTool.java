package dev.bourse.exchange.replay;

import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.journal.JournalWriter;
import dev.bourse.exchange.simulation.SimulatedSession;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code journal FILE}: writes the journal of a simulated session, as an example for {@code replay}. */
@Command(
        name = "journal",
        description = {
            "Writes the journal of a simulated trading session, to try replay.",
            "The same options give the same bytes."
        })
public final class JournalTool implements Callable<Integer> {
    private static final long STEP_MICROS = 10;

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(paramLabel = "FILE", description = "The journal to write. An existing file is replaced.")
    private Path file = Path.of("");

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "Random seed (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Option(
            names = "--commands",
            paramLabel = "N",
            defaultValue = "10000",
            description = "Number of commands after the setup (default: ${DEFAULT-VALUE}).")
    private int commands;

    @Option(
            names = "--instruments",
            paramLabel = "N",
            defaultValue = "3",
            description = "Instruments (default: ${DEFAULT-VALUE}).")
    private int instruments;

    @Option(
            names = "--accounts",
            paramLabel = "N",
            defaultValue = "20",
            description = "Accounts (default: ${DEFAULT-VALUE}).")
    private int accounts;

    @Option(
            names = "--open",
            paramLabel = "N",
            defaultValue = "500",
            description = "Approximate number of open orders (default: ${DEFAULT-VALUE}).")
    private int open;

    @Override
    public Integer call() throws IOException {
        CommandSpec command = Objects.requireNonNull(spec);
        requireWithin(command, "--commands", commands, Integer.MAX_VALUE);
        requireWithin(command, "--instruments", instruments, 60_000);
        requireWithin(command, "--accounts", accounts, 4_000_000);
        requireWithin(command, "--open", open, 8_000_000);
        SimulatedSession session =
                new SimulatedSession(new SimulatedSession.Settings(seed, instruments, accounts, open, false));
        ExchangeCore core = new ExchangeCore(open);
        try (JournalWriter journal = new JournalWriter(file)) {
            int left = commands;
            while (left > 0) {
                int length = session.next();
                long timestamp = (core.commandNumber() + 1) * STEP_MICROS;
                journal.append(core, session.buffer(), 0, length, timestamp, session);
                left -= session.isSettingUp() ? 0 : 1;
            }
        }
        new StatePrinter(core.view(), command.commandLine().getOut()).summary(core);
        return 0;
    }

    private static void requireWithin(CommandSpec command, String option, int value, int max) {
        if (value < 1 || value > max) {
            throw new ParameterException(command.commandLine(), option + " must be from 1 to " + max + ", but is "
                    + value);
        }
    }
}
