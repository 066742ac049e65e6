package dev.bourse.cli;

import dev.bourse.cli.cluster.RunsGroups;
import dev.bourse.platform.config.Setting;
import java.io.PrintWriter;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/** {@code bourse completion}: prints the script with which a shell completes commands, options and settings. */
@Command(
        name = "completion",
        helpCommand = true,
        description = {
            "Print a shell completion script for bash and zsh.",
            "To use it in this shell, run: source <(./bourse completion)"
        })
final class CompletionCommand implements Runnable {
    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public void run() {
        CommandSpec program = Objects.requireNonNull(spec).root();
        addSettings(program);
        PrintWriter out = program.commandLine().getOut();
        out.print(AutoComplete.bash(program.name(), program.commandLine()));
        out.flush();
    }

    /** The shell can only complete what picocli knows as an option. */
    private static void addSettings(CommandSpec command) {
        if (command.userObject() instanceof RunsGroups) {
            Stream.concat(Stream.of("config"), Setting.keys().stream().sorted())
                    .map(key -> "--" + key)
                    .filter(name -> command.findOption(name) == null)
                    .forEach(name -> command.addOption(OptionSpec.builder(name).build()));
        }
        command.subcommands().values().forEach(subcommand -> addSettings(subcommand.getCommandSpec()));
    }
}
