package dev.bourse.exchange.output;

import dev.bourse.exchange.message.OutputConsumer;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/**
 * The outputs of recorded commands, which a core in this process applies again. They end with the recording, unless it
 * still grows.
 */
public final class OutputReplay implements FollowedOutputs {
    private static final int COMMANDS_PER_POLL = 64;

    private final Commands commands;
    private final long last;
    /** Outputs that the consumer has not received yet, each after its length. */
    private final ExpandableArrayBuffer outputs = new ExpandableArrayBuffer(1 << 16);

    private int begin;
    private int end;
    private long next;
    /** Number of the first output in the buffer, or of the next one of the core. */
    private long number;

    private boolean finished;

    /** Recorded commands, with the core that applies them. */
    public interface Commands extends AutoCloseable {
        /** Returns the number of the core's last output. */
        long outputNumber();

        /** Returns the time of the last command in microseconds, or 0 before the first. */
        long time();

        /**
         * Applies the next command, or several that belong together.
         *
         * @return false at the end
         * @throws IllegalStateException if the recording is damaged
         */
        boolean apply(OutputConsumer output);

        /** Returns whether more commands may follow after the end. */
        default boolean isGrowing() {
            return false;
        }

        /** Returns the name of the recording, as a text for people. */
        String name();

        @Override
        void close();
    }

    /**
     * Follows commands from their beginning.
     *
     * @param from number of the first output to pass
     * @param last number of the last output to pass
     */
    public OutputReplay(Commands commands, long from, long last) {
        this.commands = commands;
        this.last = last;
        next = from;
        number = commands.outputNumber() + 1;
    }

    /** If the consumer throws an exception, the next call passes the same output again. */
    @Override
    public int poll(NumberedOutputConsumer consumer) {
        if (next < number) {
            throw new OutputsPurgedException(commands.name() + " is replayed from output " + number + " on");
        }
        if (begin == end) {
            begin = 0;
            end = 0;
            apply();
        }
        int passed = 0;
        while (begin < end) {
            int length = outputs.getInt(begin);
            if (number == next && number <= last) {
                consumer.onOutput(number, outputs, begin + Integer.BYTES, length);
                next++;
                passed++;
            }
            begin += Integer.BYTES + length;
            number++;
        }
        return passed;
    }

    private void apply() {
        boolean more = !finished;
        for (int i = 0; more && (i < COMMANDS_PER_POLL || end == 0); i++) {
            more = commands.apply(this::add) && commands.outputNumber() < last;
        }
        finished = !more && !commands.isGrowing();
    }

    @Override
    public long time() {
        return commands.time();
    }

    @Override
    public String state() {
        return (finished ? "reached the end of " : "reading ") + commands.name();
    }

    @Override
    public void close() {
        commands.close();
    }

    private void add(DirectBuffer buffer, int offset, int length) {
        outputs.putInt(end, length);
        outputs.putBytes(end + Integer.BYTES, buffer, offset, length);
        end += Integer.BYTES + length;
    }
}
