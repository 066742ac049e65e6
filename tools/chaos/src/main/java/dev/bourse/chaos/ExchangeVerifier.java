package dev.bourse.chaos;

import dev.bourse.exchange.message.OutputConsumer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Compares the answers of the clients, the outputs of the readers and of each node, and the outputs of an uninterrupted
 * core for the same commands. One thread, after all others have ended.
 */
final class ExchangeVerifier {
    private static final int MAX_FAULTS = 20;

    private final List<ExchangeTestClient> clients;
    private final List<OutputRecorder> recorders;
    private final List<String> faults;
    private final LongList outputs;
    private long lost;

    ExchangeVerifier(List<ExchangeTestClient> clients, List<OutputRecorder> recorders, List<String> faults) {
        this.clients = clients;
        this.recorders = recorders;
        this.faults = faults;
        outputs = recorders.getFirst().hashes();
    }

    /** Compares the outputs of one node with those of the readers. */
    void node(int number, OutputRecorder node, boolean complete) {
        faults.addAll(node.faults());
        if (!complete) {
            faults.add("node " + number + " has outputs up to " + (node.next() - 1) + " only: " + node.state());
        }
        same("node " + number, node.hashes());
    }

    /**
     * Compares everything else.
     *
     * @return result of the run
     */
    ExchangeResult result(Map<String, List<Long>> stalls, CoreBuild.Core core) {
        for (OutputRecorder recorder : recorders) {
            faults.addAll(recorder.faults());
            same("a reader", recorder.hashes());
        }
        clients.forEach(this::answers);
        same("an uninterrupted core", applied(core));
        return new ExchangeResult(
                clients.stream().mapToLong(ExchangeTestClient::sent).sum(),
                outputs.size(),
                recorders.stream().mapToLong(OutputRecorder::changes).sum(),
                clients.stream().mapToLong(ExchangeTestClient::repeated).sum(),
                lost,
                clients.stream().mapToLong(ExchangeTestClient::doubled).sum(),
                stalls,
                faults.size() > MAX_FAULTS ? faults.subList(0, MAX_FAULTS) : faults);
    }

    private void answers(ExchangeTestClient testClient) {
        check(testClient.doubled() == 0, testClient.doubled() + " commands were answered twice");
        check(testClient.unknown() == 0, testClient.unknown() + " commands have an unknown result");
        check(
                testClient.answered() == testClient.sent(),
                testClient.answered() + " of " + testClient.sent() + " were answered");
        for (long number = 1; number <= testClient.sent(); number++) {
            if (!testClient.agrees(number, outputs)) {
                check(lost++ > 0, "the answer to command " + number + " contains outputs that no reader received");
            }
        }
    }

    /**
     * Applies all commands to a core, in the order that the answers show.
     *
     * @return hashes of the outputs
     */
    private LongList applied(CoreBuild.Core core) {
        LongList hashes = new LongList();
        LongList times = recorders.getFirst().times();
        long[] next = new long[clients.size()];
        Arrays.fill(next, 1);
        OutputConsumer output = (buffer, offset, size) -> hashes.add(ExchangeTestClient.hash(buffer, offset, size));
        for (int command = 0; command < times.size(); command++) {
            int client = clientOf(command + 1L, next);
            if (client < 0) {
                byte[] own = recorders.getFirst().calendar().command(command + 1L);
                core.apply(new UnsafeBuffer(own), 0, own.length, times.get(command), output);
                continue;
            }
            int length = clients.get(client).writeAgain(next[client]++);
            core.apply(clients.get(client).commands().buffer(), 0, length, times.get(command), output);
        }
        for (int client = 0; client < clients.size(); client++) {
            long left = clients.get(client).sent() - next[client] + 1;
            check(left == 0, left + " commands of client " + client + " have no outputs");
        }
        return hashes;
    }

    private int clientOf(long command, long[] next) {
        for (int client = 0; client < next.length; client++) {
            if (clients.get(client).commandNumber(next[client]) == command) {
                return client;
            }
        }
        return -1;
    }

    private void same(String source, LongList hashes) {
        int mismatch = LongList.mismatch(outputs, hashes);
        check(
                mismatch < 0,
                "output " + (mismatch + 1) + " of " + source + " (" + hashes.size()
                        + " in total) differs from that of the reader (" + outputs.size() + ")");
    }

    private void check(boolean good, String otherwise) {
        if (!good) {
            faults.add(otherwise);
        }
    }
}
