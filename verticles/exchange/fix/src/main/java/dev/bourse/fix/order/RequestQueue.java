package dev.bourse.fix.order;

import dev.bourse.exchange.client.ExchangeClient;
import dev.bourse.exchange.session.CommandStreams;
import dev.bourse.exchange.state.Timeline;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The requests of a session that no output has answered yet, in the order of their numbers. A request is stored before
 * its command is applied. The command can be sent any number of times, see {@link CommandStreams}. Not thread-safe.
 */
public final class RequestQueue {
    /** The most orders of a list. They are one entry of the exchange's log. */
    static final int MAX_LIST = ExchangeClient.MAX_TOGETHER;

    /** If no output answers for this time, the commands may be lost. */
    private static final long RESEND_MILLIS = 2_000;

    static final int MAX_USED_IDS = 2_048;

    private final int stream;
    private final LinkedHashSet<String> usedIds = new LinkedHashSet<>();
    private final ArrayDeque<PendingRequest> pending = new ArrayDeque<>();
    private final ArrayDeque<PendingRequest> unsent = new ArrayDeque<>();
    private final List<PendingRequest> unsaved = new ArrayList<>();
    private int last;
    private int saved;
    private int stored;
    private @Nullable PendingRequest oldest;
    private long oldestSince;

    RequestQueue(int stream) {
        this.stream = stream;
    }

    /**
     * The stream of a session's commands. Each timeline has another one, because a restored exchange and the session no
     * longer agree on the next number in the earlier stream.
     *
     * @param session 1 or more
     */
    public static int streamOf(int session, Timeline timeline) {
        return (int) ((session - 1 + timeline.id() % Integer.MAX_VALUE) % Integer.MAX_VALUE) + 1;
    }

    /** The number of requests. */
    public int size() {
        return pending.size();
    }

    /** Returns the requests since the last call or checkpoint, in the version of the exchange. */
    byte[] saveNew(int version) {
        EntryBytes out = new EntryBytes(version);
        transfer(out, unsaved);
        return out.written();
    }

    /** Adds the result of {@link #saveNew}. */
    public void loadNew(byte[] requests) {
        transfer(new EntryBytes(requests), List.of());
    }

    /** The number of the last request that was saved. */
    public int saved() {
        return saved;
    }

    /** Allows sending the requests up to an earlier result of {@link #saved}. */
    public void onStored(int number) {
        stored = number;
    }

    /**
     * Sends the last parts of the entry that has all saved requests, and as many of their commands as fit into one
     * entry of the log. The others wait until they are stored. Returns false if the exchange cannot take them now.
     */
    public boolean sendBehind(List<byte[]> parts, long oldestMillis, Predicate<List<byte[]>> exchange) {
        List<byte[]> group = new ArrayList<>(parts);
        List<PendingRequest> taken = new ArrayList<>();
        while (startsAtOrBefore(unsent, saved)) {
            List<byte[]> commands = nextCommands(oldestMillis);
            if (group.size() + commands.size() > MAX_LIST) {
                break;
            }
            group.addAll(commands);
            commands.forEach(command -> taken.add(unsent.remove()));
        }
        if (exchange.test(group)) {
            return true;
        }
        taken.reversed().forEach(unsent::addFirst);
        return false;
    }

    /**
     * Sends the stored commands that are due.
     *
     * @param lifetimeMillis older requests are rejected, unless the exchange has them already or they cancel an order
     * @param exchange takes one command, or those of a list. Returns false if it cannot take them now
     */
    public void send(long nowMillis, long lifetimeMillis, Predicate<List<byte[]>> exchange) {
        if (!Objects.equals(oldest, pending.peek())) {
            oldest = pending.peek();
            oldestSince = nowMillis;
        } else if (oldest != null && nowMillis - oldestSince >= RESEND_MILLIS) {
            oldestSince = nowMillis;
            unsent.clear();
            unsent.addAll(pending);
        }
        while (startsAtOrBefore(unsent, stored)) {
            List<byte[]> commands = nextCommands(nowMillis - lifetimeMillis);
            if (!exchange.test(commands)) {
                return;
            }
            commands.forEach(sent -> unsent.remove());
        }
    }

