package dev.bourse.platform.launch;

import dev.bourse.platform.config.SecretMask;
import dev.bourse.platform.config.Spelling;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.file.FileFailures;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.LocalDate;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Makes all commands behave alike. Each has {@code --help}. A wrong command line and a failure that the user can fix
 * are one line on standard error that begins with {@code bourse:}, without a stack trace.
 */
public final class CommandLines {
    private static final String PREFIX = "bourse: ";
    private static final int WIDTH = 100;

    private CommandLines() {}

    /**
     * Prepares a command and its subcommands. A failure has the exit code 1, and a wrong command line that of
     * {@link Command#exitCodeOnInvalidInput}.
     *
     * @param command an object or a class with {@link Command}, or a {@link CommandSpec}
     */
    public static CommandLine of(Object command) {
        CommandLine line = new CommandLine(command);
        addHelp(line.getCommandSpec());
        return line.setCaseInsensitiveEnumValuesAllowed(true)
                .setExpandAtFiles(false)
                .setUsageHelpWidth(WIDTH)
                .setUsageHelpLongOptionsMaxWidth(WIDTH / 4)
                .setParameterExceptionHandler(CommandLines::refuse)
                .setExecutionExceptionHandler((failure, failed, parsed) -> report(failure, failed));
    }

    private static void addHelp(CommandSpec command) {
        if (command.findOption("--help") == null) {
            command.addOption(OptionSpec.builder("-h", "--help")
                    .usageHelp(true)
                    .description("Show this help.")
                    .build());
        }
        command.usageMessage()
                .sortOptions(false)
                .abbreviateSynopsis(true)
                .descriptionHeading("%n")
                .parameterListHeading("%n")
                .optionListHeading("%n")
                .commandListHeading("%nCommands:%n");
        command.subcommands().values().forEach(subcommand -> addHelp(subcommand.getCommandSpec()));
    }

    /** The fault of a command that was given without one of its subcommands. */
    public static ParameterException missingSubcommand(CommandSpec command) {
        return new ParameterException(
                command.commandLine(),
                command.name() + " requires a subcommand: "
                        + String.join(", ", command.subcommands().keySet()));
    }

    private static int refuse(ParameterException fault, String[] arguments) {
        CommandLine line = fault.getCommandLine();
        line.getErr().println(PREFIX + message(fault, line.getCommandSpec()));
        line.getErr().flush();
        return line.getCommandSpec().exitCodeOnInvalidInput();
    }

    private static String message(ParameterException fault, CommandSpec command) {
        String help = "'./" + command.qualifiedName() + " --help'";
        if (fault instanceof UnmatchedArgumentException unmatched) {
            String word = SecretMask.text(unmatched.getUnmatched().getFirst());
            boolean option = word.startsWith("-");
            Set<String> known = (option ? command.optionsMap() : command.subcommands()).keySet();
            String given = option ? word.split("=", 2)[0] : word;
            String kind = option ? "an option of " + command.name() : "a command";
            return known.isEmpty()
                    ? "unexpected argument '" + word + "', see " + help
                    : "'" + given + "' is not " + kind + ", "
                            + Spelling.nearest(given, known)
                                    .map(nearest -> "did you mean " + nearest + "?")
                                    .orElse("see " + help);
        }
        if (fault instanceof MissingParameterException missing) {
            ArgSpec first = missing.getMissing().getFirst();
            boolean lacksValue = first instanceof OptionSpec && !first.required();
            return (lacksValue ? name(first) : command.name()) + " requires "
                    + (lacksValue ? first.paramLabel() : name(first)) + ", see " + help;
        }
        ArgSpec argument = fault.getArgSpec();
        if (argument != null && fault.getValue() != null && argument.auxiliaryTypes()[0].isEnum()) {
            return name(argument) + " must be one of "
                    + String.join(", ", argument.completionCandidates())
                            .toLowerCase(Locale.ROOT)
                            .replace('_', '-')
                    + ", but is '" + fault.getValue() + "'";
        }
        if (argument != null && fault.getValue() != null && argument.type() == LocalDate.class) {
            return name(argument) + " must be a date such as 2026-03-02, but is '" + fault.getValue() + "'";
        }
        return String.valueOf(fault.getMessage());
    }

    private static String name(ArgSpec argument) {
        return argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
    }

    /** Any other failure is a defect, whose stack trace picocli prints. */
    private static int report(Exception failure, CommandLine line) throws Exception {
        if (!(failure instanceof StartFailure
                || failure instanceof IOException
                || failure instanceof UncheckedIOException
                || failure instanceof IllegalArgumentException
                || failure instanceof IllegalStateException
                || failure instanceof CompletionException)) {
            throw failure;
        }
        Throwable cause = failure instanceof CompletionException
                ? Objects.requireNonNullElse(failure.getCause(), failure)
                : failure;
        line.getOut().flush();
        line.getErr().println(PREFIX + FileFailures.message(cause));
        line.getErr().flush();
        return 1;
    }
}
