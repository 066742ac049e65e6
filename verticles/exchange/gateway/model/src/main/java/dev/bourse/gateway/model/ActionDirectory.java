package dev.bourse.gateway.model;

import dev.bourse.exchange.protocol.ActionKind;
import dev.bourse.exchange.protocol.ActionState;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** All corporate actions of the model. Not thread-safe. */
public final class ActionDirectory {
    private final ReadModel model;
    private final TreeMap<Long, CorporateAction> all = new TreeMap<>();
    private final Map<String, Integer> formerInstruments = new HashMap<>();
    private final Map<String, Integer> formerAssets = new HashMap<>();
    /** By asset: the output of its latest split, and that of its latest dividend. */
    private final Map<Integer, Long> splits = new HashMap<>();

    private final Map<Integer, Long> dividends = new HashMap<>();

    ActionDirectory(ReadModel model) {
        this.model = model;
    }

    /** The actions with an id below the given one, newest first. */
    public Collection<CorporateAction> before(long id) {
        return Collections.unmodifiableCollection(
                all.headMap(id, false).descendingMap().values());
    }

    /** The action with an id. Fails with {@code unknown-action} if there is none. */
    public CorporateAction get(long id) {
        CorporateAction action = all.get(id);
        if (action == null) {
            throw Problem.of(ErrorCode.UNKNOWN_ACTION, "Corporate action " + id + " does not exist")
                    .field("id");
        }
        return action;
    }

    /**
     * Whether a corporate action after an output has made an order's terms outdated: a split, or for a buy also a
     * dividend.
     */
    public boolean outdates(long sequence, ListedInstrument instrument, boolean buy) {
        int asset = instrument.base().id();
        return splits.getOrDefault(asset, 0L) > sequence || (buy && dividends.getOrDefault(asset, 0L) > sequence);
    }

    /** The output of an asset's latest split, empty if it has had none. */
    public Optional<Long> latestSplit(Asset asset) {
        return Optional.ofNullable(splits.get(asset.id()));
    }

    /** The instrument that had a symbol before. */
    Optional<ListedInstrument> formerInstrument(String symbol) {
        return Optional.ofNullable(formerInstruments.get(symbol)).flatMap(model::instrument);
    }

    /** The asset that had a symbol before. */
    Optional<Asset> formerAsset(String symbol) {
        return Optional.ofNullable(formerAssets.get(symbol)).flatMap(model::asset);
    }

    /** Adds an action or its new state. Its instrument must be known. */
    void store(CorporateAction action) {
        all.put(action.id(), action);
        if (action.isApplied(ActionKind.SYMBOL_CHANGE)) {
            formerInstruments.put(action.formerSymbol(), action.instrument());
            model.instrument(action.instrument()).orElseThrow().formerSymbols.add(action.formerSymbol());
            if (action.renamesAsset()) {
                formerAssets.put(action.formerSymbol(), action.asset());
            }
        } else if (action.state() == ActionState.APPLIED) {
            (action.terms().kind() == ActionKind.SPLIT ? splits : dividends)
                    .merge(action.asset(), action.sequence(), Math::max);
        }
    }

    void transfer(Snapshot snapshot) {
        snapshot.values("corporate actions", all.values(), CorporateAction.class, this::store);
    }
}
