package dev.bourse.gateway.backoffice.routing;

import dev.bourse.admin.access.KeyLimits;
import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.OrderRestedDecoder;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TickDecoder;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.session.Messages;
import dev.bourse.exchange.simulation.SimulatedSession;
import dev.bourse.gateway.backoffice.routing.algorithm.ParentInstruction;
import dev.bourse.gateway.backoffice.routing.algorithm.ParentOrder;
import dev.bourse.gateway.backoffice.routing.algorithm.ParentRequests;
import dev.bourse.gateway.backoffice.routing.venue.VenueQuotes;
import dev.bourse.gateway.backoffice.store.ParentStore;
import dev.bourse.gateway.model.AccountEvent;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.order.Commands;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Fields;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** The real core with a simulated session, and gateways that run one parent order. The time is virtual. */
final class AlgorithmMarket {
    static final long SECOND = 1_000_000;
    static final int TRADER = 100;
    private static final String SYMBOL = "S1/USD";
    private static final int STEPS = 4;

    final OneParentStore store = new OneParentStore();
    final Faults exchangeFaults = new Faults();
    final CommandWriter writer;
    /** Both sides of all trades since the order's start. */
    final List<AccountEvent.Executed> executions = new ArrayList<>();

    final List<Order> children = new ArrayList<>();
    /** The middle of the book in each second since the order's start. */
    final List<Double> middles = new ArrayList<>();

    long now = 20_000 * 86_400 * SECOND;

    private final ExchangeCore core = new ExchangeCore(1_024);
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[CommandWriter.LONGEST]);
    private final ReadModel model = new ReadModel(new ReadModel.Bounds(50, 5_000), this::record);
    private final DecisionRecords records = new DecisionRecords(Secret.of(new byte[32]));
    private final SimulatedSession session;
    private final List<ParentRunner> gateways;

    AlgorithmMarket(long seed, Telemetry telemetry) {
        writer = new CommandWriter(buffer);
        session = new SimulatedSession(new SimulatedSession.Settings(seed, 1, 20, 400, false));
        gateways = List.of(gateway(telemetry), gateway(telemetry));
        trade(1_000);
        send(writer.openAccount(1, TRADER));
        send(writer.changeKyc(1, TRADER, Kyc.VERIFIED));
        send(writer.deposit(1, TRADER, 1, 100_000_000, "cash"));
        send(writer.deposit(1, TRADER, 2, 10_000, "shares"));
    }

    /** Starts an order with fields such as {@code side=buy quantity=5}. */
    void start(String fields) {
        ParentOrder order = ParentRequests.create(
                new Body.NewParentOrder(fields(fields)),
                new ParentInstruction.Owner(TRADER, "ann", "", "", 0, KeyLimits.NONE),
                instrument(),
                now);
        store.add(new ParentStore.Draft(TRADER, 0, "", "", ParentJson.write(order), now), 1);
        executions.clear();
        middles.clear();
    }

    void change(String fields) {
        gateways.getLast()
                .change(
                        1,
                        order -> ParentRequests.change(
                                order, new Body.ParentOrderChange(fields(fields)), instrument(), now));
    }

    void cancel() {
        gateways.getLast().cancel(1, "");
    }

    /** Lets time pass, with a number of commands of the other traders in each second. */
    void run(int seconds, int commands) {
        for (int second = 0; second < seconds; second++) {
            middles.add(middle());
            for (int step = 0; step < STEPS; step++) {
                gateways.forEach(gateway -> store.claim(now, now, 1).onSuccess(due -> due.forEach(gateway::step)));
                now += SECOND / STEPS;
            }
            trade(commands);
        }
    }

    /** In ticks. */
    double middle() {
        return (instrument().book().price(true, 0) + instrument().book().price(false, 0)) / 2.0;
    }

    JsonObject order() {
        return ParentJson.document(store.order).json();
    }

    /** The status, and its reason if there is one. */
    String status() {
        return (order().getString("status") + " " + order().getString("reason", "")).strip();
    }

    List<JsonObject> decisions() {
        return store.decisions.values().stream()
                .map(each -> records.document(1, each).json())
                .toList();
    }

    /** The shares that the trader has bought or sold, according to the core. */
    long traded() {
        return Math.abs(core.view().available(TRADER, 2) + core.view().held(TRADER, 2) - 10_000);
    }

    long resting() {
        return core.view().openOrders(TRADER);
    }

    /** Applies the command that {@link #writer} has written. */
    void send(int length) {
        apply(Arrays.copyOf(buffer.byteArray(), length));
    }

    /** The trader sends an immediate order that does not trade. */
    void miss() {
        NewOrder order = NewOrder.of(instrument().id())
                .side(Side.BUY)
                .timeInForce(TimeInForce.IOC)
                .price(instrument().book().price(true, 0))
                .quantity(1)
                .build();
        apply(new Commands().place(TRADER, order));
    }

    void trade(int commands) {
        for (int i = 0; i < commands; i++) {
            core.apply(session.buffer(), 0, session.next(), now, this::onOutput);
        }
    }

    private ParentRunner gateway(Telemetry telemetry) {
        Clock clock = () -> now * 1_000;
        OwnVenue own = new OwnVenue(() -> model, this::submit, clock);
        Venues venues = new Venues(
                own,
                Map.of(VenueQuotes.BOURSE, own),
                Future::failedFuture,
                RoutingOptions.from(Settings.of(Map.of())),
                clock);
        return new ParentRunner(store, venues, records, order -> Optional.empty(), clock, telemetry);
    }

    private Future<CommittedAnswer> submit(byte[] command) {
        boolean tick = Messages.templateId(new UnsafeBuffer(command), 0) == TickDecoder.TEMPLATE_ID;
        return tick ? Future.succeededFuture(apply(command)) : exchangeFaults.call(() -> apply(command));
    }

    private CommittedAnswer apply(byte[] command) {
        ByteArrayOutputStream messages = new ByteArrayOutputStream();
        long before = core.outputNumber();
        core.apply(new UnsafeBuffer(command), 0, command.length, now, (from, offset, length) -> {
            byte[] output = new byte[length];
            from.getBytes(offset, output);
            messages.writeBytes(output);
            onOutput(from, offset, length);
        });
        return new CommittedAnswer(
                core.commandNumber(), before + 1, (int) (core.outputNumber() - before), messages.toByteArray(), true);
    }

    private void onOutput(DirectBuffer from, int offset, int length) {
        model.onOutput(from, offset, length);
        // The session would change and cancel every order that it sees resting.
        boolean child = Messages.templateId(from, offset) == OrderRestedDecoder.TEMPLATE_ID
                && new OrderRestedDecoder()
                                .wrapAndApplyHeader(from, offset, new MessageHeaderDecoder())
                                .accountId()
                        == TRADER;
        if (!child) {
            session.onOutput(from, offset, length);
        }
    }

    private void record(AccountEvent event) {
        if (event instanceof AccountEvent.Executed executed) {
            executions.add(executed);
        } else if (event instanceof AccountEvent.Accepted && event.order().account() == TRADER) {
            children.add(event.order());
        }
    }

    private ListedInstrument instrument() {
        return model.listed(SYMBOL);
    }

    private static Fields fields(String text) {
        Map<String, @Nullable Object> fields = new HashMap<>();
        for (String field : text.split(" ", -1)) {
            String[] parts = field.split("=", 2);
            fields.put(parts[0], parts[1].matches("true|false") ? Boolean.valueOf(parts[1]) : parts[1]);
        }
        return new Fields(fields);
    }
}
