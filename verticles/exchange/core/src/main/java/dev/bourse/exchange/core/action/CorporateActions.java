package dev.bourse.exchange.core.action;

import dev.bourse.exchange.account.Assets;
import dev.bourse.exchange.core.sequence.CommandSubject;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.Identity;
import dev.bourse.exchange.core.table.Instruments;
import dev.bourse.exchange.core.table.Markets;
import dev.bourse.exchange.core.table.PackedSymbols;
import dev.bourse.exchange.protocol.ActionKind;
import dev.bourse.exchange.protocol.ActionState;
import dev.bourse.exchange.protocol.CancelActionDecoder;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.ScheduleActionDecoder;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.exchange.state.CorporateAction.Terms;
import dev.bourse.market.snapshot.Snapshot;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Schedules splits, cash dividends and changes of a symbol, and lets them take effect between two trading days. All
 * actions are kept, because readers need them to adjust old prices, and because a former symbol stays reserved. Each
 * command returns the reason for a rejection, or NULL_VAL. Not thread-safe.
 */
public final class CorporateActions {
    private static final int MAX_ACTIONS = 1 << 20;
    private static final int MAX_SCHEDULED = 4_096;
    /** The end of the year 9999, after which no API can write a date. */
    private static final int LAST_DATE = 2_932_896;

    private final OutputNumbering numbering;
    private final Assets assets;
    private final Instruments instruments;
    private final Markets markets;
    private final Identity identity;
    private final Adjustments adjustments;

    private final ActionOutputs outputs;
    private final TreeMap<Long, CorporateAction> all = new TreeMap<>();
    private final TreeMap<Long, CorporateAction> scheduled = new TreeMap<>();
    /** Maps each former symbol, and each symbol that a scheduled action will assign, to its instrument. */
    private final Map<String, Integer> reservedSymbols = new HashMap<>();
    /** Maps each former symbol of an asset to that asset. */
    private final Map<String, Integer> formerAssets = new HashMap<>();

    public CorporateActions(CoreTables tables, Adjustments adjustments) {
        this.numbering = tables.numbering;
        this.assets = tables.assets;
        this.instruments = tables.instruments;
        this.markets = tables.markets;
        this.identity = tables.identity;
        this.adjustments = adjustments;
        outputs = new ActionOutputs(numbering);
    }

    /** Returns all actions, sorted by id. */
    public Collection<CorporateAction> all() {
        return all.values();
    }

    /** Returns whether an instrument had this symbol, or will get it. */
    public boolean reservesSymbol(String symbol) {
        return reservedSymbols.containsKey(symbol);
    }

    /** Returns whether an asset had this symbol. */
    public boolean reservesAssetSymbol(String symbol) {
        return formerAssets.containsKey(symbol);
    }

    /** Schedules an action, or lets it take effect at once if it has no ex-date. */
    public RejectReason schedule(ScheduleActionDecoder command, CommandSubject subject) {
        subject.set(0, command.instrumentId(), 0);
        CoreInstrument instrument = instruments.find(command.instrumentId());
        RejectReason reason = checkFields(command);
        if (reason != RejectReason.NULL_VAL || instrument == null) {
            return reason == RejectReason.NULL_VAL ? RejectReason.UNKNOWN_INSTRUMENT : reason;
        }
        Terms terms =
                new Terms(command.kind(), command.newShares(), command.oldShares(), command.amount(), command.symbol());
        int today = markets.at(instrument.marketId).today();
        boolean now = command.exDate() == 0;
        int exDate = now ? today : command.exDate();
        if (!now && (exDate <= today || exDate > LAST_DATE)) {
            return RejectReason.INVALID_EX_DATE;
        }
        reason = checkNew(instrument, terms, exDate);
        if (reason == RejectReason.NULL_VAL) {
            CorporateAction action = new CorporateAction(
                    identity.nextId(),
                    instrument.id,
                    instrument.baseAssetId,
                    exDate,
                    terms,
                    ActionState.SCHEDULED,
                    numbering.outputNumber + 1,
                    numbering.timestamp,
                    instrument.symbol(),
                    false,
                    RejectReason.NULL_VAL);
            change(action);
            if (now) {
                apply(action);
            }
        }
        return reason;
    }

