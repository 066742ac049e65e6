package dev.bourse.gateway.order;

import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.exchange.protocol.FeeAsset;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Field;
import java.math.BigDecimal;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/** Reads fees, which requests give in basis points with up to two decimals, as millionths. */
public final class FeeFields {
    private static final Pattern DECIMAL = Pattern.compile("-?\\d{1,20}(\\.\\d{1,20})?");

    private FeeFields() {}

    /** The field {@code makerFeeBps}, or {@code absent}. */
    public static int maker(Field field, int absent) {
        return read(field, FeeSchedule.LOWEST_PPM).orElse(absent);
    }

    /** The field {@code takerFeeBps}, or {@code absent}. */
    public static int taker(Field field, int absent) {
        return read(field, 0).orElse(absent);
    }

    /**
     * The field {@code feeAsset}, or {@code present} without it. The result must suit the maker fee and the lot that
     * the instrument will have.
     */
    public static FeeAsset asset(Body.Fees fields, FeeAsset present, int makerPpm, long lotBaseUnits) {
        FeeAsset asset = fields.feeAsset().choice(List.of(FeeAsset.QUOTE, FeeAsset.RECEIVED), present);
        if (asset == FeeAsset.QUOTE) {
            return asset;
        }
        if (lotBaseUnits == 1) {
            throw fields.feeAsset().invalid("quote, unless the base asset has more decimals than lotSize");
        }
        if (makerPpm < 0) {
            throw fields.makerFeeBps().isSent()
                    ? fields.makerFeeBps().invalid("0 or more if feeAsset is received")
                    : fields.feeAsset().invalid("quote while the maker receives a rebate");
        }
        return asset;
    }

    private static OptionalInt read(Field field, int lowestPpm) {
        if (!field.isSent()) {
            return OptionalInt.empty();
        }
        BigDecimal bps =
                field.value() instanceof String text && DECIMAL.matcher(text).matches()
                        ? new BigDecimal(text)
                        : field.decimal();
        BigDecimal ppm = bps.movePointRight(2);
        if (ppm.stripTrailingZeros().scale() > 0
                || ppm.compareTo(BigDecimal.valueOf(lowestPpm)) < 0
                || ppm.compareTo(BigDecimal.valueOf(FeeSchedule.FULL_PPM)) > 0) {
            throw field.invalid("a multiple of 0.01 from " + lowestPpm / FeeSchedule.PPM_PER_BPS + " to 10000");
        }
        return OptionalInt.of(ppm.intValue());
    }
}
