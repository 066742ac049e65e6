package dev.bourse.exchange.account;

import dev.bourse.exchange.protocol.FeeScheduleSetDecoder;
import dev.bourse.exchange.protocol.FeesSetDecoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.market.snapshot.Snapshot;
import java.util.Optional;

/**
 * The fees of an instrument, an account or a firm.
 *
 * @param makerPpm maker fee in millionths of the value. A negative one is a rebate
 * @param takerPpm taker fee in millionths of the value
 * @param minimum smallest fee of an order in smallest units, or 0 for none
 * @param perShare further fee for each whole share, in millionths of a smallest unit
 * @param minimumAssetId the minimum and the fee per share apply to the instruments with this quote asset. 0 without
 *     both
 */
public record FeeSchedule(int makerPpm, int takerPpm, long minimum, long perShare, int minimumAssetId) {
    /** Millionths in a basis point. */
    public static final int PPM_PER_BPS = 100;

    /** 100 percent, the highest fee. */
    public static final int FULL_PPM = 1_000_000;

    /** The maker fee with the highest rebate. */
    public static final int LOWEST_PPM = -10_000;

    /** No fees. */
    public static final FeeSchedule FREE = of(0, 0);

    /** Creates a schedule without a fee per share. */
    public FeeSchedule(int makerPpm, int takerPpm, long minimum, int minimumAssetId) {
        this(makerPpm, takerPpm, minimum, 0, minimumAssetId);
    }

    /** Returns a schedule without a minimum. */
    public static FeeSchedule of(int makerPpm, int takerPpm) {
        return new FeeSchedule(makerPpm, takerPpm, 0, 0);
    }

    /** Returns a schedule of whole basis points. */
    public static FeeSchedule ofBps(int makerBps, int takerBps) {
        return of(makerBps * PPM_PER_BPS, takerBps * PPM_PER_BPS);
    }

    /** Returns the fees of an instrument after a change. */
    public static FeeSchedule after(FeesSetDecoder set) {
        return of(
                set.makerFeeBps() * PPM_PER_BPS + set.makerExtraPpm(),
                set.takerFeeBps() * PPM_PER_BPS + set.takerExtraPpm());
    }

    /** Returns the schedule of an account after a change. */
    public static Optional<FeeSchedule> after(FeeScheduleSetDecoder set) {
        return set.removed() == Flag.YES
                ? Optional.empty()
                : Optional.of(new FeeSchedule(
                        set.makerPpm(), set.takerPpm(), set.minimum(), set.perShare(), set.minimumAssetId()));
    }

    /** Returns the fees of an instrument before a change. */
    public static FeeSchedule before(FeesSetDecoder set) {
        return of(
                set.oldMakerFeeBps() * PPM_PER_BPS + set.oldMakerExtraPpm(),
                set.oldTakerFeeBps() * PPM_PER_BPS + set.oldTakerExtraPpm());
    }

    /** Returns the schedule of an account before a change. */
    public static Optional<FeeSchedule> before(FeeScheduleSetDecoder set) {
        return set.wasAbsent() == Flag.YES
                ? Optional.empty()
                : Optional.of(new FeeSchedule(
                        set.oldMakerPpm(),
                        set.oldTakerPpm(),
                        set.oldMinimum(),
                        set.oldPerShare(),
                        set.oldMinimumAssetId()));
    }

    /** Returns the whole basis points of a fee, as a message has them. They are 0 for a rebate. */
    public static int wholeBps(int ppm) {
        return Math.max(0, ppm) / PPM_PER_BPS;
    }

    /** Returns the millionths by which a fee differs from its {@link #wholeBps}. */
    public static int extraPpm(int ppm) {
        return ppm - wholeBps(ppm) * PPM_PER_BPS;
    }

    /** Returns whether each value is within its range. */
    public boolean isValid() {
        return makerPpm >= LOWEST_PPM
                && takerPpm >= 0
                && highestPpm() <= FULL_PPM
                && (minimum | perShare) >= 0
                && Math.max(minimum, perShare) <= Money.MAX
                && ((minimum | perShare) == 0) == (minimumAssetId == 0);
    }

    /** Returns the higher of the two fees. */
    public int highestPpm() {
        return Math.max(makerPpm, takerPpm);
    }

    /** Returns whether there is no rebate, minimum or fee per share in an instrument with this quote asset. */
    public boolean hasOnlyRatesIn(int quoteAssetId) {
        return makerPpm >= 0 && quoteAssetId != minimumAssetId;
    }

    /** Returns the smallest fee of an order in an instrument with this quote asset. */
    public long minimumIn(int quoteAssetId) {
        return quoteAssetId == minimumAssetId ? minimum : 0;
    }

    /** Returns the fee for each share in an instrument with this quote asset, in millionths of a smallest unit. */
    public long perShareIn(int quoteAssetId) {
        return quoteAssetId == minimumAssetId ? perShare : 0;
    }

    /** Saves the fees of an instrument, or returns the loaded ones. */
    public FeeSchedule transfer(Snapshot snapshot) {
        return of(
                snapshot.integer("maker fee", makerPpm, LOWEST_PPM, FULL_PPM),
                snapshot.integer("taker fee", takerPpm, 0, FULL_PPM));
    }
}
