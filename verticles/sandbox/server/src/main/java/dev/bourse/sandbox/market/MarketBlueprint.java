package dev.bourse.sandbox.market;

import dev.bourse.dialect.Dialect;
import dev.bourse.dialect.Dialects;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.gateway.backoffice.market.MarketDefinition;
import dev.bourse.gateway.order.Commands;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.replay.MarketRecording;
import dev.bourse.market.simulation.Simulation;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.sandbox.scenario.SandboxScenario;
import dev.bourse.sandbox.scenario.SandboxTrader;
import dev.bourse.sandbox.scenario.UsStocks;
import dev.bourse.sandbox.scenario.UserBars;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.OrderFlow;
import dev.bourse.simulator.crowd.Crowd;
import dev.bourse.simulator.crowd.CrowdHistory;
import dev.bourse.simulator.crowd.CrowdScenario;
import dev.bourse.simulator.crowd.CrowdStock;
import dev.bourse.simulator.crowd.DayShape;
import dev.bourse.simulator.replay.ReplayFlow;
import dev.bourse.simulator.scenario.FlowListing;
import dev.bourse.simulator.scenario.SyntheticCompanies;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;

/** What all markets of one sandbox have in common. It is worked out once, so that a reset is cheap. Immutable. */
public final class MarketBlueprint {

    /** The crowd trades for this long before the start, so that there are books and trades. */
    private static final long CROWD_LEAD = TimeUnit.SECONDS.toMicros(15);
    /** An opening auction may end late. */
    private static final long AFTER_OPENING = TimeUnit.MINUTES.toMicros(1);

    private static final int MAX_ORDERS = 250_000;
    /** In a paused market the current second never ends, so this limits the memory for its client order ids. */
    private static final int IDS_PER_SECOND = 4_000_000;

    private final SandboxScenario scenario;
    private final Counterparties counterparties;
    private final TradingCalendar calendar;
    private final String calendarSetting;
    private final List<FlowInstrument> instruments;
    private final List<CrowdStock> brokerStocks;
    private final Set<String> onDemand;
    private final List<byte[]> listing = new ArrayList<>();
    private final List<SandboxTrader> traders = new ArrayList<>();

    /** The participants other than the sandbox's clients. */
    public sealed interface Counterparties {
        /** The crowd of the scenario. */
        record OfCrowd() implements Counterparties {}

        /** The orders of a recording. */
        record Recorded(MarketRecording recording) implements Counterparties {}

        /** Nobody. */
        record Absent() implements Counterparties {}
    }

    /**
     * Checks the market. Blocks.
     *
     * @param credentials draws the keys and secrets that the scenario leaves out
     * @throws StartFailure if the exchange cannot list it
     */
    public MarketBlueprint(SandboxScenario scenario, Counterparties counterparties, Supplier<String> credentials) {
        if (counterparties instanceof Counterparties.Recorded && scenario.hasMarket()) {
            throw new StartFailure("a recording defines the market, so the scenario may set only start, token,"
                    + " rateLimits, listenKeys and traders");
        }
        if (counterparties instanceof Counterparties.Absent && scenario.hasCrowd()) {
            throw new StartFailure(
                    "an empty market has no simulated traders, so the scenario must not set crowd or events");
        }
        this.scenario = scenario;
        this.counterparties = counterparties;
        calendar = scenario.calendar();
        calendarSetting = scenario.calendarSetting();
        List<FlowInstrument> first = flow(0, 0).instruments();
        brokerStocks = Dialects.ALL.stream()
                .filter(_ -> scenario.hasUsualInstruments() && !isRecorded())
                .flatMap(dialect -> dialect.brokerage().stream())
                .flatMap(brokerage -> brokerage.stocks().stream().map(UsStocks::of))
                .toList();
        instruments = Stream.concat(first.stream(), brokerStocks.stream().map(CrowdStock::instrument))
                .toList();
        onDemand = Stream.concat(scenario.crowd().stocks().stream(), brokerStocks.stream())
                .filter(stock -> stock.onDemand() && hasCrowd())
                .map(CrowdStock::symbol)
                .collect(Collectors.toUnmodifiableSet());
        listing.add(new Commands().declareMarket(true));
        listing.add(capacities());
        listing.addAll(MarketDefinition.parse(FlowListing.NAME, FlowListing.marketFile(first, this::terms))
                .commands());
        for (SandboxScenario.TraderSpec each : scenario.traders()) {
            traders.add(new SandboxTrader(
                    each.name(),
                    traders.size() + 1,
                    each.key().orElseGet(credentials),
                    each.secret().orElseGet(credentials),
                    each.balances().orElseGet(() -> scenario.usualBalances(first, onDemand)),
                    each.faults()));
        }
    }

    private MarketBlueprint(MarketBlueprint other, String calendarName) {
        scenario = other.scenario;
        counterparties = other.counterparties;
        calendar = TradingCalendar.of(calendarName);
        calendarSetting = calendarName;
        instruments = other.instruments;
        brokerStocks = other.brokerStocks;
        onDemand = other.onDemand;
        listing.addAll(other.listing);
        traders.addAll(other.traders);
    }

    /** The same market with the hours of US stocks, if it never closes. */
    public MarketBlueprint withNights() {
        return calendarSetting.equals(TradingCalendar.CONTINUOUS)
                ? new MarketBlueprint(this, TradingCalendar.US_EQUITIES)
                : this;
    }

