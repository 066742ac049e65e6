package dev.bourse.exchange.wake;

import io.aeron.Aeron;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * Connects the threads that use one media driver. Commands, answers and outputs wake the thread that they are meant
 * for. Everything else, such as a new connection or a datagram, makes the threads {@link #pollForAWhile}. Thread-safe.
 */
public final class Wakeups implements AutoCloseable {

    /** Longer than the time between Aeron's heartbeats, so that polling lasts as long as a remote peer is connected. */
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

    private static final long BACKGROUND_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(16);
    private static final long BACKGROUND_SLEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final Map<String, Wakeups> BY_DIRECTORY = new ConcurrentHashMap<>();

    private final Set<Sleeper> sleepers = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
    private final List<SharedAgent> clients = new CopyOnWriteArrayList<>();
    private final List<WokenReader> readers = new CopyOnWriteArrayList<>();
    private final Runnable carrier;
    private final boolean runsClients;
    private volatile boolean open;
    private volatile long pollUntil = System.nanoTime() + POLL_NANOS;

    /**
     * @param carrier wakes the thread that forwards the messages of clients
     * @param runsClients whether that thread calls {@link #runClients}
     */
    public Wakeups(Runnable carrier, boolean runsClients) {
        this.carrier = carrier;
        this.runsClients = runsClients;
    }

    /** Returns the wake-ups of the driver in a directory. If none were opened in this process, all threads poll. */
    public static Wakeups of(String directory) {
        Wakeups known = BY_DIRECTORY.get(directory);
        return known == null ? none() : known;
    }

    /** Returns the wake-ups of the driver that an Aeron client uses. */
    public static Wakeups of(Aeron aeron) {
        return of(aeron.context().aeronDirectoryName());
    }

    /** Returns an instance that wakes no thread, so that all threads poll. */
    public static Wakeups none() {
        return new Wakeups(() -> {}, false);
    }

    /** Returns the calling thread as a reader, or null if no driver wakes it for new outputs. */
    public static @Nullable WokenReader thisReader() {
        for (Wakeups each : BY_DIRECTORY.values()) {
            for (WokenReader reader : each.readers) {
                if (reader.isCurrentThread()) {
                    return reader;
                }
            }
        }
        return null;
    }

    /** Registers these wake-ups for the driver in a directory, so that its clients can sleep until they are woken. */
    public void open(String directory) {
        open = true;
        BY_DIRECTORY.put(directory, this);
    }

    /** Lets all threads poll from now on. */
    @Override
    public void close() {
        open = false;
        BY_DIRECTORY.values().remove(this);
        sleepers.forEach(Sleeper::wake);
        wakeClients();
    }

    public boolean isOpen() {
        return open;
    }

    /** Returns whether the threads of a node run the rounds of the clients. */
    public boolean runsClients() {
        return runsClients && open;
    }

    /** Returns pauses for a thread that sleeps, unless it has to {@link #pollForAWhile}. */
    public Sleeper sleeper(IdleStrategy polling, LongSupplier sleepNanos) {
        Sleeper sleeper = new Sleeper(polling, () -> isPolling() ? 0 : sleepNanos.getAsLong());
        sleepers.add(sleeper);
        return sleeper;
    }

    /** Returns pauses for a thread that only has work when connections open or close. */
    public Sleeper background() {
        return sleeper(new SleepingIdleStrategy(BACKGROUND_PAUSE_NANOS), () -> BACKGROUND_SLEEP_NANOS);
    }

    /** Makes all threads poll for a while, for work that sends no wake-ups. */
    public void pollForAWhile() {
        boolean slept = !isPolling();
        pollUntil = System.nanoTime() + POLL_NANOS;
        if (slept) {
            sleepers.forEach(Sleeper::wake);
        }
    }

    /** Announces that a client has a message for the driver, or has made room for more. */
    public void wakeCarrier() {
        carrier.run();
    }

    /** Adds a client of the sequencer, and returns the action that removes it. */
    public Runnable addClient(SharedAgent client) {
        clients.add(client);
        return () -> clients.remove(client);
    }

    /** Runs a round of each client on the calling thread, and returns the amount of work. */
    public int runClients() {
        int work = 0;
        for (SharedAgent client : clients) {
            work += client.help();
        }
        return work;
    }

    /** Announces that there may be answers. */
    public void wakeClients() {
        clients.forEach(SharedAgent::wake);
    }

    /** Lets new outputs unpark the calling thread, and returns the action that ends this. */
    public Runnable addReader() {
        return addReader(new WokenReader(false));
    }

    /** The same for a reader that may be able to rest. */
    public Runnable addReader(WokenReader reader) {
        readers.add(reader);
        return () -> readers.remove(reader);
    }

    /** Announces that there may be outputs. */
    public void wakeReaders() {
        long now = System.nanoTime();
        for (WokenReader reader : readers) {
            reader.wake(now);
        }
    }

    private boolean isPolling() {
        return !open || System.nanoTime() - pollUntil < 0;
    }
}
