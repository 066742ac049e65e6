package dev.bourse.exchange.state;

import dev.bourse.exchange.protocol.ActionChangedDecoder;
import dev.bourse.exchange.protocol.ActionKind;
import dev.bourse.exchange.protocol.ActionState;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.RejectReason;
import java.math.BigDecimal;

/**
 * A split, a cash dividend or a change of symbol.
 *
 * @param id number of the first output, plus the offset of the timeline
 * @param instrument the instrument that the operator named
 * @param asset its base asset. A split or a dividend concerns all instruments that trade it
 * @param exDate the first trading date with the new terms, in days since 1970
 * @param sequence the number of the output that gave the action its state
 * @param timeMicros the time of that output
 * @param formerSymbol the symbol of the instrument just before that
 * @param renamesAsset whether the asset had the same symbol, and got the new one too
 * @param failure why the action has failed, otherwise NULL_VAL
 */
public record CorporateAction(
        long id,
        int instrument,
        int asset,
        int exDate,
        Terms terms,
        ActionState state,
        long sequence,
        long timeMicros,
        String formerSymbol,
        boolean renamesAsset,
        RejectReason failure) {
    /** The highest number of shares on either side of a split. */
    public static final int MAX_SHARES = 10_000;
    /** A dividend has this many more decimals than its quote asset. */
    public static final int DIVIDEND_DECIMALS = 4;
    /** Dividends are counted in fractions of a quote unit. This many make up one unit. */
    public static final long DIVIDEND_SCALE = 10_000;
    /** From version 4, a dividend can be for this many lots, because a lot may be a millionth of a share. */
    public static final int DIVIDEND_BLOCK = 1_000;

    /**
     * What an action does. The components of the other kinds are 0 or empty.
     *
     * @param newShares a split gives this number of shares for {@code oldShares}
     * @param amount the dividend for a lot, or the cash-in-lieu price of a pre-split lot, in ten thousandths of a quote
     *     unit
     * @param symbol the new symbol
     */
    public record Terms(ActionKind kind, int newShares, int oldShares, long amount, String symbol) {
        /** Returns a split. */
        public static Terms split(int newShares, int oldShares) {
            return split(newShares, oldShares, 0);
        }

        /** Returns a split that pays for fractions at a price, in the units of {@code amount}. */
        public static Terms split(int newShares, int oldShares, long cashInLieuPrice) {
            return new Terms(ActionKind.SPLIT, newShares, oldShares, cashInLieuPrice, "");
        }

        /** Returns a cash dividend. */
        public static Terms dividend(long amount) {
            return new Terms(ActionKind.DIVIDEND, 0, 0, amount, "");
        }

        /** Returns a cash dividend whose amount is for {@link #DIVIDEND_BLOCK} lots, which {@code oldShares} states. */
        public static Terms blockDividend(long amount) {
            return new Terms(ActionKind.DIVIDEND, 0, DIVIDEND_BLOCK, amount, "");
        }

        /** Returns the divisor that converts {@code amount} into quote units per lot. */
        public long amountScale() {
            return kind == ActionKind.DIVIDEND && oldShares != 0 ? DIVIDEND_SCALE * oldShares : DIVIDEND_SCALE;
        }

        /** Returns {@code amount} in quote units per lot. */
        public BigDecimal perLot() {
            return BigDecimal.valueOf(amount).divide(BigDecimal.valueOf(amountScale()));
        }

        /** Returns a change of symbol. */
        public static Terms symbolChange(String symbol) {
            return new Terms(ActionKind.SYMBOL_CHANGE, 0, 0, 0, symbol);
        }
    }

    /** Copies an output. */
    public static CorporateAction of(ActionChangedDecoder event) {
        return new CorporateAction(
                event.actionId(),
                event.instrumentId(),
                event.assetId(),
                event.exDate(),
                new Terms(event.kind(), event.newShares(), event.oldShares(), event.amount(), event.symbol()),
                event.state(),
                event.outputNumber(),
                event.timestamp(),
                event.formerSymbol(),
                event.renamesAsset() == Flag.YES,
                event.failure() == 0 ? RejectReason.NULL_VAL : RejectReason.get(event.failure()));
    }

    /** Returns whether this is an action of a kind that has taken effect. */
    public boolean isApplied(ActionKind kind) {
        return state == ActionState.APPLIED && terms.kind() == kind;
    }
}
