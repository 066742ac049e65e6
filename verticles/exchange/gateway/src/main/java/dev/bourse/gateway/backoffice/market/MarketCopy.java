package dev.bourse.gateway.backoffice.market;

import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.exchange.margin.MarginTerms;
import dev.bourse.exchange.protocol.FeeAsset;
import dev.bourse.exchange.protocol.MatchingPolicy;
import dev.bourse.exchange.risk.AuctionDurations;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.json.Documents;
import dev.bourse.gateway.json.RuleDocuments;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Rules;
import dev.bourse.platform.redis.RedisLink;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Copies the traded instruments and their rules to the hash {@code exchange:instruments} in Redis, for other programs.
 * The copy is only for reading, because the exchange itself has the instruments. Runs on the gateway's context.
 */
public final class MarketCopy {
    /** The hash with a JSON document for each symbol. */
    static final String KEY = "exchange:instruments";

    private static final long INTERVAL_MILLIS = 1_000;
    private static final int MAX_AT_ONCE = 1_000;

    /** Everything is rewritten after this many intervals, because a flush does not close the connection. */
    private static final int REWRITE_INTERVALS = 300;

    private final ExchangeService exchange;
    private final RedisLink redis;
    private final Map<String, Copied> copied = new HashMap<>();
    private long applied = -1;
    private long connections;
    private long intervals;
    private boolean writing;

    /** The properties of an instrument that can change. */
    private record Copied(
            Object phase,
            boolean delisted,
            Rules rules,
            FeeSchedule fees,
            FeeAsset feeAsset,
            AuctionDurations durations,
            MarginTerms marginTerms,
            MatchingPolicy matchingPolicy) {
        static Copied of(ListedInstrument instrument) {
            return new Copied(
                    instrument.phase(),
                    instrument.isDelisted(),
                    instrument.rules(),
                    instrument.fees(),
                    instrument.feeAsset(),
                    instrument.durations(),
                    instrument.marginTerms(),
                    instrument.matchingPolicy());
        }
    }

    public MarketCopy(ExchangeService exchange, RedisLink redis) {
        this.exchange = exchange;
        this.redis = redis;
    }

    /** Keeps the copy up to date until the verticle ends. */
    public void start(Vertx vertx) {
        vertx.setPeriodic(INTERVAL_MILLIS, timer -> update());
    }

    /** Writes what has changed since the last call. After a new connection, it writes everything. */
    private void update() {
        if (writing || !redis.isConnected() || !exchange.isCurrent()) {
            return;
        }
        if (++intervals % REWRITE_INTERVALS == 0 || connections != redis.connections()) {
            connections = redis.connections();
            copied.clear();
            applied = -1;
        }
        long now = exchange.model().applied();
        if (now == applied) {
            return;
        }
        Map<String, Copied> next = new HashMap<>();
        List<Request> commands = new ArrayList<>();
        for (ListedInstrument instrument : exchange.model().instruments()) {
            Copied current = Copied.of(instrument);
            if (commands.size() < MAX_AT_ONCE && !current.equals(copied.get(instrument.symbol()))) {
                instrument
                        .formerSymbols()
                        .forEach(former ->
                                commands.add(Request.cmd(Command.HDEL).arg(KEY).arg(former)));
                next.put(instrument.symbol(), current);
                commands.add(Request.cmd(Command.HSET)
                        .arg(KEY)
                        .arg(instrument.symbol())
                        .arg(Documents.instrument(instrument, exchange.model(), exchange.isPrefunded())
                                .json()
                                .mergeIn(RuleDocuments.rules(instrument).json())
                                .encode()));
            }
        }
        writing = true;
        write(commands).onComplete(written -> {
            writing = false;
            if (written.succeeded()) {
                copied.putAll(next);
                applied = commands.size() < MAX_AT_ONCE ? now : -1;
            }
        });
    }

    private Future<?> write(List<Request> commands) {
        return commands.isEmpty() ? Future.succeededFuture() : redis.batch(commands);
    }
}
