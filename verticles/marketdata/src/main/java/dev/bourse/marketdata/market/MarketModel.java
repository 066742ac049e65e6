package dev.bourse.marketdata.market;

import dev.bourse.exchange.book.InstrumentDefinition;
import dev.bourse.exchange.book.InstrumentDefinition.AssetDefinition;
import dev.bourse.exchange.state.ExchangeModel;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.OutputDecoder;
import dev.bourse.market.snapshot.Snapshot;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Builds the public market data of all instruments from the exchange's outputs. The same outputs always give the same
 * data. One thread, without clock or I/O.
 */
public final class MarketModel implements ExchangeModel {
    /** The version of the format of {@link #save}. Increase it with each change of the format. */
    public static final int LAYOUT = 2;

    private final MarketLimits limits;
    private final OutputDecoder decoder;
    final Map<Integer, AssetDefinition> assets = new HashMap<>();
    private final Int2ObjectHashMap<InstrumentMarket> byId = new Int2ObjectHashMap<>();
    private final Map<String, InstrumentMarket> bySymbol = new HashMap<>();
    private final List<InstrumentMarket> all = new ArrayList<>();
    long number;
    long time;
    long since;
    /** In microseconds. All trades since this time are known. */
    long completeSince = Long.MIN_VALUE;

    public MarketModel(MarketLimits limits, MarketListener listener) {
        this.limits = limits;

        decoder = new OutputDecoder(new MarketUpdater(this, listener));
    }

    /** The number of the last output, 0 before the first. */
    public long number() {
        return number;
    }

    /**
     * Outputs up to this number were not read, 0 if all were read. Books are complete, but candles, trades and
     * statistics start after it.
     */
    @Override
    public long since() {
        return since;
    }

    /**
     * All trades and books since this time are known, in microseconds since 1970 UTC. {@link Long#MIN_VALUE} if all are
     * known.
     */
    public long completeSince() {
        return completeSince;
    }

    @Override
    public void transfer(Snapshot snapshot) {
        number = snapshot.number("number", number);
        time = snapshot.number("time", time);
        since = snapshot.number("since", since);
        completeSince = snapshot.number("complete since", completeSince);
        snapshot.values("assets", assets, int.class, AssetDefinition.class);
        snapshot.objects(
                "instruments",
                all,
                InstrumentDefinition.class,
                InstrumentMarket::definition,
                this::add,
                market -> market.transfer(snapshot));
    }

    @Override
    public void seed(ExchangeState exchangeState) {
        new MarketSeed(this).seed(exchangeState);
    }

    /** The time of the last output in microseconds. */
    public long time() {
        return time;
    }

    /** The instruments in the order in which they were added. Unmodifiable. */
    public List<InstrumentMarket> instruments() {
        return Collections.unmodifiableList(all);
    }

    /** The instrument with a symbol, if there is one. */
    public Optional<InstrumentMarket> instrument(String symbol) {
        return Optional.ofNullable(bySymbol.get(symbol));
    }

    /** The instrument with an id, or null. */
    public @Nullable InstrumentMarket instrument(int id) {
        return byId.get(id);
    }

    @Override
    public void onOutput(DirectBuffer buffer, int offset, int length) {
        decoder.decode(buffer, offset);
    }

    /** Completes all candles whose periods have ended by the given time. */
    public void advanceCandles(long timeMicros) {
        for (InstrumentMarket each : all) {
            each.candles().advance(timeMicros);
        }
    }

    /** The instrument that an output changes. The change is recorded. */
    InstrumentMarket touched(int id) {
        InstrumentMarket instrument = byId.get(id);
        if (instrument == null) {
            throw new IllegalArgumentException("output " + number + " refers to the unknown instrument " + id);
        }
        instrument.touch(number, time);
        return instrument;
    }

    InstrumentMarket add(InstrumentDefinition definition) {
        InstrumentMarket instrument = new InstrumentMarket(definition, limits);
        byId.put(definition.id(), instrument);
        bySymbol.put(definition.symbol(), instrument);
        all.add(instrument);
        return instrument;
    }

    AssetDefinition asset(int id) {
        AssetDefinition asset = assets.get(id);
        if (asset == null) {
            throw new IllegalArgumentException("output " + number + " refers to the unknown asset " + id);
        }
        return asset;
    }
}
