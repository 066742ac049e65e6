package dev.bourse.web.market;

import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Company;
import dev.bourse.market.instrument.CompanyIndex;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Scale;
import dev.bourse.market.message.StateDecimals;
import dev.bourse.market.message.StateField;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The newest state of every instrument with its most used columns in flat arrays. Each change of a row gets the next
 * <em>version</em>. A reader that remembers its last version finds the rows that changed since then, so nothing is
 * stored for it. Used by one thread.
 */
public final class MarketView {
    private InstrumentTable instruments = InstrumentTable.EMPTY;
    private long instrumentsVersion;
    private long[] rows = new long[0];
    private long[] versions = new long[0];
    private @Nullable String[] signalClasses = new String[0];
    private @Nullable NewestState[] states = new NewestState[0];
    private long version;
    private long trades;
    private long staleBefore;

    private final FeedCadence cadence = new FeedCadence();
    private List<Company> companies = List.of();
    private CompanyIndex companyIndex = CompanyIndex.EMPTY;
    private int companiesHash;

    public InstrumentTable instruments() {
        return instruments;
    }

    /** Increases when instruments are added or removed, or their decimals or currencies change. */
    public long instrumentsVersion() {
        return instrumentsVersion;
    }

    /** The version of the newest change of any row, 0 before the first. */
    public long version() {
        return version;
    }

    /** The version of the last change of a row, 0 if there was none. */
    public long version(int slot) {
        return versions[slot];
    }

    /** Whether the instrument has had a tick. */
    public boolean hasTick(int slot) {
        return rows[slot * RowColumn.STRIDE] != StateField.ABSENT;
    }

    /** A value of a row, or {@link StateField#ABSENT}. */
    public long value(int slot, RowColumn column) {
        return rows[slot * RowColumn.STRIDE + column.ordinal()];
    }

    /** A time on the date that a row's session columns describe, or {@link StateField#ABSENT}. */
    public long sessionTime(int slot) {
        return StateDecimals.sessionTime(value(slot, RowColumn.TIME), value(slot, RowColumn.DECIMALS));
    }

    /** Whether an instrument has not traded in the market's latest regular session or since. */
    public boolean isStale(int slot) {
        return sessionTime(slot) < staleBefore;
    }

    /** See {@link StateDecimals#barMinutes}. */
    public int barMinutes(int slot) {
        return StateDecimals.barMinutes(value(slot, RowColumn.DECIMALS));
    }

    /** The base price of a row's daily change, or {@link StateField#ABSENT}. A stale row has no change. */
    public long changeBase(int slot) {
        long base = StateField.changeBase(value(slot, RowColumn.PREVIOUS_CLOSE), value(slot, RowColumn.OPEN));
        return isStale(slot) ? StateField.ABSENT : base;
    }

    /** The decimals of a row. */
    public Scale scale(int slot) {
        return StateDecimals.scale(instruments.instrument(slot), value(slot, RowColumn.DECIMALS));
    }

    /** The exact value of a row's column, null if it has none. */
    public @Nullable BigDecimal decimal(int slot, RowColumn column) {
        return column.unit().value(instruments.instrument(slot), value(slot, RowColumn.DECIMALS), value(slot, column));
    }

    /**
     * The time at which the tick of a row entered the data stage, in nanoseconds since 1970. 0 if the tick was not
     * received live.
     */
    public long ingestedNanos(int slot) {
        return rows[slot * RowColumn.STRIDE + RowColumn.INGESTED];
    }

    /** The class of the instrument's newest signal, null if there is none or it is neutral. */
    public @Nullable String signalClass(int slot) {
        return signalClasses[slot];
    }

    public FeedCadence cadence() {
        return cadence;
    }

    /** Finds the latest tick among all rows, because a correction can move it back. */
    void updateCadence(long arrivalMillis) {
        long latest = FeedCadence.NEVER;
        for (int slot = 0; slot < versions.length; slot++) {
            latest = sessionTime(slot) > latest && !isDerived(slot) ? sessionTime(slot) : latest;
        }
        cadence.ticked(arrivalMillis, latest);
    }

