package dev.bourse.exchange.core.phase;

import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.IndexMember;
import dev.bourse.exchange.core.table.Instruments;
import dev.bourse.exchange.core.table.MarketIndex;
import dev.bourse.exchange.core.table.Markets;
import dev.bourse.exchange.core.table.OptionalLimits;
import dev.bourse.exchange.core.table.Schedule;
import dev.bourse.exchange.matching.Phase;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.SetCircuitBreakerDecoder;
import dev.bourse.exchange.risk.BreakerRules;
import dev.bourse.exchange.state.ExchangeStateVisitor;
import dev.bourse.exchange.state.IndexState;
import dev.bourse.market.snapshot.Snapshot;
import java.util.concurrent.TimeUnit;

/**
 * Halts the whole market when an index of its trades has fallen by one of three levels since the previous close. The
 * index follows the days of market 0. It is checked after a command, because no order stops half-way. Not thread-safe.
 */
public final class CircuitBreaker {
    private static final int MARKET = 0;
    private static final int MAX_MEMBERS = 1_000;

    /** The index is reported when it has moved this far, so that few trades cause an output. */
    private static final int REPORTED_BPS = 10;

    private final OutputNumbering numbering;
    private final Instruments instruments;
    private final MarketIndex index;
    private final Markets markets;
    private final Phases phases;

    private BreakerRules rules = BreakerRules.DEFAULT;
    private int reportedBps;
    private int level;
    private boolean halting;
    private long resumeTime;

    /** Whether an amendment has removed the reason for the halt. Always false between two commands. */
    private boolean refuted;

    public CircuitBreaker(CoreTables tables, Phases phases) {
        this.numbering = tables.numbering;
        this.instruments = tables.instruments;
        this.index = tables.index;
        this.markets = tables.markets;
        this.phases = phases;
    }

    /** Changes the levels and times. Returns the reason for a rejection, or NULL_VAL. */
    public RejectReason set(SetCircuitBreakerDecoder command) {
        BreakerRules before = rules;
        BreakerRules after = new BreakerRules(
                OptionalLimits.after(command.level1Bps(), before.level1Bps()),
                OptionalLimits.after(command.level2Bps(), before.level2Bps()),
                OptionalLimits.after(command.level3Bps(), before.level3Bps()),
                OptionalLimits.after(command.haltSeconds(), before.haltSeconds()),
                OptionalLimits.after(command.cutoffSeconds(), before.cutoffSeconds()));
        if (!after.isValid()) {
            return RejectReason.INVALID_CIRCUIT_BREAKER;
        }
        rules = after;
        numbering.send(numbering
                .begin()
                .circuitBreakerSet()
                .level1Bps(after.level1Bps())
                .level2Bps(after.level2Bps())
                .level3Bps(after.level3Bps())
                .haltSeconds(after.haltSeconds())
                .cutoffSeconds(after.cutoffSeconds())
                .oldLevel1Bps(before.level1Bps())
                .oldLevel2Bps(before.level2Bps())
                .oldLevel3Bps(before.level3Bps())
                .oldHaltSeconds(before.haltSeconds())
                .oldCutoffSeconds(before.cutoffSeconds()));
        return RejectReason.NULL_VAL;
    }

    /** Sets the weight of an instrument, or 0 for none. Returns the reason for a rejection, or NULL_VAL. */
    public RejectReason setWeight(CoreInstrument instrument, int weight) {
        IndexMember known = instrument.indexMember;
        boolean fits = known != null || weight == 0 || index.members() < MAX_MEMBERS;
        if (weight < 0 || weight > BreakerRules.MAX_WEIGHT || instrument.marketId != MARKET || !fits) {
            return RejectReason.INVALID_INDEX_MEMBER;
        }
        IndexMember member = known == null ? new IndexMember() : known;
        numbering.send(numbering
                .begin()
                .indexMemberSet()
                .instrumentId(instrument.id)
                .weight(weight)
                .oldWeight(member.weight));
        member.weight = weight;
        instrument.indexMember = weight == 0 ? null : member;
        index.addUp();
        if (index.changeBps() != reportedBps) {
            report();
        }
        return RejectReason.NULL_VAL;
    }

    /**
     * Updates the index after a trade was cancelled or corrected. If that lifts it above a level, the level can halt
     * again. Never starts a halt.
     *
     * @param oldLast the last price before the amendment
     * @param oldClose the previous close before the amendment, and {@code close} after it
     */
    public void restated(CoreInstrument instrument, long oldLast, long oldClose, long close) {
        IndexMember member = instrument.indexMember;
        if (member != null && member.restate(oldLast, instrument.book.lastPrice(), oldClose, close)) {
            int before = rules.levelAt(index.changeBps());
            index.addUp();
            int after = rules.levelAt(index.changeBps());
            if (before >= level && after < level) {
                level = after;
                refuted = halting;
            }
            report();
        }
    }

