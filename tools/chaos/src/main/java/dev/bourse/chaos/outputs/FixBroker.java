package dev.bourse.chaos.outputs;

import dev.bourse.chaos.seed.World;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.exchange.session.Messages;
import dev.bourse.fix.message.FixFrames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import quickfix.Message;
import quickfix.field.ClOrdID;
import quickfix.field.CumQty;
import quickfix.field.ExecID;
import quickfix.field.ExecType;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.OrdType;
import quickfix.field.OrderID;
import quickfix.field.OrderQty;
import quickfix.field.OrigClOrdID;
import quickfix.field.Price;
import quickfix.field.Symbol;

/**
 * A FIX client that keeps its sequence numbers and moves between the gateways, often without telling the previous one.
 * It compares what it is told with what the exchange has done.
 */
final class FixBroker {
    final int account;

    private final World world;
    private final RaftModel raft;
    private final List<SimulatedGateway> gateways;
    private final int timeline;
    private final double restlessness;
    private final List<Message> requests = new ArrayList<>();
    /** The messages that any process has written to a socket, by sequence number, even if nobody was reading. */
    private final NavigableMap<Integer, String> written = new TreeMap<>();

    private final List<String> received = new ArrayList<>();
    private @Nullable FixConnectionModel connection;
    private int expected = 1;
    private boolean toldOfLoss;
    private boolean finishing;

    FixBroker(World world, RaftModel raft, List<SimulatedGateway> gateways, int account) {
        this.world = world;
        this.raft = raft;
        this.gateways = gateways;
        this.account = account;
        timeline = raft.timeline();
        restlessness = world.oneOf(List.of(0.005, 0.03, 0.1));
    }

    void act() {
        if (!finishing && !raft.hasArchive && world.chance(0.05)) {
            // The process dies, and the outputs of its last reports are deleted while the broker is away.
            world.oneOf(gateways).process().kill();
            world.after(Duration.ofSeconds(15), () -> {
                raft.nodes.forEach(NodeModel::purge);
                act();
            });
            return;
        }
        world.after(world.millis(0, 500), this::act);
        for (int left = finishing ? 0 : world.chance(0.01) ? 25 : 1; left > 0; left--) {
            requests.add(nextRequest());
        }
        if (connection != null) {
            FixConnectionModel used = connection;
            int last = requests.size();
            world.after(world.millis(0, 600), () -> used.receiveUpTo(last));
        }
        if (connection == null || !connection.isOpen() || (!finishing && world.chance(restlessness))) {
            if (connection != null && world.chance(0.3)) {
                connection.close();
            }
            connection = world.oneOf(gateways)
                    .fixAcceptor()
                    .map(acceptor -> new FixConnectionModel(world, acceptor, this))
                    .orElse(null);
            if (connection != null) {
                connection.logOn(world.chance(0.2) ? 1 : expected);
            }
        }
    }

    private Message nextRequest() {
        int number = requests.size() + 1;
        String type = world.oneOf(List.of("D", "D", "D", "F", "G"));
        Message request = new Message();
        request.getHeader().setString(MsgType.FIELD, type);
        request.setString(ClOrdID.FIELD, "f" + number);
        request.setString(Symbol.FIELD, "S1/USD");
        request.setInt(quickfix.field.Side.FIELD, account);
        if (!type.equals("D")) {
            request.setString(OrigClOrdID.FIELD, "f" + (number - world.random().nextInt(1, 4)));
        }
        if (!type.equals("F")) {
            request.setChar(OrdType.FIELD, OrdType.LIMIT);
            request.setInt(OrderQty.FIELD, world.random().nextInt(1, 9));
            request.setString(Price.FIELD, world.oneOf(List.of("9.98", "10.00", "10.02")));
        }
        return request;
    }

    Message request(int number) {
        return requests.get(number - 1);
    }

    void onWritten(FixConnectionModel from, String message) {
        int number = FixFrames.numberOf(message);
        world.print(() -> "to broker " + account + ": " + summary(message));
        String before = written.put(number, message);
        world.check(
                before == null || isRestored() || summary(before).equals(summary(message)),
                () -> "one number has two messages: " + before + " and " + message);
        // A restore can lose the whole session, and the broker then resets its numbers.
        if (from.equals(connection) && (number >= expected || isRestored())) {
            expected = number + 1;
            received.add(message);
            toldOfLoss |= FixFrames.field(message, MsgType.FIELD).equals(MsgType.NEWS);
        }
    }

