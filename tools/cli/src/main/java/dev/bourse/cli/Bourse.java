package dev.bourse.cli;

import dev.bourse.classification.registry.EngineCommand;
import dev.bourse.cli.analyse.AnalyseCommand;
import dev.bourse.cli.aot.TrainingRun;
import dev.bourse.cli.backtest.BacktestCommand;
import dev.bourse.cli.backup.BackupCommand;
import dev.bourse.cli.backup.RestoreCommand;
import dev.bourse.cli.backup.VerifyCommand;
import dev.bourse.cli.cluster.RunsGroups;
import dev.bourse.cli.configure.ConfigCommand;
import dev.bourse.cli.develop.Develop;
import dev.bourse.cli.history.HistoryCommand;
import dev.bourse.cli.inspect.InspectCommand;
import dev.bourse.cli.report.ReportCommand;
import dev.bourse.cli.simulate.SimulateCommand;
import dev.bourse.cli.start.RunCommand;
import dev.bourse.cli.start.StartCommand;
import dev.bourse.cli.status.AcceptLossCommand;
import dev.bourse.cli.status.StatusCommand;
import dev.bourse.cli.strategy.TradeCommand;
import dev.bourse.crashtest.command.CrashTestCommand;
import dev.bourse.exchange.commandfile.MatchTool;
import dev.bourse.exchange.replay.ReplayTool;
import dev.bourse.history.SqlCommand;
import dev.bourse.marketdata.multicast.MulticastCommand;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.launch.CommandLines;
import dev.bourse.sandbox.command.SandboxCommand;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The program {@code bourse}, which has all commands. The script of that name builds it and starts it. */
@Command(
        name = "bourse",
        description = "A real-time signal service, stock exchange and sandbox for trading bots.",
        synopsisSubcommandLabel = "COMMAND",
        exitCodeOnInvalidInput = 1,
        footer = {
            "",
            "Pass settings as options (--web.port=8081), as environment variables (BOURSE_WEB_PORT) or in a"
                    + " file (--config FILE). See './bourse run --help' for a list. BOURSE_HEAP sets the maximum heap"
                    + " size per process (default: 1g), and BOURSE_JAVA_OPTIONS adds JVM flags."
        })
public final class Bourse implements Runnable {
    /** The commands under their headings in the help. */
    private static final List<Section> COMMANDS = List.of(
            new Section(
                    "Run Bourse",
                    List.of(
                            RunCommand.class,
                            SandboxCommand.class,
                            StartCommand.class,
                            ConfigCommand.class,
                            StatusCommand.class,
                            MulticastCommand.class,
                            EngineCommand.class,
                            TradeCommand.class,
                            CrashTestCommand.class,
                            SqlCommand.class,
                            HistoryCommand.class,
                            ReportCommand.class)),
            new Section(
                    "Work with files",
                    List.of(
                            AnalyseCommand.class,
                            BacktestCommand.class,
                            SimulateCommand.class,
                            MatchTool.class,
                            ReplayTool.class)),
            new Section(
                    "Back up and restore",
                    List.of(
                            BackupCommand.class,
                            VerifyCommand.class,
                            RestoreCommand.class,
                            InspectCommand.class,
                            AcceptLossCommand.class)),
            new Section("Develop Bourse (source tree only)", Develop.COMMANDS),
            new Section("Get help", List.of(HelpCommand.class, CompletionCommand.class)));

    /** The removed commands of release 0.2.0, with their replacements. */
    private static final Map<String, String> REMOVED = Map.of(
            "export", "Use './bourse replay' to read a node's directory or archive",
            "journal", "Use './bourse run' to start a simulated market, and './bourse replay' to read its directory");

    /** The section of a command's help that lists its settings. */
    public static final String SETTINGS_SECTION = "settings";

    private record Section(String heading, List<? extends Class<?>> commands) {}

    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--version", versionHelp = true, description = "Show the version.")
    boolean version;

    private Bourse() {}

    /** Runs a command. The process ends with its exit code, unless the command has started groups in it. */
    public static void main(String[] arguments) throws IOException {
        int code = TrainingRun.isRequested() ? TrainingRun.run(Bourse::execute) : execute(arguments);
        if (code != Application.RUNNING) {
            System.exit(code);
        }
    }

    private static int execute(String[] arguments) {
        return commandLine(arguments).execute(arguments);
    }

    /**
     * The program for these arguments. If the first one names a command, the program has only that command, because
     * reading the options of all would load the classes of all.
     */
    public static CommandLine commandLine(String... arguments) {
        List<Class<?>> all = COMMANDS.stream()
                .<Class<?>>flatMap(section -> section.commands().stream())
                .toList();
        List<Class<?>> named = all.stream()
                .filter(command -> arguments.length > 0 && name(command).equals(arguments[0]))
                .filter(command -> !command.getAnnotation(Command.class).helpCommand())
                .toList();
        CommandSpec program = CommandSpec.forAnnotatedObject(new Bourse());
        program.version("Bourse "
                + Objects.requireNonNullElse(Bourse.class.getPackage().getImplementationVersion(), "in development"));
        (named.isEmpty() ? all : named)
                .forEach(command -> program.addSubcommand(name(command), new CommandLine(command)));

        CommandLine line = CommandLines.of(program);
        Map<String, IHelpSectionRenderer> sections = new HashMap<>(line.getHelpSectionMap());
        sections.put(
                SETTINGS_SECTION,
                help -> help.commandSpec().userObject() instanceof RunsGroups command
                        ? command.groups()
                                .map(groups -> "\n" + Application.help(groups))
                                .orElse("")
                        : "");
        List<String> order = new ArrayList<>(line.getHelpSectionKeys());
        order.add(SETTINGS_SECTION);
        line.setHelpSectionMap(sections).setHelpSectionKeys(order);
        line.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
        line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, Bourse::commandList);
        if (arguments.length > 0 && REMOVED.containsKey(arguments[0])) {
            line.setParameterExceptionHandler((fault, words) -> {
                line.getErr().println("bourse: " + words[0] + " was removed. " + REMOVED.get(words[0]));
                line.getErr().flush();
                return 1;
            });
        }
        return line;
    }

    /** Without a command, shows the help. */
    @Override
    public void run() {
        CommandLine line = Objects.requireNonNull(spec).commandLine();
        line.usage(line.getOut());
    }

    private static String commandList(CommandLine.Help help) {
        StringBuilder list = new StringBuilder();
        for (Section section : COMMANDS) {
            Map<String, CommandLine.Help> commands = new LinkedHashMap<>(help.subcommands());
            commands.keySet()
                    .retainAll(section.commands().stream().map(Bourse::name).toList());
            list.append('\n').append(section.heading()).append(":\n").append(help.commandList(commands));
        }
        return list.toString();
    }

    private static String name(Class<?> command) {
        return command.getAnnotation(Command.class).name();
    }
}
