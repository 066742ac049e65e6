package dev.bourse.platform.latency;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/** The hops of an order and of a tick, in the order of their flow. */
public enum FlowHop {
    GATEWAY("gateway", Flow.ORDER, Kind.APPLICATION, "From request authentication until the command is sent"),
    TO_SEQUENCER("gateway-sequencer", Flow.ORDER, Kind.TRANSIT, "From the gateway into the leader's journal"),
    SEQUENCER("sequencer", Flow.ORDER, Kind.TRANSIT, "From the journal to a majority of the nodes and to the core"),
    MATCH("match", Flow.ORDER, Kind.APPLICATION, "Risk checks, matching and outputs for a batch of commands"),
    ANSWER("answer", Flow.ORDER, Kind.TRANSIT, "From the leader back to the gateway"),
    COMMAND("exchange.command", Flow.ORDER, Kind.TOTAL, "Round trip from the gateway's command to its response"),
    TO_MARKET_DATA("exchange-marketdata", Flow.ORDER, Kind.TOTAL, "From the journal to the market data order books"),
    MARKET_DATA("marketdata", Flow.ORDER, Kind.APPLICATION, "From an order book change until it is published"),
    DATA("data", Flow.TICK, Kind.APPLICATION, "From the oldest tick of a batch until the batch is complete"),
    APPEND("append", Flow.TICK, Kind.TRANSIT, "From data into the replay log and its backup"),
    TO_STATE("data-state", Flow.TICK, Kind.TRANSIT, "From data to state, including the append"),
    STATE("state", Flow.TICK, Kind.APPLICATION, "Computing bars and states for a batch of ticks"),
    TO_CLASSIFICATION("state-classification", Flow.TICK, Kind.TRANSIT, "From state to classification"),
    CLASSIFICATION(
            "classification",
            Flow.TICK,
            Kind.APPLICATION,
            "Running all engines on a batch, until its signals are sent"),
    SIGNAL("tick.signal", Flow.TICK, Kind.TOTAL, "From the oldest tick of a batch until its signals are sent"),
    FRAME("web.frame", Flow.TICK, Kind.TOTAL, "From the oldest tick of an update until it is sent to a browser");

    /** The kind of message that passes a hop. */
    public enum Flow {
        ORDER,
        TICK
    }

    /** Whether the time is spent in a component, between two components, or in several hops. */
    public enum Kind {
        APPLICATION,
        TRANSIT,
        TOTAL
    }

    private final String wireName;
    private final Flow flow;
    private final Kind kind;
    private final String meaning;

    FlowHop(String wireName, Flow flow, Kind kind, String meaning) {
        this.wireName = wireName;
        this.flow = flow;
        this.kind = kind;
        this.meaning = meaning;
    }

    /** The hop with a name. It is empty for other measured times, such as that of a checkpoint. */
    public static Optional<FlowHop> of(String wireName) {
        return Arrays.stream(values())
                .filter(hop -> hop.wireName.equals(wireName))
                .findFirst();
    }

    /** The names of all hops, for error messages. */
    public static String words() {
        return Arrays.stream(values()).map(FlowHop::wireName).collect(Collectors.joining(", "));
    }

    /** The name in metrics, settings and calls. */
    public String wireName() {
        return wireName;
    }

    public Flow flow() {
        return flow;
    }

    public Kind kind() {
        return kind;
    }

    public String meaning() {
        return meaning;
    }
}
