package dev.bourse.admin.identity;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.bourse.admin.access.FirmRight;
import dev.bourse.admin.access.FirmRole;
import java.lang.management.ManagementFactory;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FirmMembershipTest {
    @Test
    void checkingTheAccountOfARestrictedTraderAllocatesNothing() {
        FirmMembership trader = new FirmMembership(1_000, FirmRole.TRADER, Set.of(1_003, 1_001));
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long least = Long.MAX_VALUE;
        for (int round = 0; round < 3; round++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            boolean own = trader.grants(FirmRight.TRADE, trader.accounts().first());
            boolean other = trader.grants(FirmRight.TRADE, 1_002);
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);

            assertThat(own).isTrue();
            assertThat(other).isFalse();
        }
        assertThat(least).isZero();
    }
}
