package dev.bourse.exchange.client;

import dev.bourse.exchange.access.Keyring;
import dev.bourse.exchange.access.ProcessRole;
import dev.bourse.exchange.access.SharedMemory;
import dev.bourse.exchange.access.SignedTransport;
import dev.bourse.exchange.output.OutputSource;
import dev.bourse.exchange.wake.DutyCycleHook;
import dev.bourse.exchange.wake.Sleeper;
import dev.bourse.exchange.wake.Wakeups;
import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * A process's connection to the exchange. It has a client of a media driver. If node and client are in the same
 * process, they share the node's driver. Otherwise the connection starts its own driver.
 *
 * <p>Opening blocks. A connection that {@link #isClosed} cannot be used again.
 */
public final class ExchangeConnection implements AutoCloseable {
    private static final int TERM_BYTES = 4 << 20;
    private static final long MAX_PARK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final @Nullable AutoCloseable driver;
    private final Aeron aeron;
    private final ClientOptions client;
    private final List<OutputSource> outputs;

    private ExchangeConnection(
            @Nullable AutoCloseable driver, Aeron aeron, ClientOptions client, List<OutputSource> outputs) {
        this.driver = driver;
        this.aeron = aeron;
        this.client = client;
        this.outputs = outputs;
    }

    /**
     * Connects to nodes over the network.
     *
     * @param role the role of this process. Its secret is read again for each connection
     * @param name name of this process's folder in shared memory. Only one process may use a name at a time. Files that
     *     a killed process left under this name are deleted
     * @param errors receives errors, on threads of Aeron
     */
    public static ExchangeConnection remote(
            ExchangeAddress address,
            ProcessRole role,
            String name,
            Duration answerTimeout,
            Consumer<Throwable> errors) {
        Keyring keys = Keyring.read(address.secrets(), role);
        SharedMemory.open();
        // The driver polls its sockets, and wakes the other threads.
        Sleeper polling = new Sleeper(Sleeper.backOff(MAX_PARK_NANOS), () -> 0);
        Wakeups wakeups = new Wakeups(polling::wake, false);
        MediaDriver driver = MediaDriver.launch(SignedTransport.ofClient(keys)
                .on(AeronContexts.driver())
                .aeronDirectoryName(ClientFolders.of(name).toString())
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(new DutyCycleHook(work -> announce(work, wakeups), polling, wakeups))
                .dirDeleteOnStart(true)
                .dirDeleteOnShutdown(true)
                .termBufferSparseFile(true)
                .publicationTermBufferLength(TERM_BYTES)
                .ipcTermBufferLength(TERM_BYTES)
                .errorHandler(errors::accept));
        wakeups.open(driver.aeronDirectoryName());
        try {
            return new ExchangeConnection(
                    () -> CloseHelper.closeAll(wakeups, driver),
                    connect(driver.aeronDirectoryName(), errors),
                    address.client(answerTimeout, keys),
                    address.outputs(keys));
        } catch (RuntimeException failed) {
            CloseHelper.closeAll(wakeups, driver);
            throw failed;
        }
    }

    /**
     * Connects to the only node of an exchange, in this process.
     *
     * @param driverDirectory the directory of the node's media driver
     * @param keys the secret of a gateway
     * @param errors receives errors, on threads of Aeron
     */
    public static ExchangeConnection local(
            String driverDirectory, Keyring keys, Duration answerTimeout, Consumer<Throwable> errors) {
        return new ExchangeConnection(
                null,
                connect(driverDirectory, errors),
                ClientOptions.local(keys).withAnswerTimeout(answerTimeout),
                List.of(OutputSource.local(keys)));
    }

    /** Opens a connection with a gateway's role for one component of this process. A process can have several. */
    public static ExchangeConnection remotePart(
            ExchangeAddress address, String group, Duration answerTimeout, Consumer<Throwable> errors) {
        return remote(address, ProcessRole.GATEWAY, ClientFolders.create(group), answerTimeout, errors);
    }

    /** Returns the Aeron client, for senders and readers. Do not close it. */
    public Aeron aeron() {
        return aeron;
    }

    /** Returns the options for sending commands. */
    public ClientOptions client() {
        return client;
    }

    /** Returns the nodes from which outputs can be read. */
    public List<OutputSource> outputs() {
        return outputs;
    }

    /** Returns whether the connection is closed, for example after its node has ended. */
    public boolean isClosed() {
        return aeron.isClosed();
    }

    @Override
    public void close() {
        Wakeups.of(aeron).pollForAWhile();
        CloseHelper.closeAll(aeron, driver);
    }

    private static int announce(int work, Wakeups wakeups) {
        if (work > 0) {
            wakeups.pollForAWhile();
            wakeups.wakeClients();
            wakeups.wakeReaders();
        }
        return work;
    }

    private static Aeron connect(String directory, Consumer<Throwable> errors) {
        return Aeron.connect(AeronContexts.client(directory, errors::accept));
    }
}