    /** Advances the clocks, and finds the feed's period and the stale rows. */
    public void refresh(TradingCalendar calendar, long nowMillis, long timeOfDay) {
        if (!cadence.refresh(calendar, nowMillis, timeOfDay)) {
            return;
        }
        int shortest = cadence.lastTick().isPresent() ? StateDecimals.DAILY : 0;
        boolean hasOpened = false;
        for (int slot = 0; slot < versions.length; slot++) {
            if (sessionTime(slot) >= cadence.dayStart() && !isDerived(slot)) {
                shortest = Math.min(shortest, barMinutes(slot));
                hasOpened |= value(slot, RowColumn.OPEN) != StateField.ABSENT;
            }
        }
        cadence.setBarMinutes(shortest);
        long start = hasOpened ? cadence.dayStart() : FeedCadence.tradingDateStart(calendar, cadence.dayStart() - 1);
        for (int slot = 0; start != staleBefore && slot < versions.length; slot++) {
            if (isStale(slot) != (sessionTime(slot) < start)) {
                versions[slot] = ++version;
            }
        }
        staleBefore = start;
    }

    private boolean isDerived(int slot) {
        return Instrument.isDerived(instruments.instrument(slot).symbol());
    }

    public List<Company> companies() {
        return companies;
    }

    /** Changes with {@link #companies()}, and is the same in all processes. */
    public int companiesHash() {
        return companiesHash;
    }

    /** Replaces the names, sectors and currencies. */
    public void setCompanies(List<Company> all) {
        companies = all;
        companiesHash = all.hashCode();
        companyIndex = new CompanyIndex(all);
        instrumentsVersion++;
    }

    /** The currency of a row's prices, or {@link Company#NO_CURRENCY}. */
    public String currency(int slot) {
        return companyIndex.currency(instruments.instrument(slot).symbols());
    }

    public CompanyIndex companyIndex() {
        return companyIndex;
    }

    /** The number of trades since the first row of each instrument, without derived instruments. */
    public long trades() {
        return trades;
    }

    void row(int slot, long[] source, int offset) {
        Scale before = scale(slot);
        countTrades(slot, source[offset + RowColumn.TRADES.ordinal()]);
        System.arraycopy(source, offset, rows, slot * RowColumn.STRIDE, RowColumn.STRIDE);
        if (!scale(slot).equals(before)) {
            instrumentsVersion++;
        }
        versions[slot] = ++version;
    }

    private void countTrades(int slot, long inSession) {
        long before = value(slot, RowColumn.TRADES);
        boolean known = before != StateField.ABSENT && inSession != StateField.ABSENT;
        if (known && !isDerived(slot)) {
            // The number falls when a session begins, and when a new owner replays ticks.
            trades += Math.max(0, inSession - before);
        }
    }

    /** All columns of an instrument's state, null if it has none. */
    public @Nullable NewestState state(int slot) {
        return states[slot];
    }

    /**
     * Sets the state of the row that was just changed, unless its prices were deleted. Returns the previous state
     * object for reuse.
     */
    @Nullable
    NewestState exchange(int slot, NewestState state) {
        NewestState before = states[slot];
        state.shownAs(versions[slot]);
        states[slot] = hasTick(slot) ? state : null;
        return before;
    }

    void signalClass(int slot, @Nullable String signalClass) {
        signalClasses[slot] = signalClass;
        versions[slot] = ++version;
    }

    /** Changes the instruments. Instruments that remain keep their rows. */
    void setInstruments(InstrumentTable next) {
        int size = next.size();
        long[] nextRows = new long[size * RowColumn.STRIDE];
        long[] nextVersions = new long[size];
        @Nullable String[] nextClasses = new String[size];
        @Nullable NewestState[] nextStates = new NewestState[size];
        for (int slot = 0; slot < size; slot++) {
            int old = instruments.slot(next.instrument(slot).id());
            int offset = slot * RowColumn.STRIDE;
            if (old >= 0) {
                System.arraycopy(rows, old * RowColumn.STRIDE, nextRows, offset, RowColumn.STRIDE);
                nextVersions[slot] = versions[old];
                nextClasses[slot] = signalClasses[old];
                nextStates[slot] = states[old];
            } else {
                Arrays.fill(nextRows, offset, offset + RowColumn.STRIDE, StateField.ABSENT);
            }
        }
        rows = nextRows;
        versions = nextVersions;
        signalClasses = nextClasses;
        states = nextStates;
        instruments = next;
        instrumentsVersion++;
    }
}
