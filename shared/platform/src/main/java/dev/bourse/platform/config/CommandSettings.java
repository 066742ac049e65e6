package dev.bourse.platform.config;

import java.util.Map;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Lets the subcommands of a command take settings, such as {@code --redis.folder=x}, beside their own options. Name
 * this class as the {@code modelTransformer} of the command.
 */
public final class CommandSettings implements IModelTransformer {
    @Override
    public CommandSpec transform(CommandSpec command) {
        command.subcommands()
                .values()
                .forEach(subcommand -> subcommand
                        .setUnmatchedArgumentsAllowed(true)
                        .getCommandSpec()
                        .exitCodeOnInvalidInput(command.exitCodeOnInvalidInput()));
        return command;
    }

    /** The settings of the subcommand that runs. */
    public static Settings of(CommandSpec command, Map<String, String> environment) {
        return Settings.of(SettingSources.read(
                command.commandLine().getParseResult().subcommand().unmatched(), environment));
    }

    /**
     * Call it after all settings were read. Only the command line must not have unknown ones, because a command shares
     * the environment and the settings file with other processes. Logs the warnings.
     *
     * @throws StartFailure with all faults
     */
    public static void requireValid(Settings settings) {
        // Not a field, so that commands without a warning need not initialise logging.
        settings.warnings()
                .forEach(warning ->
                        LoggerFactory.getLogger(CommandSettings.class).warn("{}", warning));
        StartFailure.unlessEmpty(settings.faults().stream()
                .filter(fault -> fault.startsWith("--") || !fault.contains(" is not known"))
                .toList());
    }
}
