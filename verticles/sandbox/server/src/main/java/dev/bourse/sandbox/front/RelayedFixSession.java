package dev.bourse.sandbox.front;

import dev.bourse.fix.message.FixFrames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import quickfix.MessageUtils;
import quickfix.field.BeginSeqNo;
import quickfix.field.ClOrdID;
import quickfix.field.EndSeqNo;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.NewSeqNo;
import quickfix.field.NextExpectedMsgSeqNum;
import quickfix.field.OrdStatus;
import quickfix.field.OrderID;
import quickfix.field.RefSeqNum;

/**
 * What the front remembers of a FIX session, across its connections, so that both sides see valid sequence numbers
 * whatever faults add, swap or withhold. Without faults it changes nothing.
 *
 * <p>Each message from the venue adds a free sequence number, and each message to the client takes the lowest free one.
 * If none is free, a number is inserted, and all later numbers are higher for the client than for the venue. If the
 * client receives a different message under a number than the venue sent, that message is kept for resends.
 */
final class RelayedFixSession {
    private static final int MAX_KEPT = 10_000;

    /** For a sequence number of the venue, how many numbers were inserted in total before the venue's next one. */
    private final NavigableMap<Integer, Integer> inserted = new TreeMap<>();

    /** The venue's messages whose sequence numbers are still free, keyed by the number that the client would see. */
    private final NavigableMap<Integer, RelayedFixMessage> free = new TreeMap<>();

    private final NavigableMap<Integer, RelayedFixMessage> substitutes = new TreeMap<>();
    private final NavigableSet<Integer> withheld = new TreeSet<>();
    private final SequencedMap<String, KnownOrder> orders = new LinkedHashMap<>();
    private int lastOfVenue;
    private int logons;

    /** An order as its last report had it. */
    record KnownOrder(String id, String status) {}

    /**
     * Starts a connection, and returns its number. Messages that the previous connection has not sent are left to a
     * resend.
     */
    int logOn(boolean resetsNumbers) {
        free.clear();
        if (resetsNumbers) {
            inserted.clear();
            substitutes.clear();
            withheld.clear();
        }
        return ++logons;
    }

    boolean isLatest(int connection) {
        return connection == logons;
    }

    /** Notes a new message of the venue. */
    void arrived(RelayedFixMessage message) {
        lastOfVenue = message.sequence();
        free.put(forClient(lastOfVenue), message);
        if (message.type().equals(MsgType.EXECUTION_REPORT)
                && message.get(OrderID.FIELD).matches("\\d+")) {
            orders.putLast(
                    message.get(ClOrdID.FIELD),
                    new KnownOrder(message.get(OrderID.FIELD), message.get(OrdStatus.FIELD)));
            bound(orders.sequencedKeySet());
        }
    }

    Optional<KnownOrder> order(String clientOrderId) {
        return Optional.ofNullable(orders.get(clientOrderId));
    }

    /** Gives the next message to the client its number. */
    RelayedFixMessage number(RelayedFixMessage message) {
        Map.Entry<Integer, RelayedFixMessage> slot = free.pollFirstEntry();
        int number = slot == null ? forClient(lastOfVenue + 1) : slot.getKey();
        if (slot == null) {
            inserted.put(lastOfVenue, number - lastOfVenue);
            bound(inserted.sequencedKeySet());
        }
        RelayedFixMessage numbered = message.with(MsgSeqNum.FIELD, number);
        if (slot == null || !slot.getValue().equals(message)) {
            substitutes.put(number, numbered);
            bound(substitutes.sequencedKeySet());
        }
        return numbered;
    }

    /** What the client gets for a message or a gap fill that the venue resends. */
    List<String> resend(RelayedFixMessage message, FixFrames frames, long nowMillis) {
        boolean fillsGap = message.type().equals(MsgType.SEQUENCE_RESET);
        int first = forClient(message.sequence());
        int end = forClient(fillsGap ? message.number(NewSeqNo.FIELD) : message.sequence() + 1);
        // The free numbers are still to be sent for the first time.
        end = free.isEmpty() ? end : Math.min(end, free.firstKey());
        List<String> messages = new ArrayList<>();
        int number = first;
        while (number < end) {
            RelayedFixMessage substitute = substitutes.get(number);
            int next = number + 1;
            if (substitute != null && !MessageUtils.isAdminMessage(substitute.type())) {
                messages.add(frames.duplicate(substitute.text(), nowMillis));
            } else if (substitute == null && !fillsGap && number == first) {
                messages.add(message.with(MsgSeqNum.FIELD, number).text());
            } else {
                next = Math.min(end, Objects.requireNonNullElse(substitutes.higherKey(number), end));
                messages.add(frames.gapFill(number, next, nowMillis));
            }
            number = next;
        }
        return messages;
    }

    /** A message of the client, with the venue's numbers wherever it names messages of the venue. */
    RelayedFixMessage forVenue(RelayedFixMessage message) {
        RelayedFixMessage translated = message;
        if (!inserted.isEmpty()) {
            for (int tag : List.of(BeginSeqNo.FIELD, EndSeqNo.FIELD, RefSeqNum.FIELD, NextExpectedMsgSeqNum.FIELD)) {
                if (message.number(tag) != 0) {
                    translated = translated.with(tag, forVenue(message.number(tag)));
                }
            }
        }
        return translated;
    }

    /** An inserted number counts as the one before it, with which it is resent. */
    private int forVenue(int number) {
        int before = 0;
        for (Map.Entry<Integer, Integer> insertion : inserted.entrySet()) {
            if (number <= insertion.getKey() + insertion.getValue()) {
                return Math.min(number - before, insertion.getKey());
            }
            before = insertion.getValue();
        }
        return number - before;
    }

    private int forClient(int number) {
        Map.Entry<Integer, Integer> before = inserted.lowerEntry(number);
        return before == null ? number : number + before.getValue();
    }

    /** Notes a request that must not reach the venue by a resend either. */
    void withhold(int numberOfClient) {
        withheld.add(numberOfClient);
        bound(withheld);
    }

    boolean isWithheld(int numberOfClient) {
        return withheld.contains(numberOfClient);
    }

    private static void bound(SequencedSet<?> kept) {
        if (kept.size() > MAX_KEPT) {
            kept.removeFirst();
        }
    }
}
