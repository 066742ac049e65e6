package dev.bourse.cli.start;

import dev.bourse.cli.cluster.GroupName;
import dev.bourse.cli.cluster.RunsGroups;
import dev.bourse.cli.supervise.SuperviseCommand;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.launch.Group;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Unmatched;

/** {@code bourse start}: runs one group in this process, or a cluster of processes. */
@Command(
        name = "start",
        exitCodeOnInvalidInput = 1,
        subcommands = {SuperviseCommand.class, SuperviseCommand.Demo.class},
        customSynopsis = {"bourse start GROUP [--node=N] [--KEY=VALUE...]", "       bourse start all|demo [OPTIONS]"},
        description = {
            "Run one verticle group as a separate process, or start a local cluster.",
            "See './bourse start GROUP --help' for a group's settings."
        })
public final class StartCommand implements Callable<Integer>, RunsGroups {
    private static final int NODES = 3;
    private static final int FIRST_MANAGEMENT_PORT = 9085;
    private static final int MANAGEMENT_STEP = 10;

    @Parameters(arity = "0..1", paramLabel = "GROUP", description = "One of ${COMPLETION-CANDIDATES}.")
    private @Nullable GroupName group;

    @Option(
            names = "--node",
            paramLabel = "N",
            description = "Run node 0, 1 or 2 of a three-node exchange on this machine.")
    private @Nullable Integer node;

    @Unmatched
    private List<String> settings = new ArrayList<>();

    @Override
    public Integer call() {
        if (group == null) {
            throw new StartFailure("start requires a group: all, demo, "
                    + Stream.of(GroupName.values()).map(String::valueOf).collect(Collectors.joining(", ")));
        }
        if (node != null) {
            addSettingsOfNode(node);
        }
        return Application.start(settings, group.create());
    }

    private void addSettingsOfNode(int number) {
        if (group != GroupName.EXCHANGE) {
            throw new StartFailure("--node is not allowed for " + group + ", only the exchange has nodes");
        }
        if (number < 0 || number >= NODES) {
            throw new StartFailure("'" + number
                    + "' is not a node, expected 0, 1 or 2 (or use --exchange.node and --exchange.members)");
        }
        settings.addAll(List.of("--exchange.node=" + number, "--exchange.members=" + NODES));
        if (settings.stream().noneMatch(setting -> setting.startsWith("--management.port"))) {
            settings.add("--management.port=" + (FIRST_MANAGEMENT_PORT + MANAGEMENT_STEP * number));
        }
    }

    @Override
    public Optional<Group[]> groups() {
        return Optional.ofNullable(group).map(name -> new Group[] {name.create()});
    }
}
