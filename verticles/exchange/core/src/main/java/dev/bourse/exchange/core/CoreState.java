package dev.bourse.exchange.core;

import dev.bourse.exchange.core.action.Adjustments;
import dev.bourse.exchange.core.action.CorporateActions;
import dev.bourse.exchange.core.admission.BoundChecks;
import dev.bourse.exchange.core.admission.DryRun;
import dev.bourse.exchange.core.admission.KeyAdmission;
import dev.bourse.exchange.core.admission.MarginAdmission;
import dev.bourse.exchange.core.admission.OptionAdmission;
import dev.bourse.exchange.core.admission.OrderAdmission;
import dev.bourse.exchange.core.admission.OrderCommands;
import dev.bourse.exchange.core.admission.ReplaceAdmission;
import dev.bourse.exchange.core.command.AccountCommands;
import dev.bourse.exchange.core.command.CommandReader;
import dev.bourse.exchange.core.command.Firms;
import dev.bourse.exchange.core.command.FixSessions;
import dev.bourse.exchange.core.command.MarginCommands;
import dev.bourse.exchange.core.command.MarketCommands;
import dev.bourse.exchange.core.command.ReadAhead;
import dev.bourse.exchange.core.command.ScheduleCommands;
import dev.bourse.exchange.core.command.TickCommands;
import dev.bourse.exchange.core.command.TimelineCommands;
import dev.bourse.exchange.core.command.TradeAmendments;
import dev.bourse.exchange.core.money.AllocationCommands;
import dev.bourse.exchange.core.money.BalanceAdjustments;
import dev.bourse.exchange.core.money.Credit;
import dev.bourse.exchange.core.money.Fees;
import dev.bourse.exchange.core.money.FirmRisk;
import dev.bourse.exchange.core.money.KeyRisk;
import dev.bourse.exchange.core.money.OrderMoney;
import dev.bourse.exchange.core.money.TransferCommands;
import dev.bourse.exchange.core.order.Brackets;
import dev.bourse.exchange.core.order.CancelTimers;
import dev.bourse.exchange.core.order.ContingentStops;
import dev.bourse.exchange.core.order.Exits;
import dev.bourse.exchange.core.order.ForcedOrders;
import dev.bourse.exchange.core.order.Liquidations;
import dev.bourse.exchange.core.order.Listings;
import dev.bourse.exchange.core.order.MassCancels;
import dev.bourse.exchange.core.order.Matching;
import dev.bourse.exchange.core.order.Settlement;
import dev.bourse.exchange.core.order.TermChanges;
import dev.bourse.exchange.core.output.CommandOutputs;
import dev.bourse.exchange.core.output.MarginOutputs;
import dev.bourse.exchange.core.phase.CircuitBreaker;
import dev.bourse.exchange.core.phase.Phases;
import dev.bourse.exchange.core.phase.Timers;
import dev.bourse.exchange.core.phase.TradingDays;
import dev.bourse.exchange.core.sequence.VersionOffers;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.snapshot.StateHash;
import dev.bourse.market.snapshot.Snapshot;

/**
 * All parts of a core, wired layer by layer on top of its tables. A part can only depend on the parts declared above it
 * in this file, so there are no cycles. Only the classes of this package see the whole. Not thread-safe.
 */
final class CoreState extends CoreTables {
    private final CoreTables tables = this;

    // Money
    final Fees fees = new Fees(tables);
    final OrderMoney money = new OrderMoney(tables, fees);
    final KeyRisk keyRisk = new KeyRisk(tables);
    final MarginOutputs marginOutputs = new MarginOutputs(numbering, marginAccounts);
    final Credit credit = new Credit(tables, fees, marginOutputs);
    final FirmRisk firmRisk = new FirmRisk(tables);
    final BalanceAdjustments balanceAdjustments = new BalanceAdjustments(tables, credit);
    final TransferCommands transferCommands = new TransferCommands(tables, credit, balanceAdjustments);
    final AllocationCommands allocationCommands = new AllocationCommands(tables, firmRisk, credit, balanceAdjustments);

    // Orders
    final TermChanges termChanges = new TermChanges(tables);
    final Settlement settlement =
            new Settlement(tables, fees, money, keyRisk, credit, marginOutputs, firmRisk, termChanges);
    final Listings listings = new Listings(tables, settlement);
    final ContingentStops stops = new ContingentStops(tables, money, settlement);
    final Exits exits = new Exits(tables, credit, settlement, stops);
    final Brackets brackets = new Brackets(tables, fees, money, credit, settlement, exits);
    final Matching matching = new Matching(tables, settlement, stops, exits, brackets);
    final ForcedOrders forced = new ForcedOrders(tables, fees, settlement, exits, matching);
    final Liquidations liquidations = new Liquidations(tables, credit, transferCommands, forced, marginOutputs);
    final MassCancels massCancels = new MassCancels(tables, settlement);
    final CancelTimers cancelTimers = new CancelTimers(tables, massCancels);

