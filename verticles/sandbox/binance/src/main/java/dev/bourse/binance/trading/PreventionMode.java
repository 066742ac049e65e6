package dev.bourse.binance.trading;

import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.gateway.model.Order;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Binance's names for what happens if an account would trade with itself. */
public enum PreventionMode {
    EXPIRE_MAKER(SelfTradePrevention.CANCEL_RESTING),
    EXPIRE_TAKER(SelfTradePrevention.CANCEL_INCOMING),
    EXPIRE_BOTH(SelfTradePrevention.CANCEL_BOTH);

    private final SelfTradePrevention rule;

    PreventionMode(SelfTradePrevention rule) {
        this.rule = rule;
    }

    /** The name of the rule in Bourse's own API. */
    String ruleName() {
        return rule.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static String nameOf(Order order) {
        return Stream.of(values())
                .filter(mode -> mode.rule == order.placed().selfTradePrevention())
                .map(Enum::name)
                .findFirst()
                .orElse("NONE");
    }

    public static List<String> names() {
        return Stream.of(values()).map(Enum::name).toList();
    }
}
