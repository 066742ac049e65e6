package dev.bourse.platform.http.socket;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.market.instrument.SymbolPattern;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class SubscriptionLimitTest {
    private static final SymbolPattern PLAIN = new SymbolPattern("ACME");
    private static final SymbolPattern WILDCARD = new SymbolPattern("BANK*");

    private final SubscriptionLimit limit = new SubscriptionLimit(20);

    @Test
    void wildcardsHaveALowerLimitThanPlainSymbols() {
        List<SymbolPattern> present = Collections.nCopies(SubscriptionLimit.MAX_WILDCARDS, WILDCARD);

        assertThatCode(() -> limit.check(present, PLAIN)).doesNotThrowAnyException();
        assertThatThrownBy(() -> limit.check(present, WILDCARD)).hasMessageContaining("16 subscriptions with * or ?");
    }

    @Test
    void plainSymbolsCountOnlyTowardsTheTotal() {
        assertThatCode(() -> limit.check(Collections.nCopies(19, PLAIN), WILDCARD))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> limit.check(Collections.nCopies(20, PLAIN), PLAIN))
                .hasMessageContaining("At most 20");
    }
}
