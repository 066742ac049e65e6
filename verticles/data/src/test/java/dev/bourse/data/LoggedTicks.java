package dev.bourse.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.bourse.data.TickCollector.Tick;
import dev.bourse.market.message.BatchCodec;
import dev.bourse.market.message.TickBatch;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.replay.ReplayLog;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.platform.log.LogSlice;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Reads the tick logs of all partitions, in a process that does not write them. */
public final class LoggedTicks {
    private final Node node;

    public LoggedTicks(Node node) {
        this.node = node;
    }

    /** All batches of a partition, which must have the sequences 1, 2, 3 and so on. */
    List<TickBatch> batches(int partition) {
        ReplayLog log = node.logs().ticks();
        List<TickBatch> batches = new ArrayList<>();
        LogSlice slice;
        do {
            slice = log.read(partition, batches.size()).await();
            for (LogEntry entry : slice.entries()) {
                batches.add((TickBatch) BatchCodec.decode(ByteBuffer.wrap(entry.batch())));
                assertEquals(batches.size(), entry.sequence());
            }
        } while (!slice.entries().isEmpty());
        return batches;
    }

    /** The ticks of all partitions, one partition after another. */
    List<Tick> ticks() {
        List<Tick> ticks = new ArrayList<>();
        for (int partition = 0; partition < node.partitions().count(); partition++) {
            for (TickBatch batch : batches(partition)) {
                for (int i = 0; i < batch.size(); i++) {
                    String symbol = node.instruments()
                            .universe()
                            .byId(batch.instrument(i))
                            .orElseThrow()
                            .symbol();
                    ticks.add(new Tick(symbol, batch.sequence(i), batch.time(i), batch.price(i), batch.size(i)));
                }
            }
        }
        return ticks;
    }

    public int count() {
        return IntStream.range(0, node.partitions().count())
                .flatMap(partition -> batches(partition).stream().mapToInt(TickBatch::size))
                .sum();
    }

    /** The ticks of one instrument, in the order of the log. */
    public List<Tick> of(String symbol) {
        return ticks().stream().filter(tick -> tick.symbol().equals(symbol)).toList();
    }

    /** Asserts that watermarks and epochs never decrease, and that sequences have no gaps. */
    public void assertOrdered() {
        for (int partition = 0; partition < node.partitions().count(); partition++) {
            List<TickBatch> batches = batches(partition);
            assertThat(batches.stream().map(batch -> batch.header().watermark()))
                    .isSorted();
            assertThat(batches.stream().map(batch -> batch.header().epoch())).isSorted();
            assertThat(batches.stream().map(batch -> batch.header().sequence()))
                    .containsExactlyElementsOf(
                            LongStream.rangeClosed(1, batches.size()).boxed().toList());
        }
    }
}