    /** Cancels an action that is scheduled. */
    public RejectReason cancel(CancelActionDecoder command) {
        CorporateAction action = scheduled.get(command.actionId());
        if (action == null) {
            return all.containsKey(command.actionId()) ? RejectReason.ACTION_ENDED : RejectReason.UNKNOWN_ACTION;
        }
        change(ended(action, ActionState.CANCELLED, false, RejectReason.NULL_VAL));
        return RejectReason.NULL_VAL;
    }

    /** Applies a market's actions whose ex-date is this date or earlier, ordered by ex-date and then by id. */
    public void beginDate(int marketId, int date) {
        if (scheduled.isEmpty()) {
            return;
        }
        List<CorporateAction> due = scheduled.values().stream()
                .filter(action -> action.exDate() <= date && instruments.get(action.instrument()).marketId == marketId)
                .sorted(Comparator.comparingInt(CorporateAction::exDate))
                .toList();
        for (CorporateAction action : due) {
            RejectReason reason = check(instruments.get(action.instrument()), action.terms(), /* announced= */ true);
            if (reason == RejectReason.NULL_VAL) {
                apply(action);
            } else {
                change(ended(action, ActionState.FAILED, false, reason));
            }
        }
    }

    /**
     * Fails the splits that lack an approved price now rather than on their ex-date, so that operators can reschedule
     * them.
     */
    public void failUnpricedSplits() {
        for (CorporateAction action : List.copyOf(scheduled.values())) {
            RejectReason reason = check(instruments.get(action.instrument()), action.terms(), /* announced= */ true);
            if (reason == RejectReason.ACTION_NEEDS_PRICE) {
                change(ended(action, ActionState.FAILED, false, reason));
            }
        }
    }

    /** Saves or loads all actions. */
    public void transfer(Snapshot snapshot) {
        if (snapshot.isLoading()) {
            all.clear();
            scheduled.clear();
            reservedSymbols.clear();
            formerAssets.clear();
        }
        snapshot.values("corporate actions", all.values(), CorporateAction.class, this::store);
    }

    /** Each kind has its own fields, and those of the others must be 0. */
    private RejectReason checkFields(ScheduleActionDecoder command) {
        if (command.kindRaw() > ActionKind.SYMBOL_CHANGE.value()) {
            return RejectReason.MALFORMED;
        }
        ActionKind kind = command.kind();
        int symbolAt = command.offset() + ScheduleActionDecoder.symbolEncodingOffset();
        long symbol = command.buffer().getLong(symbolAt) | command.buffer().getLong(symbolAt + Long.BYTES);
        boolean hasAmount = kind == ActionKind.DIVIDEND || (kind == ActionKind.SPLIT && numbering.version.since(4));
        boolean perBlock = kind == ActionKind.DIVIDEND
                && command.oldShares() == CorporateAction.DIVIDEND_BLOCK
                && numbering.version.since(4);
        if ((kind != ActionKind.SPLIT && (command.newShares() | (perBlock ? 0 : command.oldShares())) != 0)
                || (!hasAmount && command.amount() != 0)
                || (kind != ActionKind.SYMBOL_CHANGE && symbol != 0)) {
            return RejectReason.MALFORMED;
        }
        return kind != ActionKind.SYMBOL_CHANGE || PackedSymbols.isSymbol(command.buffer(), symbolAt)
                ? RejectReason.NULL_VAL
                : RejectReason.INVALID_SYMBOL;
    }

    /**
     * Returns whether an action has the same effect as these terms. Splits are compared by ratio (6 for 4 equals 3 for
     * 2) and by asset, whichever of its instruments was named.
     */
    private static boolean hasEffect(CorporateAction action, CoreInstrument instrument, Terms terms) {
        Terms own = action.terms();
        return (terms.kind() == ActionKind.SPLIT && own.kind() == ActionKind.SPLIT)
                ? action.asset() == instrument.baseAssetId
                        && own.newShares() * terms.oldShares() == terms.newShares() * own.oldShares()
                : action.instrument() == instrument.id
                        && own.kind() == terms.kind()
                        && own.symbol().equals(terms.symbol())
                        && own.perLot().compareTo(terms.perLot()) == 0;
    }

