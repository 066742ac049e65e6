package dev.bourse.exchange.repair;

import dev.bourse.exchange.access.ProcessRole;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The answers of the other nodes, and the decision that follows for this node. The rules preserve Raft's guarantee that
 * a leader has all acknowledged commands, which assumes that nodes never lose data.
 *
 * @param members number of all nodes
 * @param reports reports of those that answered
 * @param otherSecrets for each node that was reached, the roles for which it has another secret
 */
record PeerSurvey(int members, List<NodeReport> reports, Map<Integer, Set<ProcessRole>> otherSecrets) {

    /** What a node that does not run must do. */
    sealed interface Plan {}

    /** The node can start with its existing files. */
    record Start() implements Plan {}

    /**
     * It must first replace its files by a copy.
     *
     * @param sources the nodes to try, in this order
     * @param minEnd the copy must reach at least this end
     * @param vote the node must not vote again in this term or before
     */
    record Copy(List<Integer> sources, Inventory.End minEnd, long vote) implements Plan {}

    /** @param hopeless whether all nodes have answered, so that waiting for them does not help */
    record Wait(String why, boolean hopeless) implements Plan {}

    /** Asks all other nodes. Blocks for some seconds if one is frozen or cut off. */
    static PeerSurvey take(Member self) {
        List<NodeReport> reports = new ArrayList<>();
        Map<Integer, Set<ProcessRole>> secrets = new TreeMap<>();
        for (int node = 0; node < self.members(); node++) {
            if (node != self.node()) {
                ask(self, node, secrets).ifPresent(reports::add);
            }
        }
        return new PeerSurvey(self.members(), reports, secrets);
    }

    private static Optional<NodeReport> ask(Member self, int node, Map<Integer, Set<ProcessRole>> secrets) {
        try (PeerLink link = PeerLink.connect(self, node)) {
            secrets.put(node, link.otherSecrets());
            return Optional.of(new Peer(link).report());
        } catch (IOException silent) {
            return Optional.empty();
        }
    }

    /** Returns a role for which a majority of all nodes has another secret than this node. */
    Optional<ProcessRole> wrongSecret() {
        return otherSecrets.values().stream()
                .flatMap(Set::stream)
                .filter(role -> otherSecrets.values().stream()
                                .filter(roles -> roles.contains(role))
                                .count()
                        >= majority())
                .findFirst();
    }

    /** Returns the survey without the nodes of another exchange or restore, from which this one must take nothing. */
    PeerSurvey ofSameOrigin(NodeReport own) {
        List<NodeReport> same = reports.stream()
                .filter(report -> own.inventory() == null || !report.isForeignTo(own.head()))
                .toList();
        return new PeerSurvey(members, same, otherSecrets);
    }

    /**
     * Returns a node from another exchange or restore, if there are so many of them that this node can never get a
     * majority.
     */
    Optional<NodeReport> otherOrigin(NodeReport own) {
        List<NodeReport> others = new ArrayList<>(reports);
        others.removeAll(ofSameOrigin(own).reports());
        return others.stream().findFirst().filter(other -> members - others.size() < majority());
    }

    Optional<NodeReport> leader() {
        return reports.stream()
                .filter(report -> report.role() == NodeReport.Role.LEADER)
                .max(Comparator.comparing(NodeReport::end));
    }

    /** Returns whether the node that leads, or else would lead, has deleted the journal that this node needs next. */
    boolean hasLeftBehind(NodeReport own) {
        return leader().or(() -> reports.stream().filter(NodeReport::canRun).max(Comparator.comparing(NodeReport::end)))
                .filter(ahead -> ahead.end().compareTo(own.end()) > 0)
                .map(NodeReport::inventory)
                .filter(ahead -> ahead.journal().start()
                        > Optional.ofNullable(own.inventory())
                                .map(ahead::agreed)
                                .orElse(0L))
                .isPresent();
    }

    /**
     * Returns whether the exchange goes on if this node stops to fetch a copy. Of two nodes that want to, the one with
     * the lower number goes first.
     */
    boolean canSpare(int node) {
        return reports.size() == members - 1
                && reports.size() >= majority()
                && reports.stream()
                        .allMatch(report -> report.role() != NodeReport.Role.NONE
                                && (report.condition() == NodeReport.Condition.SOUND || report.node() > node));
    }