    // Admission
    final MarginAdmission marginAdmission = new MarginAdmission(tables, credit, firmRisk, exits);
    final BoundChecks bounds = new BoundChecks(tables, termChanges, exits);
    final OptionAdmission options = new OptionAdmission(tables, fees, cancelTimers);
    final OrderAdmission admission =
            new OrderAdmission(tables, fees, firmRisk, exits, marginAdmission, bounds, options);
    final ReplaceAdmission change =
            new ReplaceAdmission(tables, fees, money, firmRisk, termChanges, exits, marginAdmission, bounds);
    final KeyAdmission key = new KeyAdmission(tables, keyRisk, termChanges);
    final DryRun dryRun = new DryRun(tables, fees);
    final OrderCommands orderCommands =
            new OrderCommands(tables, keyRisk, termChanges, settlement, exits, admission, change, key, dryRun);

    // Corporate actions
    final Adjustments adjustments = new Adjustments(
            tables,
            money,
            keyRisk,
            marginOutputs,
            balanceAdjustments,
            transferCommands,
            allocationCommands,
            settlement);
    final CorporateActions actions = new CorporateActions(tables, adjustments);

    // Trading phases
    final Phases phases = new Phases(tables, settlement, exits, matching, massCancels);
    final CircuitBreaker breaker = new CircuitBreaker(tables, phases);
    final TradingDays days = new TradingDays(tables, marginOutputs, settlement, massCancels, actions, phases, breaker);
    final Timers timers = new Timers(tables, transferCommands, massCancels, cancelTimers, phases, breaker, days);

    // Commands
    final AccountCommands accountCommands = new AccountCommands(tables);
    final MarginCommands marginCommands = new MarginCommands(tables, credit, exits, forced, marginOutputs);
    final TickCommands tickCommands = new TickCommands(tables, money, settlement, marginOutputs);
    final MarketCommands marketCommands =
            new MarketCommands(tables, listings, actions, phases, breaker, tickCommands, marginOutputs);
    final ScheduleCommands calendars = new ScheduleCommands(tables, days, timers);
    final TimelineCommands timelineCommands = new TimelineCommands(tables, settlement);
    final Firms firms = new Firms(tables);
    final FixSessions fixSessions = new FixSessions(numbering);
    final TradeAmendments amendments = new TradeAmendments(
            tables, fees, transferCommands, forced, marginOutputs, balanceAdjustments, settlement, stops, breaker);
    final VersionOffers offers = new VersionOffers(numbering, version);
    final CommandOutputs commandOutputs = new CommandOutputs(numbering, violation);
    final CommandReader commands = new CommandReader(
            tables,
            fees,
            transferCommands,
            allocationCommands,
            marginCommands,
            massCancels,
            cancelTimers,
            orderCommands,
            actions,
            breaker,
            days,
            accountCommands,
            marketCommands,
            calendars,
            timelineCommands,
            firms,
            fixSessions,
            amendments,
            offers,
            commandOutputs,
            this::hash);
    final ReadAhead readAhead = new ReadAhead(tables);

    CoreState(int expectedOrders, int keptIds) {
        super(expectedOrders, keptIds);
    }

    /** Returns a hash of everything that a snapshot has. */
    long hash() {
        StateHash hash = new StateHash();
        transfer(hash);
        return hash.value();
    }

    /**
     * Saves or loads everything: first counters and tables, then each instrument with its book, then what refers to
     * instruments and orders. Equal states give equal numbers, whether a core has applied all commands or was loaded.
     */
    void transfer(Snapshot snapshot) {
        version.transfer(snapshot);
        if (snapshot.isLoading()) {
            instruments.clear();
            store.clear();
        }
        numbering.transfer(snapshot);
        offers.transfer(snapshot);
        settlement.transfer(snapshot);
        capacities.transfer(snapshot);
        if (snapshot.isLoading()) {
            store.setMaxOrders(capacities.orders());
        }
        identity.transfer(snapshot);
        assets.transfer(snapshot);
        accounts.ledger().transfer(snapshot);
        clientOrderIds.transfer(snapshot);
        transfers.transfer(snapshot);
        announcements.transfer(snapshot);
        daySums.transfer(snapshot);
        firms.transfer(snapshot);
        blockTrades.transfer(snapshot);
        allocations.transfer(snapshot);
        amendments.transfer(snapshot);
        orders.transfer(snapshot);
        expiries.transfer(snapshot);
        markets.transfer(snapshot);
        actions.transfer(snapshot);
        markets.transferHalt(snapshot);
        listings.transfer(snapshot);
        contingent.transfer(snapshot, instruments);
        exits.transfer(snapshot);
        marginAccounts.transfer(snapshot);
        cancelTimers.transfer(snapshot);
        fees.transfer(snapshot);
        randomEnds.transfer(snapshot);
        breaker.transfer(snapshot);
        keyRisk.transfer(snapshot);
        money.transfer(snapshot);
        backlog.transfer(snapshot, instruments);
        fixSessions.transfer(snapshot);
    }
}
