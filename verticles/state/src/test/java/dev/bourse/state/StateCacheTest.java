package dev.bourse.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.TickBatchBuilder;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.cache.CacheSource;
import dev.bourse.platform.cache.CacheUpdate;
import dev.bourse.platform.partition.Partitions;
import dev.bourse.state.instrument.StateRules;
import dev.bourse.state.partition.StatePartition;
import org.junit.jupiter.api.Test;

/** Writes states so that people and other programs can read them. */
class StateCacheTest {
    private final StatePartition partition = new StatePartition(0, new Partitions(1), StateRules.DEFAULT);
    private long batch;
    private final StateCache cache = new StateCache(partition, () -> true, () -> header(batch));

    @Test
    void pricesAreDecimalNumbersAndTimesAreMicroseconds() {
        partition.add(new Instrument(0, "ACME", 2, 1, 1, 1, 0));
        trade(0, 1, 10_050, 15);

        assertThat(changedAfter(CacheSource.BEGINNING))
                .startsWith(
                        "[] [Value[symbol=ACME, document={\"symbol\":\"ACME\",\"sequence\":1,\"time\":1700000000000000,"
                                + "\"last\":\"100.50\",\"size\":\"1.5\",\"session_open\":\"100.50\",")
                .contains("fields=[symbol, ACME, sequence, 1, time, 1700000000000000, last, 100.50, size, 1.5,")
                .contains("session_vwap, 100.500000,")
                .doesNotContain("maximum_20");
    }

    @Test
    void onlyChangedInstrumentsAreWritten() {
        partition.add(new Instrument(0, "ACME", 2, 0, 1, 1, 0));
        partition.add(new Instrument(1, "OTHER", 2, 0, 1, 1, 0));
        trade(0, 1, 100, 1);
        trade(1, 1, 200, 1);

        assertThat(cache.countChangedAfter(1)).isEqualTo(1);
        assertThat(changedAfter(1)).contains("OTHER").doesNotContain("ACME");
        assertThat(cache.countChangedAfter(2)).isZero();
    }

    private String changedAfter(long after) {
        CacheUpdate update = new CacheUpdate();
        cache.write(after, update);
        return update.toString();
    }

    private void trade(int instrument, long sequence, long price, long size) {
        TickBatchBuilder ticks = new TickBatchBuilder(1);
        ticks.add(instrument, sequence, 1_700_000_000_000L, price, size, TickFlags.TRADE, 1);
        batch++;
        partition.apply(ticks.build(header(batch)));
    }

    private static BatchHeader header(long sequence) {
        return new BatchHeader(0, 1, sequence, 0, 0, 0);
    }
}