    /** Rejects duplicates, so that a repeated command does not apply a split twice. */
    private RejectReason checkNew(CoreInstrument instrument, Terms terms, int exDate) {
        boolean repeated = all.values().stream()
                .anyMatch(other -> other.exDate() == exDate
                        && hasEffect(other, instrument, terms)
                        && (other.state() == ActionState.SCHEDULED || other.state() == ActionState.APPLIED));
        if (repeated) {
            return RejectReason.ACTION_REPEATED;
        }
        return all.size() >= MAX_ACTIONS || scheduled.size() >= MAX_SCHEDULED
                ? RejectReason.CAPACITY
                : check(instrument, terms, /* announced= */ false);
    }

    /** Returns why an action could not take effect now. */
    private RejectReason check(CoreInstrument instrument, Terms terms, boolean announced) {
        if (instrument.delisted) {
            return RejectReason.INSTRUMENT_DELISTED;
        }
        if (terms.kind() != ActionKind.SYMBOL_CHANGE) {
            return adjustments.check(instrument, terms, announced);
        }
        boolean taken =
                instruments.hasSymbol(PackedSymbols.part(terms.symbol(), 0), PackedSymbols.part(terms.symbol(), 1))
                        || reservedSymbols.getOrDefault(terms.symbol(), instrument.id) != instrument.id;
        return taken ? RejectReason.INSTRUMENT_EXISTS : RejectReason.NULL_VAL;
    }

    private void apply(CorporateAction action) {
        CoreInstrument instrument = instruments.get(action.instrument());
        if (action.terms().kind() == ActionKind.SYMBOL_CHANGE) {
            rename(instrument, action);
        } else {
            adjustments.apply(
                    instrument, action, () -> change(ended(action, ActionState.APPLIED, false, RejectReason.NULL_VAL)));
        }
    }

    private void rename(CoreInstrument instrument, CorporateAction action) {
        String symbol = action.terms().symbol();
        long first = PackedSymbols.part(symbol, 0);
        long last = PackedSymbols.part(symbol, 1);
        int asset = instrument.baseAssetId;
        boolean renamesAsset = assets.symbolFirst(asset) == instrument.symbolFirst
                && assets.symbolLast(asset) == instrument.symbolLast
                && !assets.hasSymbol(first, last)
                && !instruments.isQuote(asset)
                && formerAssets.getOrDefault(symbol, asset) == asset;
        change(ended(action, ActionState.APPLIED, renamesAsset, RejectReason.NULL_VAL));
        instrument.symbolFirst = first;
        instrument.symbolLast = last;
        if (renamesAsset) {
            assets.setSymbol(asset, first, last);
        }
    }

    private CorporateAction ended(CorporateAction action, ActionState end, boolean renamesAsset, RejectReason failure) {
        return new CorporateAction(
                action.id(),
                action.instrument(),
                action.asset(),
                action.exDate(),
                action.terms(),
                end,
                numbering.outputNumber + 1,
                numbering.timestamp,
                instruments.get(action.instrument()).symbol(),
                renamesAsset,
                failure);
    }

    private void change(CorporateAction action) {
        store(action);
        if (action.terms().kind() == ActionKind.SYMBOL_CHANGE && action.state() != ActionState.SCHEDULED) {
            // Another action may still need the symbol that this one has reserved.
            reservedSymbols.clear();
            all.values().forEach(this::reserve);
        }
        outputs.changed(action);
    }

    private void store(CorporateAction action) {
        all.put(action.id(), action);
        if (action.state() == ActionState.SCHEDULED) {
            scheduled.put(action.id(), action);
        } else {
            scheduled.remove(action.id());
        }
        reserve(action);
    }

    private void reserve(CorporateAction action) {
        if (action.isApplied(ActionKind.SYMBOL_CHANGE)) {
            reservedSymbols.put(action.formerSymbol(), action.instrument());
        } else if (action.terms().kind() == ActionKind.SYMBOL_CHANGE && action.state() == ActionState.SCHEDULED) {
            reservedSymbols.put(action.terms().symbol(), action.instrument());
        }
        if (action.renamesAsset()) {
            formerAssets.put(action.formerSymbol(), action.asset());
        }
    }
}
