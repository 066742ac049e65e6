package dev.bourse.standalone.participants;

import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.MessageHeaderEncoder;
import dev.bourse.exchange.protocol.Sides;
import dev.bourse.gateway.GatewayGroup;
import dev.bourse.gateway.GatewayServices;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.model.Limits;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.platform.cluster.Node;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.FlowStart;
import dev.bourse.simulator.Headline;
import dev.bourse.web.news.NewsItem;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The exchange by way of the gateway in this process. The flow shares the gateway's connection and its reader of the
 * outputs, so it follows a failover with them. Its commands bypass the APIs and their rate limits.
 */
final class GatewayMarket implements FlowMarket {
    /** The most open orders of an account. A recording may have as many in all. */
    static final int MAX_ORDERS = 100_000;

    private static final Logger LOG = LoggerFactory.getLogger(GatewayMarket.class);
    /** The gateway counts its own correlation ids from 1. */
    private static final long FIRST_CORRELATION = 1L << 62;

    private static final long ANSWER_SECONDS = 60;

    private final Node node;
    private final GatewayGroup gateway;
    private final GatewayServices services;
    private final ExchangeService exchange;
    private final Participants participants;
    private final TradingCalendar calendar;
    private final List<Integer> accounts = new ArrayList<>();
    private boolean listed;
    private long correlation = FIRST_CORRELATION;
    private long headlines;
    /** Used on the gateway's context. */
    private @Nullable Consumer<byte[]> reader;

    GatewayMarket(Node node, GatewayGroup gateway, Participants participants, TradingCalendar calendar) {
        this.node = node;
        this.gateway = gateway;
        this.participants = participants;
        this.calendar = calendar;
        services = gateway.services();
        exchange = services.exchange();
    }

    /** Whether the exchange has an instrument that is not the flow's. */
    boolean hasOtherInstruments() {
        return ask(() -> exchange.synchronise()
                .map(current -> exchange.model().instruments().stream()
                        .anyMatch(found ->
                                participants.instruments().stream().noneMatch(own -> found.isNamed(own.symbol())))));
    }

    /** Lists the instruments that are missing. */
    void list() {
        if (!listed) {
            // It retries its calls itself, and thousands of instruments take minutes.
            await(gateway.apply(MarketSetup.definition(participants.instruments())), Long.MAX_VALUE);
            listed = true;
        }
    }

    @Override
    public Entry enter(Consumer<byte[]> outputs) {
        list();
        while (accounts.size() < participants.accounts()) {
            String name = participants.name() + "-" + (accounts.size() + 1);
            accounts.add(ask(() -> gateway.simulatedAccounts().open(name)));
        }
        // Once this is answered, all earlier commands with an unknown outcome have been settled.
        ask(exchange::synchronise);
        send(ask(() -> Future.succeededFuture(preparations())));
        refill();
        return ask(() -> exchange.synchronise().map(current -> {
            if (reader == null) {
                exchange.onOutputs(this::copy);
            }
            reader = outputs;
            return entry();
        }));
    }

    private List<byte[]> preparations() {
        List<byte[]> commands = new ArrayList<>();
        long keep = CommandWriter.KEEP;
        gateway.simulatedAccounts().all().forEach(account -> {
            if (!account.openOrders(0).isEmpty()) {
                commands.add(exchange.commands().cancelAll(account.id(), Sides.BOTH));
            }
            if (accounts.contains(account.id()) && account.operatorLimits().maxOpenOrders() == 0) {
                Limits limits = new Limits(MAX_ORDERS, keep, keep, keep, keep, keep);
                commands.add(exchange.commands().setLimits(account.id(), 0, limits));
            }
        });
        return commands;
    }

    private Entry entry() {
        ReadModel model = exchange.model();
        List<FlowStart.Listed> found = new ArrayList<>();
        Map<Integer, TickTable> grids = new HashMap<>();
        Map<Integer, Integer> divisors = new HashMap<>();
        Set<String> adjusted = new HashSet<>();
        List<Resting> resting = new ArrayList<>();
        for (FlowInstrument wanted : participants.instruments()) {
            ListedInstrument instrument = model.listed(wanted.symbol());
            int id = instrument.id();
            found.add(new FlowStart.Listed(id, MarketSetup.price(instrument), instrument.phase()));
            grids.put(id, instrument.grid());
            if (instrument.ticks().isRefined()) {
                divisors.put(id, instrument.tickDivisor());
            }
            if (!instrument.countsInTickSize() || model.actions().outdates(0, instrument, true)) {
                adjusted.add(wanted.symbol());
            }
            for (boolean side : List.of(true, false)) {
                instrument
                        .book()
                        .visit(
                                side,
                                Integer.MAX_VALUE,
                                (order, buy, price, lots) -> resting.add(new Resting(id, order, buy, price, lots)));
            }
        }
        FlowStart start = new FlowStart(node.clock().micros(), calendar, found, accounts);
        return new Entry(start, model.applied(), grids, divisors, adjusted, resting);
    }

    private void copy(long number, DirectBuffer buffer, int offset, int length) {
        if (reader != null) {
            byte[] output = new byte[length];
            buffer.getBytes(offset, output);
            reader.accept(output);
        }
    }

    @Override
    public long send(List<byte[]> commands) {
        long last = 0;
        for (int from = 0; from < commands.size(); from += 2 * LiveFlow.ROUND_COMMANDS) {
            List<Future<CommittedAnswer>> answers = new ArrayList<>();
            for (byte[] command :
                    commands.subList(from, Math.min(commands.size(), from + 2 * LiveFlow.ROUND_COMMANDS))) {
                // Each command begins with its correlation id.
                new UnsafeBuffer(command)
                        .putLong(MessageHeaderEncoder.ENCODED_LENGTH, ++correlation, MessageHeaderEncoder.BYTE_ORDER);
                answers.add(services.commands().submit(command));
            }
            await(Future.all(answers));
            last = await(answers.getLast()).lastOutput();
        }
        return last;
    }

    @Override
    public void refill() {
        send(ask(() -> exchange.caughtUp()
                .map(current -> MarketSetup.deposits(
                        exchange,
                        participants.instruments(),
                        accounts,
                        node.clock().millis()))));
    }

    @Override
    public void publish(Headline headline) {
        long now = node.clock().micros();
        new NewsItem(
                        NewsItem.SIMULATION,
                        now + "-" + ++headlines,
                        now,
                        headline.symbols(),
                        headline.text(),
                        Optional.empty(),
                        Optional.empty(),
                        true)
                .storeIn(node.news())
                .onFailure(failure -> LOG.warn("storing simulated news failed: {}", failure.getMessage()));
    }

    /** Runs a step on the gateway's context, and waits for its result. */
    private <T> T ask(Supplier<Future<T>> step) {
        return await(Future.future(done -> services.context()
                .runOnContext(called ->
                        Future.succeededFuture().compose(turn -> step.get()).onComplete(done))));
    }

    private static <T> T await(Future<T> future) {
        return await(future, ANSWER_SECONDS);
    }

    private static <T> T await(Future<T> future, long seconds) {
        try {
            return future.toCompletionStage().toCompletableFuture().get(seconds, TimeUnit.SECONDS);
        } catch (TimeoutException silent) {
            throw new IllegalStateException("the exchange has not responded for " + seconds + " s", silent);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the process is shutting down");
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(failed);
        }
    }
}
