package dev.bourse.gateway.backoffice.accounts;

import dev.bourse.exchange.protocol.MarginChangedDecoder;
import dev.bourse.exchange.protocol.MarginState;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.session.Messages;
import dev.bourse.exchange.state.ExchangeCredit;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.platform.request.Fields;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;
import io.vertx.core.Vertx;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Tells operators by metrics and log lines when accounts lack margin, and when the exchange has lost something. An
 * asset gets a series only once it has a loss, so thousands of stocks cost none. Runs on the gateway's context.
 */
final class MarginWatch {
    private static final Logger LOG = LoggerFactory.getLogger(MarginWatch.class);
    private static final long INTERVAL_MILLIS = 1_000;

    private final ExchangeService exchange;
    private final Telemetry telemetry;
    private final Map<MarginState, Counter> reports = new EnumMap<>(MarginState.class);
    /** The symbols that have series. */
    private final Set<String> measured = new HashSet<>();

    private volatile Figures figures = new Figures(Map.of(), Map.of(), Map.of());

    /** Scrapes read these on other threads, so they are replaced as a whole. Amounts are in whole units by symbol. */
    private record Figures(
            Map<MarginState, Integer> accounts, Map<String, Double> deficits, Map<String, Double> missing) {}

    MarginWatch(ExchangeService exchange, Telemetry telemetry) {
        this.exchange = exchange;
        this.telemetry = telemetry;
    }

    /** Watches until the verticle ends. */
    void start(Vertx vertx) {
        for (MarginState state : EnumSet.complementOf(EnumSet.of(MarginState.NULL_VAL))) {
            String name = Fields.wireName(state);
            telemetry.gauge(
                    "gateway.margin.accounts",
                    "Margin accounts by state",
                    () -> figures.accounts().getOrDefault(state, 0),
                    "state",
                    name);
            reports.put(
                    state,
                    telemetry.counter(
                            "gateway.margin.reports", "Reported changes in margin state or deficit", "state", name));
        }
        exchange.onOutputs((number, buffer, offset, length) -> report(buffer, offset));
        vertx.setPeriodic(INTERVAL_MILLIS, timer -> measure());
    }

    /** A liquidation can be over within a millisecond, so only its outputs are sure to show it. */
    private void report(DirectBuffer buffer, int offset) {
        if (Messages.templateId(buffer, offset) == MarginChangedDecoder.TEMPLATE_ID && exchange.isCurrent()) {
            MarginChangedDecoder event =
                    new MarginChangedDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
            Asset currency = exchange.model().asset(event.assetId()).orElseThrow();
            Objects.requireNonNull(reports.get(event.state())).increment();
            LOG.atLevel(event.state() == MarginState.NORMAL ? Level.INFO : Level.WARN)
                    .log(
                            "account {} is in margin state {}: equity {} {}, required {}",
                            event.accountId(),
                            Fields.wireName(event.state()),
                            currency.text(event.equity()),
                            currency.symbol(),
                            currency.text(event.maintenance()));
        }
    }

    private void measure() {
        ReadModel model = exchange.model();
        Figures next = new Figures(new EnumMap<>(MarginState.class), new HashMap<>(), new HashMap<>());
        for (ExchangeCredit credit : model.loans().credits().values()) {
            next.accounts().merge(credit.state(), 1, Integer::sum);
            if (credit.state() == MarginState.DEFICIT) {
                addLoss(next.deficits(), model.asset(credit.currency()).orElseThrow(), -credit.equity());
            }
        }
        model.assets()
                .forEach(asset -> addLoss(next.missing(), asset, -model.loans().lendable(asset)));
        figures = next;
    }

    private void addLoss(Map<String, Double> losses, Asset asset, long units) {
        if (units <= 0) {
            return;
        }
        String symbol = asset.symbol();
        losses.merge(symbol, asset.step().times(units).doubleValue(), Double::sum);
        if (measured.add(symbol)) {
            telemetry.gauge(
                    "gateway.margin.deficit",
                    "Negative equity of margin accounts, in their currency. Reported only after the first loss",
                    () -> figures.deficits().getOrDefault(symbol, 0.0),
                    "asset",
                    symbol);
            telemetry.gauge(
                    "gateway.margin.missing",
                    "Amount that the exchange has lent beyond its own balance. Reported only after the first loss",
                    () -> figures.missing().getOrDefault(symbol, 0.0),
                    "asset",
                    symbol);
        }
    }
}