    /** Ends a halt that only an amended trade has caused. */
    public void resumeIfRefuted() {
        if (refuted) {
            refuted = false;
            resume();
        }
    }

    /** Halts the market if trades have taken the index to a new level. */
    public void check() {
        if (index.takeMove()) {
            checkLevels();
        }
    }

    /** Returns the time at which a halt ends in microseconds, or {@link Long#MAX_VALUE}. */
    long first() {
        return resumeTime == 0 ? Long.MAX_VALUE : resumeTime;
    }

    void runTimer(long now) {
        if (first() <= now) {
            resume();
        }
    }

    /** Gives up control of a running halt, because an operator has ended it or taken it over. */
    public void release() {
        if (halting) {
            halting = false;
            resumeTime = 0;
            report();
        }
    }

    /** Makes the present prices the previous close. */
    void endDay(int marketId) {
        if (marketId != MARKET || (index.members() == 0 && level == 0 && !halting)) {
            return;
        }
        for (int i = 0; i < instruments.count(); i++) {
            IndexMember member = instruments.at(i).indexMember;
            if (member != null) {
                member.endDay();
            }
        }
        index.addUp();
        level = 0;
        if (halting && resumeTime == 0) {
            resume();
        } else {
            report();
        }
    }

    /** Visits the rules, the index and its members. */
    public void visit(ExchangeStateVisitor visitor) {
        visitor.circuitBreaker(rules, new IndexState(reportedBps, level, halting, resumeTime));
        for (CoreInstrument instrument : instruments.all()) {
            if (instrument.indexMember != null) {
                visitor.indexMember(instrument.id, instrument.indexMember.weight);
            }
        }
    }

    /** Saves or loads the rules, the index and its members. */
    public void transfer(Snapshot snapshot) {
        rules = snapshot.value("circuit breaker", rules);
        reportedBps = snapshot.integer("change of the index", reportedBps);
        level = snapshot.integer("level of the circuit breaker", level, 0, BreakerRules.LAST_LEVEL);
        halting = snapshot.flag("halt by the circuit breaker", halting);
        resumeTime = snapshot.number("end of the halt", resumeTime);
        for (int i = 0; i < instruments.count(); i++) {
            transfer(snapshot, instruments.at(i));
        }
        index.addUp();
    }

    private static void transfer(Snapshot snapshot, CoreInstrument instrument) {
        IndexMember member = instrument.indexMember == null ? new IndexMember() : instrument.indexMember;
        member.weight = snapshot.integer("weight in the index", member.weight, 0, BreakerRules.MAX_WEIGHT);
        if (member.weight != 0) {
            member.transfer(snapshot);
            instrument.indexMember = member;
        }
    }

    private void checkLevels() {
        int change = index.changeBps();
        int reached = rules.levelAt(change);
        boolean lasts = reached == BreakerRules.LAST_LEVEL;
        if (reached > level && !markets.isHalted() && (lasts || !closesSoon()) && hasOpenMember()) {
            level = reached;
            halting = true;
            resumeTime = lasts ? 0 : numbering.timestamp + TimeUnit.SECONDS.toMicros(rules.haltSeconds());
            report();
            phases.setHalt(true, /* immediately= */ false);
        } else if (Math.abs(change - reportedBps) >= REPORTED_BPS) {
            report();
        }
    }

    private boolean closesSoon() {
        Schedule schedule = markets.at(MARKET).schedule;
        long until = numbering.timestamp + TimeUnit.SECONDS.toMicros(rules.cutoffSeconds());
        for (int i = 0; i < schedule.size() && schedule.time(i) <= until; i++) {
            if (schedule.phase(i) == Phase.CLOSED) {
                return true;
            }
        }
        return false;
    }

    /** The trades of the closing auctions halt nothing, because the day is over. */
    private boolean hasOpenMember() {
        for (int i = 0; i < instruments.count(); i++) {
            CoreInstrument instrument = instruments.at(i);
            Phase phase = instrument.book.phase();
            if (instrument.indexMember != null
                    && phase != Phase.CLOSED
                    && phase != Phase.HALTED
                    && !instrument.closesAfterAuction) {
                return true;
            }
        }
        return false;
    }

    private void resume() {
        assert halting : "only a halt by the circuit breaker ends by itself";
        release();
        phases.setHalt(false, /* immediately= */ false);
    }

    private void report() {
        reportedBps = index.changeBps();
        numbering.send(numbering
                .begin()
                .indexChanged()
                .resumeTime(resumeTime)
                .changeBps(reportedBps)
                .level(level)
                .halting(halting ? Flag.YES : Flag.NO));
    }
}
