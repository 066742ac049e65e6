package dev.bourse.dialect;

import dev.bourse.dialect.market.MarketBroadcast;
import dev.bourse.dialect.market.MarketNews;
import dev.bourse.dialect.market.PublicMarket;
import dev.bourse.dialect.market.PublicMarketHost;
import dev.bourse.dialect.market.StreamDefinition;
import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.gateway.GatewayServices;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.AccountEvent;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.MarginStatus;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.market.calendar.Interval;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The exchange as a dialect sees it. Public data is read here. The data of an account is read through a {@link Caller}
 * and its {@link AccountTrader}, which check the rights. Failures are problems of Bourse's own API, which the dialect
 * translates. Use it on the gateway's context, where the dialect's routes run. Do not keep instruments from one request
 * to the next, because a restore replaces them.
 */
public final class TradingVenue {
    private static final long SECOND_MILLIS = 1_000;

    final GatewayServices gateway;
    final GatewayServices.Api api;
    private final PublicMarketHost market;
    private final Clock clock;
    private final Telemetry telemetry;
    private final boolean sandbox;
    private final VenueFacts facts;
    private final BrokerRouting routing;
    private final MarketNews news = new MarketNews();
    private final List<Long> timers = new ArrayList<>();
    private Future<Void> synchronising = Future.succeededFuture();
    private boolean synchronisingWaits;
    private OnDemandMarket onDemand = new OnDemandMarket() {};
    private Future<Void> activated = Future.succeededFuture();

    TradingVenue(
            GatewayServices gateway,
            PublicMarketHost market,
            VenueFacts facts,
            Clock clock,
            Telemetry telemetry,
            boolean sandbox) {
        this.sandbox = sandbox;
        this.facts = facts;
        routing = new BrokerRouting(gateway.context().owner(), () -> onDemand.routingDelay());
        this.gateway = gateway;
        this.market = market;
        this.clock = clock;
        this.telemetry = telemetry;
        api = gateway.api().orElseThrow(() -> new IllegalArgumentException("the gateway is not serving requests"));
    }

    public Vertx vertx() {
        return gateway.context().owner();
    }

    public Telemetry telemetry() {
        return telemetry;
    }

    /** The wall clock, for signatures and rate limits. */
    public Clock clock() {
        return clock;
    }

    /** The market's time, which differs from the wall clock only in a sandbox. */
    public long marketMicros() {
        return gateway.marketClock().micros();
    }

    /** Runs a task each second, until the dialect's server stops. */
    public void everySecond(Runnable task) {
        timers.add(vertx().setPeriodic(SECOND_MILLIS, due -> task.run()));
    }

    /** Whether this is a sandbox, which follows the other venue where a real market has its own rules. */
    public boolean isSandbox() {
        return sandbox;
    }

    /** The sender of a request or a handshake that has not been authenticated. */
    public Caller anonymous(RoutingContext request) {
        return new Caller(
                this, ConnectionGuard.of(request).client(), request.request().headers());
    }

    /** Fails while the gateway is behind the exchange, as after its start. */
    public void requireCurrent() {
        gateway.exchange().requireCurrent();
    }

    /** The number of the exchange's last output that the gateway has applied. Later events have a higher one. */
    public long sequence() {
        return model().applied();
    }

    /** All assets, ordered by number. */
    public Collection<Asset> assets() {
        return model().assets();
    }

    /** All instruments, ordered by symbol. */
    public Collection<ListedInstrument> instruments() {
        return model().instruments();
    }

    /** The instrument with a current or former symbol. Fails if there is none, or if its prices are not decimals. */
    public ListedInstrument instrument(String symbol) {
        ListedInstrument instrument = model().tradable(symbol);
        if (onDemand.activate(instrument.symbol())) {
            activated = synchronise();
        }
        return instrument;
    }

    void simulateWith(OnDemandMarket simulated) {
        onDemand = simulated;
    }

    /** Lets a sandbox list the unknown stocks among these symbols. Completes when the gateway knows them. */
    public Future<Void> listStocks(Collection<String> symbols) {
        List<String> unknown = symbols.stream()
                .filter(symbol -> sandbox && model().instrument(symbol).isEmpty())
                .toList();
        return unknown.isEmpty()
                ? Future.succeededFuture()
                : Future.fromCompletionStage(onDemand.listStocks(unknown).toCompletionStage(), gateway.context());
    }

