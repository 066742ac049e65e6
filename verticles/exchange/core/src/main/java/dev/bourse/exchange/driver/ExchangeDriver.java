package dev.bourse.exchange.driver;

import dev.bourse.exchange.core.CoreView;
import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.message.OutputConsumer;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.market.snapshot.ByteSnapshot;
import java.nio.ByteOrder;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * An exchange in this process, without a journal or clients. The caller supplies the time and the commands:
 *
 * <pre>{@code driver.send(driver.writer().openAccount(correlationId, account));}</pre>
 *
 * <p>A command has been applied, and its outputs have been passed on, when {@code send} returns. Not thread-safe.
 */
public final class ExchangeDriver {
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[CommandWriter.LONGEST]);
    private final CommandWriter writer = new CommandWriter(buffer);
    private final int expectedOrders;
    private final ExchangeCore core;
    private final LongSupplier clock;
    private final OutputConsumer outputs;

    /**
     * Creates an empty exchange.
     *
     * @param expectedOrders its tables only have to grow if there are more open orders
     * @param clock gives the time of each command, in microseconds since 1970
     */
    public ExchangeDriver(int expectedOrders, LongSupplier clock, OutputConsumer outputs) {
        this.expectedOrders = expectedOrders;
        core = new ExchangeCore(expectedOrders);
        this.clock = clock;
        this.outputs = outputs;
    }

    /** Writes the next command for {@link #send(int)}. */
    public CommandWriter writer() {
        return writer;
    }

    /** The buffer of the {@link #writer}. */
    public UnsafeBuffer buffer() {
        return buffer;
    }

    /** Applies the command that the writer has written last, which has this length in bytes. */
    public void send(int length) {
        send(buffer, length);
    }

    /** Applies a command that has its own bytes. */
    public void send(byte[] command) {
        send(new UnsafeBuffer(command), command.length);
    }

    /** Applies the command at the start of a buffer. */
    public void send(DirectBuffer command, int length) {
        core.apply(command, 0, length, clock.getAsLong(), outputs);
    }

    /** The books and accounts, which must not be changed. */
    public CoreView view() {
        return core.view();
    }

    /** The number of the last command. */
    public long commandNumber() {
        return core.commandNumber();
    }

    /** The number of the last output. */
    public long outputNumber() {
        return core.outputNumber();
    }

    /** Returns a copy of the present state, which another thread may read. */
    public ExchangeState copyState() {
        ByteSnapshot saved = ByteSnapshot.saving(ByteOrder.LITTLE_ENDIAN);
        core.transfer(saved);
        ExchangeCore copy = new ExchangeCore(expectedOrders);
        copy.transfer(ByteSnapshot.loading(saved.toByteArray(), ByteOrder.LITTLE_ENDIAN));
        return copy.view().exchangeState();
    }
}