    void onResent(FixConnectionModel by, int from, int next, List<String> messages, boolean complete) {
        messages.forEach(message -> onWritten(by, message));
        if (!complete) {
            world.count("messages deleted before their resend");
            toldOfLoss = true;
        } else if (by.equals(connection) && !toldOfLoss && !isRestored()) {
            world.check(from <= next, () -> "the Logon has the number " + next + ", and " + from + " is expected");
            requireSame(
                    "resent messages",
                    reports(messages),
                    reports(written.subMap(from, next).values()));
        }
    }

    /** Sends no more requests, and stays with a connection that works. */
    void finish() {
        finishing = true;
    }

    boolean isComplete() {
        return connection != null && connection.hasDone(requests.size(), raft.log.lastOutput());
    }

    void verify() {
        if (isRestored()) {
            world.count("session goes on after a restore");
            return;
        }
        List<String> events = received.stream()
                .filter(message -> FixFrames.field(message, ExecType.FIELD).matches("[0F]"))
                .map(message -> FixFrames.field(message, ExecID.FIELD) + " " + FixFrames.field(message, OrderID.FIELD))
                .toList();
        List<String> truth = events();
        List<String> answered = answered();
        List<String> asked = IntStream.rangeClosed(1, requests.size())
                .mapToObj(number -> "f" + number)
                .sorted()
                .toList();
        world.count(toldOfLoss ? "session is told of lost reports" : "session is exact");
        requireSame(
                "events",
                events,
                truth.stream()
                        .filter(event -> !toldOfLoss || events.contains(event))
                        .toList());
        requireSame(
                "answers",
                answered,
                asked.stream()
                        .filter(id -> !toldOfLoss || answered.contains(id))
                        .toList());
    }

    /** The acceptances and executions of the broker's orders in the log. */
    private List<String> events() {
        List<String> events = new ArrayList<>();
        Set<Long> own = new HashSet<>();
        for (long number = 1; number <= raft.log.lastOutput(); number++) {
            DirectBuffer output = raft.log.output(number);
            long order = 0;
            if (Messages.templateId(output, 0) == OrderAcceptedDecoder.TEMPLATE_ID) {
                OrderAcceptedDecoder accepted =
                        new OrderAcceptedDecoder().wrapAndApplyHeader(output, 0, new MessageHeaderDecoder());
                order = accepted.orderId();
                if (accepted.accountId() == account
                        && NewOrder.of(accepted).clientOrderId().startsWith("f")) {
                    own.add(order);
                }
            } else if (Messages.templateId(output, 0) == ExecutedDecoder.TEMPLATE_ID) {
                order = new ExecutedDecoder()
                        .wrapAndApplyHeader(output, 0, new MessageHeaderDecoder())
                        .orderId();
            }
            if (own.contains(order)) {
                events.add(number + " " + order);
            }
        }
        return events;
    }

    private List<String> answered() {
        return received.stream()
                .filter(message -> FixFrames.field(message, ExecType.FIELD).matches("[08]")
                        || !FixFrames.field(message, OrigClOrdID.FIELD).isEmpty())
                .map(message -> FixFrames.field(message, ClOrdID.FIELD))
                .sorted()
                .toList();
    }

    private boolean isRestored() {
        return raft.timeline() != timeline;
    }

    private void requireSame(String what, List<String> found, List<String> needed) {
        gateways.getFirst().requireSame(what + " for broker " + account, found, needed);
    }

    private static List<String> reports(Collection<String> messages) {
        return messages.stream()
                .filter(message -> !FixFrames.field(message, MsgType.FIELD).matches("[0A]"))
                .map(FixBroker::summary)
                .toList();
    }

    private static String summary(String message) {
        return IntStream.of(MsgSeqNum.FIELD, MsgType.FIELD, ClOrdID.FIELD, ExecID.FIELD, ExecType.FIELD, CumQty.FIELD)
                .mapToObj(tag -> tag + "=" + FixFrames.field(message, tag))
                .collect(Collectors.joining("|"));
    }

    @Override
    public String toString() {
        return "broker " + account + " has " + answered().size() + " answers to " + requests.size() + " requests";
    }
}
