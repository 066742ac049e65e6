package dev.bourse.fix;

import dev.bourse.exchange.follow.ModelHost;
import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.fix.market.MarketSubscriber;
import dev.bourse.fix.market.MarketSubscriptions;
import dev.bourse.fix.session.Counterparty;
import dev.bourse.fix.session.FixService;
import dev.bourse.gateway.EntryGateway;
import dev.bourse.gateway.GatewayServices;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.market.bar.Period;
import dev.bourse.marketdata.market.MarketLimits;
import dev.bourse.marketdata.market.MarketListener;
import dev.bourse.marketdata.market.MarketModel;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import quickfix.FieldNotFound;
import quickfix.Message;

/**
 * Serves market data in rounds. The market's thread writes a limited batch for each client that can take one, and the
 * gateway's context sends the batches. One round is in flight at a time. The thread starts with the first request.
 */
final class MarketService implements FixService {
    private static final Logger LOG = LoggerFactory.getLogger(MarketService.class);
    private static final long ROUND_MILLIS = 50;
    private static final int MAX_REQUESTS = 1_000;
    private static final int ENTRIES_IN_BATCH = 1_000;

    /** Trades need a history for slow clients, and candles give the prices of the day after an amendment. */
    private static final MarketLimits LIMITS = new MarketLimits(
            Map.of(Period.FIVE_MINUTES, 288), MarketLimits.DEFAULTS.trades(), 1, 1, MarketLimits.DEFAULTS.calendar());

    private final Context context;
    private final ExchangeService exchange;
    private final Supplier<ModelHost<MarketModel>> hosts;
    private final Counter postponed;
    private final Map<Counterparty, Recipient> recipients = new LinkedHashMap<>();
    private @Nullable ModelHost<MarketModel> host;
    private boolean running;

    MarketService(GatewayServices gateway, EntryGateway entry, Telemetry telemetry) {
        context = entry.context();
        exchange = entry.exchange();
        hosts = () -> new ModelHost<>(
                gateway.outputs(),
                new ModelSnapshots("fixmarket", gateway.snapshots()),
                () -> new MarketModel(LIMITS, new MarketListener() {}),
                gateway.marketClock(),
                2);
        postponed = telemetry.counter("fix.market.postponed", "Market data update rounds skipped for slow FIX clients");
    }

    @Override
    public Set<String> types() {
        return MarketSubscriptions.REQUEST_TYPES;
    }

    @Override
    public void onMessage(Counterparty client, Message message) throws FieldNotFound {
        MarketSubscriptions.refuseOtherFields(message);
        Recipient recipient = recipients.computeIfAbsent(client, Recipient::new);
        if (recipient.waiting.size() == MAX_REQUESTS) {
            throw Problem.of(ErrorCode.TOO_MANY_REQUESTS, MAX_REQUESTS + " market data requests are already pending");
        }
        recipient.waiting.add(new WaitingRequest(message, exchange.model().applied()));
        if (host == null) {
            host = hosts.get();
            host.start();
        }
        if (!running) {
            schedule(host, 1);
        }
    }

    @Override
    public void onClosed(Counterparty client) {
        recipients.remove(client);
    }

    @Override
    public Future<?> stop() {
        ModelHost<MarketModel> started = host;
        host = null;
        return started == null ? Future.succeededFuture() : context.executeBlocking(Executors.callable(started::close));
    }

    private void schedule(ModelHost<MarketModel> market, long millis) {
        running = !recipients.isEmpty();
        if (running) {
            context.owner().setTimer(millis, timer -> round(market));
        }
    }

    private void round(ModelHost<MarketModel> market) {
        if (market.failure().isPresent()) {
            fail();
            return;
        }
        List<Recipient> served = new ArrayList<>();
        for (Recipient each : recipients.values()) {
            if (each.client.isWritable()) {
                each.begin(market.number());
                served.add(each);
            } else {
                postponed.increment();
            }
        }
        market.ask(
                model -> served.stream().map(each -> each.write(model)).reduce(true, Boolean::logicalAnd),
                complete -> flush(served.iterator(), () -> schedule(market, complete ? ROUND_MILLIS : 1)),
                fault -> context.runOnContext(later -> {
                    LOG.error("cannot write FIX market data", fault);
                    fail();
                }));
    }

    /** Serves one client per task, so that execution reports are sent in between. */
    private void flush(Iterator<Recipient> served, Runnable done) {
        context.runOnContext(later -> {
            if (served.hasNext()) {
                served.next().flush();
                flush(served, done);
            } else {
                done.run();
            }
        });
    }

    /** A client must not mistake missing updates for a quiet market. The next request starts a new model. */
    private void fail() {
        running = false;
        List.copyOf(recipients.keySet()).forEach(client -> client.logOut("Market data is interrupted. Log on again"));
        stop();
    }

    /** @param output the answer must include this output, so that it covers everything reported to the client so far */
    private record WaitingRequest(Message message, long output) {}

    /** From {@link #begin} to {@link #flush}, all fields except the waiting requests belong to the market's thread. */
    private static final class Recipient implements MarketSubscriber {
        private final Counterparty client;
        private final boolean fix50;
        private final boolean micros;
        private final boolean updateTime;
        private final MarketSubscriptions subscriptions = new MarketSubscriptions(this);
        private final Deque<WaitingRequest> waiting = new ArrayDeque<>();
        private final List<Message> batch = new ArrayList<>();
        private final List<Message> requests = new ArrayList<>();
        private int entries;

        Recipient(Counterparty client) {
            this.client = client;
            fix50 = client.isFix50();
            micros = client.usesMicros();
            updateTime = client.needsUpdateTime();
        }

        void begin(long applied) {
            while (!waiting.isEmpty() && waiting.getFirst().output() <= applied) {
                requests.add(waiting.removeFirst().message());
            }
        }

        boolean write(MarketModel model) {
            requests.forEach(request -> subscriptions.request(request, model));
            return subscriptions.publish(model) && !isFull();
        }

        void flush() {
            batch.forEach(client::sendUnstored);
            batch.clear();
            requests.clear();
            entries = 0;
        }

        @Override
        public boolean usesMicros() {
            return micros;
        }

        @Override
        public boolean needsUpdateTime() {
            return updateTime;
        }

        @Override
        public boolean isFix50() {
            return fix50;
        }

        @Override
        public boolean isFull() {
            return entries >= ENTRIES_IN_BATCH;
        }

        @Override
        public void send(Message message) {
            batch.add(message);
            entries++;
            message.groupKeyIterator().forEachRemaining(tag -> entries += message.getGroupCount(tag));
        }
    }
}