    UserBars bars() {
        return scenario.bars();
    }

    /** Where dialects are more lenient than their venues. */
    public Dialect.SandboxRules dialectRules() {
        return scenario.dialectRules();
    }

    private byte[] capacities() {
        byte[] command = new byte[CommandWriter.LONGEST];
        CommandWriter writer = new CommandWriter(new UnsafeBuffer(command));
        int orders = MAX_ORDERS
                + (counterparties instanceof Counterparties.Recorded(var recording) ? 2 * recording.peakOrders() : 0);
        int length = writer.lengthOf(writer.setCapacities(0)
                .orders(orders)
                .ordersPerSide(orders / 2)
                .ordersPerAccount(orders / 2)
                .idsPerSecond(IDS_PER_SECOND));
        return Arrays.copyOf(command, length);
    }

    private JsonObject terms(FlowInstrument instrument) {
        SandboxScenario.Terms terms = scenario.termsOf(instrument);
        return JsonObject.of("base", terms.base())
                .put("makerFeeBps", terms.makerFeeBps())
                .put("takerFeeBps", terms.takerFeeBps())
                .put("feeAsset", terms.feeAsset().name().toLowerCase(Locale.ROOT))
                .mergeIn(terms.filters().rules(instrument));
    }

    /** The filters of the instruments that have any, by symbol and type. */
    public Map<String, Map<String, JsonObject>> filters() {
        Map<String, Map<String, JsonObject>> filters = new TreeMap<>();
        instruments.forEach(each ->
                filters.put(each.symbol(), scenario.termsOf(each).filters().byType()));
        filters.values().removeIf(Map::isEmpty);
        return filters;
    }

    /** The traders, whose accounts have the numbers from 1. */
    public List<SandboxTrader> traders() {
        return List.copyOf(traders);
    }

    /** Its instruments, with the {@link #brokerStocks} that a market may not have listed yet. */
    public List<FlowInstrument> instruments() {
        return instruments;
    }

    /** The calendar, for groups that read it from settings. */
    public String calendarSetting() {
        return calendarSetting;
    }

    public TradingCalendar calendar() {
        return calendar;
    }

    /** Returns this time if the market is open then, otherwise a time just after its next opening. */
    public long whenOpen(long micros) {
        long open = DayShape.next(calendar(), micros).open();
        return open <= micros ? micros : open + AFTER_OPENING;
    }

    /** The stocks that a market lists when somebody first asks for one, or for a broker's API. */
    List<CrowdStock> brokerStocks() {
        return brokerStocks;
    }

    /** What an account begins with, unless the scenario has chosen that. */
    Map<String, BigDecimal> usualBalances(int account) {
        return scenario.traders().get(account - 1).balances().isPresent()
                ? Map.of()
                : traders.get(account - 1).balances();
    }

    /** Whether the scenario leaves the fees of all its stocks as they usually are. */
    boolean hasUsualFees() {
        return instruments.stream()
                .filter(each -> each.currency().equals(UsStocks.CURRENCY))
                .allMatch(each -> scenario.termsOf(each).hasFeesOf(SandboxScenario.Terms.usual(each)));
    }

    public boolean hasCrowd() {
        return counterparties instanceof Counterparties.OfCrowd;
    }

    public boolean isRecorded() {
        return counterparties instanceof Counterparties.Recorded;
    }

    /** The symbols that the crowd hardly trades until a client asks for them. */
    Set<String> onDemand() {
        return onDemand;
    }

    /**
     * Whether a client's interest makes a symbol busier. A scenario's own instruments keep their configured activity.
     */
    boolean followsDemand(String symbol) {
        return onDemand.contains(symbol) || (hasCrowd() && (scenario.hasUsualInstruments() || !scenario.hasMarket()));
    }

    List<byte[]> listing() {
        return listing;
    }

    /** The first of some instruments in which an asset is traded. */
    Optional<FlowInstrument> instrumentOf(String asset, List<FlowInstrument> among) {
        return among.stream()
                .filter(each -> scenario.termsOf(each).base().equals(asset))
                .findFirst();
    }

    /** The time at which the flow joins a market that starts at {@code start}. */
    long joining(long start) {
        return hasCrowd() ? start - CROWD_LEAD : start;
    }

    OrderFlow flow(long seed, long start) {
        return switch (counterparties) {
            case Counterparties.OfCrowd() -> Crowd.timeless(scenario.crowd(), seed, start);
            case Counterparties.Recorded(var recording) -> ReplayFlow.fromJoining(recording, 1);
            case Counterparties.Absent() -> new NoFlow(scenario.crowd());
        };
    }

    /** The past of the instruments with which a market starts. */
    Simulation simulation(long seed, long start) {
        return isRecorded()
                ? SyntheticCompanies.ofRecording(instruments)
                : simulation(scenario.crowd().stocks(), seed, joining(start));
    }

    /** The past of some stocks, up to a time. */
    Simulation simulation(List<CrowdStock> stocks, long seed, long end) {
        CrowdScenario crowd = new CrowdScenario(stocks, scenario.crowd().mix(), List.of());
        return hasCrowd()
                ? SyntheticCompanies.ofCrowd(
                        crowd,
                        CrowdHistory.seamless(crowd, seed, calendar(), Instant.EPOCH.plus(end, ChronoUnit.MICROS)))
                : SyntheticCompanies.withoutPast(crowd);
    }
}