    /** The requests that a broker has accepted, but not yet delivered to the exchange. */
    public BrokerRouting routing() {
        return routing;
    }

    /** The filters that a sandbox's scenario gives to an instrument, by type. A real market has none. */
    public Map<String, JsonObject> filters(ListedInstrument instrument) {
        return facts.filters().getOrDefault(instrument.symbol(), Map.of());
    }

    /** The market's calendar, without the changes of operators. */
    public TradingCalendar calendar() {
        return facts.calendar();
    }

    /** From the open of a date to its close, with the changes of operators. Empty if the market does not open. */
    public Optional<Interval> session(LocalDate date) {
        return TradingSessions.of(facts.calendar().day(date), model().plan(), marketMicros());
    }

    /** The instrument with a number. */
    public Optional<ListedInstrument> instrument(int id) {
        return model().instrument(id);
    }

    /** The figures of a margin account. Empty for a cash account. */
    public Optional<MarginStatus> margin(Account account) {
        return model().loans().status(account.id());
    }

    /** Whether the exchange has some of an asset left to lend. */
    public boolean canLend(Asset asset) {
        return !isPrefunded() && model().loans().lendable(asset) > 0;
    }

    /** Whether the market offers neither margin nor short sales. */
    public boolean isPrefunded() {
        return gateway.exchange().isPrefunded();
    }

    /** All splits, dividends and changes of symbols in any state, newest first. */
    public Collection<CorporateAction> corporateActions() {
        return model().actions().before(Long.MAX_VALUE);
    }

    /** The news of the market. */
    public MarketNews news() {
        return news;
    }

    /** The fees that an account pays in an instrument. */
    public FeeSchedule fees(Account account, ListedInstrument instrument) {
        return model().feeSchedule(account.id())
                .or(() -> account.firm() == 0 ? Optional.empty() : model().feeSchedule(account.firm()))
                .orElse(instrument.fees());
    }

    /** A fill with the corrections of operators, if there are any. A cancelled trade has the quantity 0. */
    public AccountEvent.Executed corrected(AccountEvent.Executed fill) {
        return model().amended()
                .find(fill.match(), fill.order().placed().isBuy())
                .map(amendment -> fill.with(amendment.terms()))
                .orElse(fill);
    }

    /**
     * Reads books, trades and candles, once they reflect every request that the gateway has answered.
     *
     * @param query gets the market and its time in microseconds, on the market's thread
     */
    public <T> Future<T> readMarket(BiFunction<PublicMarket, Long, T> query) {
        return activated
                .transform(_ -> gateway.exchange().caughtUp())
                .compose(caughtUp -> market.ask(data -> query.apply(data, Math.max(data.time(), marketMicros()))));
    }

    /**
     * Creates the publisher of the dialect's market streams.
     *
     * @param streams defines a stream by its name, or throws if there is no such stream
     */
    public MarketBroadcast broadcast(Function<String, StreamDefinition> streams) {
        return new MarketBroadcast(gateway, market, streams, clock);
    }

    /**
     * Waits until the gateway knows all orders of an account, also those in flight and those of other gateways. That
     * takes a command, which an applicant must not be able to cause.
     */
    public Future<Void> synchronise(Account account) {
        return gateway.accounts().isOfApplicant(account.id()) ? Future.succeededFuture() : synchronise();
    }

    Future<HttpServer> listen(String name, Dialect.Api served) {
        return api.listeners()
                .apply(name, served.address())
                .start(served.routes().apply(this));
    }

    Future<Void> close() {
        timers.forEach(vertx()::cancelTimer);
        routing.close();
        return market.stop().mapEmpty();
    }

    /**
     * Waits for the outputs of all gateways' commands. Callers share one command, so that queries do not crowd out
     * orders.
     */
    private Future<Void> synchronise() {
        if (!synchronisingWaits) {
            synchronisingWaits = true;
            synchronising = synchronising.transform(before -> {
                synchronisingWaits = false;
                return gateway.exchange().synchronise();
            });
        }
        return synchronising;
    }

    private ReadModel model() {
        return gateway.exchange().model();
    }
}
