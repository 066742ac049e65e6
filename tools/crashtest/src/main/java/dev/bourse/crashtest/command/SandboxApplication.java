package dev.bourse.crashtest.command;

import dev.bourse.platform.launch.Application;
import dev.bourse.platform.launch.CommandLines;
import dev.bourse.sandbox.command.SandboxCommand;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Option;

/** The program {@code bourse} of the sandbox's archive, which has only the commands that test a trading program. */
@Command(
        name = "bourse",
        description = "A simulated exchange for testing trading bots.",
        synopsisSubcommandLabel = "COMMAND",
        exitCodeOnInvalidInput = 1,
        subcommands = {SandboxCommand.class, CrashTestCommand.class, HelpCommand.class},
        footer = {"", SandboxApplication.OTHER_COMMANDS})
public final class SandboxApplication {
    static final String OTHER_COMMANDS = "The other commands are in the full archive, bourse-VERSION.tar.gz";

    @Option(names = "--version", versionHelp = true, description = "Show the version.")
    boolean version;

    private SandboxApplication() {}

    /** Runs a command. The process ends with its exit code, unless a sandbox keeps running in it. */
    public static void main(String[] arguments) {
        int code = run(arguments.length == 0 ? new String[] {"--help"} : arguments);
        if (code != Application.RUNNING) {
            System.exit(code);
        }
    }

    private static int run(String[] arguments) {
        CommandLine line = CommandLines.of(new SandboxApplication());
        String release = SandboxApplication.class.getPackage().getImplementationVersion();
        line.getCommandSpec().version("Bourse " + Objects.requireNonNullElse(release, "in development"));
        String command = arguments[0];
        if (!command.startsWith("-") && !line.getSubcommands().containsKey(command)) {
            System.err.println("bourse: the command must be sandbox or crashtest in this archive, but is '" + command
                    + "'. " + OTHER_COMMANDS);
            return 1;
        }
        return line.execute(arguments);
    }
}