    /** Returns the nodes without known damage that have at least this node's data. */
    Copy soundCopy(NodeReport own) {
        List<NodeReport> sound = reports.stream()
                .filter(report -> report.condition() == NodeReport.Condition.SOUND)
                .toList();
        return copy(sound, own.end(), own);
    }

    Plan plan(NodeReport own) {
        if (own.inventory() == null) {
            return planWithoutMemory(own);
        }
        if (own.canRun() && !hasLeftBehind(own)) {
            return new Start();
        }
        // The node knows where its journal ended, so any journal that reaches this far contains everything that it has
        // acknowledged.
        Copy copy = copy(reports, own.end(), own);
        return copy.sources().isEmpty()
                ? new Wait("no reachable node has all of its journal" + describe(), isStuck())
                : copy;
    }

    /**
     * A command that this node has acknowledged may be stored on a bare majority that included this node. So enough
     * nodes must answer to include another member of every such majority: with three nodes, both others. An empty node
     * cannot tell a new exchange from a lost disk, so a new exchange needs an answer from all nodes.
     */
    private Plan planWithoutMemory(NodeReport own) {
        if (own.hasNothing() && allAnswered() && reports.stream().allMatch(NodeReport::hasNothing)) {
            return new Start();
        }
        List<NodeReport> witnesses =
                reports.stream().filter(report -> report.inventory() != null).toList();
        int needed = members - majority() + 1;
        if (own.hasNothing() && reports.stream().allMatch(NodeReport::hasNothing)) {
            return new Wait(
                    "a new exchange starts only when all " + members + " nodes are reachable" + describe(), false);
        }
        if (witnesses.size() < needed) {
            return new Wait(
                    "it needs " + needed + " other nodes with a journal to guarantee that no acknowledged order is lost"
                            + describe(),
                    allAnswered());
        }
        if (witnesses.stream()
                .anyMatch(report -> report.isForeignTo(witnesses.getFirst().head()))) {
            return new Wait("the other nodes come from different restores or exchanges", allAnswered());
        }
        if (leader().isEmpty() && witnesses.stream().filter(NodeReport::canRun).count() >= majority()) {
            return new Wait("the other nodes are electing a leader", false);
        }
        Inventory.End newest = witnesses.stream()
                .map(NodeReport::end)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        Copy copy = copy(reports, newest, own);
        return copy.sources().isEmpty()
                ? new Wait("the node with the latest journal is damaged" + describe(), isStuck())
                : copy;
    }

    /**
     * A serving node is always a valid source: it will reach any journal end seen a moment ago, unless that end was
     * never committed.
     */
    private Copy copy(List<NodeReport> candidates, Inventory.End minEnd, NodeReport own) {
        List<Integer> sources = candidates.stream()
                .filter(report -> report.canRun()
                        && (report.role() != NodeReport.Role.NONE
                                || report.end().compareTo(minEnd) >= 0))
                .sorted(Comparator.comparing(NodeReport::condition)
                        .thenComparing(NodeReport::role)
                        .thenComparing(NodeReport::end)
                        .reversed())
                .map(NodeReport::node)
                .toList();
        return new Copy(
                sources,
                minEnd,
                Math.max(
                        term(own),
                        reports.stream().mapToLong(PeerSurvey::term).max().orElse(-1)));
    }

    private static long term(NodeReport report) {
        Inventory inventory = report.inventory();
        return inventory == null
                ? -1
                : Math.max(inventory.vote(), inventory.end().term());
    }

    /** Returns whether all nodes have answered, and too few of them can run to elect a leader. */
    private boolean isStuck() {
        return allAnswered() && reports.stream().filter(NodeReport::canRun).count() < majority();
    }

    private boolean allAnswered() {
        return reports.size() == members - 1;
    }

    private int majority() {
        return members / 2 + 1;
    }

    private String describe() {
        Map<Integer, String> nodes = new TreeMap<>();
        otherSecrets.forEach((node, roles) -> {
            if (roles.contains(ProcessRole.NODE)) {
                nodes.put(node, "has a different secret");
            }
        });
        for (NodeReport report : reports) {
            nodes.put(
                    report.node(), report.hasNothing() ? "is empty" : report.canRun() ? "has a journal" : "is damaged");
        }
        String known = nodes.entrySet().stream()
                .map(each -> "node " + each.getKey() + " " + each.getValue() + ", ")
                .collect(Collectors.joining());
        return " (" + known + (members - 1 - nodes.size()) + " silent)";
    }
}
