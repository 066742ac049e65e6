package dev.bourse.data.resume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.data.tick.LiveTick;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarRecord;
import dev.bourse.platform.partition.Partitions;
import java.math.BigDecimal;
import org.junit.jupiter.api.Test;

class RecentRecordsTest {
    @Test
    void aResendReachesTheHistoryAfterItHasReportedAGap() {
        RecentRecords recent = new RecentRecords(new Partitions(1));
        LiveTick bar = new LiveTick(
                0,
                BarRecord.of(
                        BarRecord.Kind.INTRADAY, 60_000, 120_000, Bar.Prices.flat(BigDecimal.TEN), BigDecimal.ONE, 0));
        recent.add(bar);
        assertThat(recent.check(bar, 0)).isEqualTo(RecordVerdict.REPEATED);

        recent.forgetBars();

        assertThat(recent.check(bar, 0)).isEqualTo(RecordVerdict.UNVERIFIED);
    }
}