    /** The requests of a list have come in one message, so they are stored together. */
    private List<byte[]> nextCommands(long oldestMillis) {
        PendingRequest first = unsent.getFirst();
        return first.isListed()
                ? unsent.stream()
                        .takeWhile(first::isListedWith)
                        .map(request -> request.commandUnlessBefore(oldestMillis))
                        .toList()
                : List.of(first.commandUnlessBefore(oldestMillis));
    }

    /** See {@link #streamOf}. */
    public int stream() {
        return stream;
    }

    long nextCorrelationId() {
        return CommandStreams.correlationId(stream, last + 1);
    }

    void add(PendingRequest request) {
        last = request.number();
        pending.add(request);
        unsent.add(request);
        unsaved.add(request);
        if (usedIds.add(request.clientId()) && usedIds.size() > MAX_USED_IDS) {
            usedIds.removeFirst();
        }
    }

    /** Whether one of the latest requests had a ClOrdID. */
    boolean hasUsed(String clientId) {
        return usedIds.contains(clientId);
    }

    /** The request with a ClOrdID. */
    @Nullable
    PendingRequest find(String clientId) {
        for (PendingRequest request : pending) {
            if (request.clientId().equals(clientId)) {
                return request;
            }
        }
        return null;
    }

    /** The new order that has a ClOrdID, or that a request with this ClOrdID would change. */
    @Nullable
    PendingRequest findNewOrder(String clientId) {
        PendingRequest named = find(clientId);
        PendingRequest first = named == null ? null : find(named.order().firstClientId());
        return first != null && first.kind() == PendingRequest.Kind.NEW ? first : null;
    }

    /** Removes the request that an output answers, and those before it. Null if there is none. */
    @Nullable
    PendingRequest answer(long correlationId, Consumer<PendingRequest> skipped) {
        PendingRequest answered = null;
        if (CommandStreams.streamOf(correlationId) == stream) {
            int number = CommandStreams.numberOf(correlationId);
            while (startsAtOrBefore(unsent, number)) {
                unsent.remove();
            }
            while (startsAtOrBefore(pending, number)) {
                if (answered != null) {
                    skipped.accept(answered);
                }
                answered = pending.remove();
            }
        }
        return answered;
    }

    /**
     * Replaces all requests with void ones, and returns the originals. Adds one more void request, whose answer removes
     * all of them.
     */
    List<PendingRequest> voidAll() {
        List<PendingRequest> all = List.copyOf(pending);
        pending.clear();
        unsent.clear();
        all.forEach(request -> add(PendingRequest.voided(request.correlationId())));
        add(PendingRequest.voided(nextCorrelationId()));
        return all;
    }

    /** Removes and returns the requests of an earlier stream, so that the next one is the first of this stream. */
    List<PendingRequest> restart() {
        List<PendingRequest> all = List.copyOf(pending);
        pending.clear();
        unsent.clear();
        unsaved.clear();
        last = 0;
        saved = 0;
        stored = 0;
        return all;
    }

    void transfer(EntryBytes snapshot) {
        last = snapshot.integer("last request", last);
        snapshot.values("used ClOrdIDs", usedIds, String.class, usedIds::add);
        transfer(snapshot, pending);
    }

    private void transfer(EntryBytes snapshot, Collection<PendingRequest> requests) {
        snapshot.rest("request", requests, PendingRequest.class, this::add);
        unsaved.clear();
        saved = last;
        if (snapshot.isLoading()) {
            stored = last;
        }
    }

    private static boolean startsAtOrBefore(ArrayDeque<PendingRequest> requests, int number) {
        // A difference, because the numbers wrap around.
        return !requests.isEmpty() && number - requests.getFirst().number() >= 0;
    }
}
