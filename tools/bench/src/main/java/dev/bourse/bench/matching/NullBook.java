package dev.bourse.bench.matching;

import org.HdrHistogram.Histogram;

/** Reads each command and does nothing. This is the cost of the benchmark. */
final class NullBook implements BookContender {
    private long sum;

    @Override
    public String name() {
        return "null";
    }

    @Override
    public void reset() {
        sum = 0;
    }

    @Override
    public void run(CommandColumns commands, int from, int to) {
        for (int i = from; i < to; i++) {
            apply(commands, i);
        }
    }

    @Override
    public void runTimed(CommandColumns commands, int from, int to, Histogram nanos) {
        for (int i = from; i < to; i++) {
            long start = System.nanoTime();
            apply(commands, i);
            nanos.recordValue(System.nanoTime() - start);
        }
    }

    @Override
    public Outcome outcome() {
        // The result depends on the sum, so that the compiler does not remove the reads.
        return new Outcome(sum == 0 ? 0 : -1, 0, 0, 0);
    }

    private void apply(CommandColumns commands, int i) {
        sum += switch (commands.kind[i]) {
            case CommandColumns.MOVE -> commands.price[i];
            case CommandColumns.PLACE ->
                commands.price[i] + commands.quantity[i] + commands.side[i] + commands.timeInForce[i];
            case CommandColumns.REDUCE -> commands.quantity[i];
            default -> 1;
        };
        sum += commands.orderId[i] ^ commands.accountId[i];
    }
}
