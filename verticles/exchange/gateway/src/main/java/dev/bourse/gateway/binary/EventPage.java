package dev.bourse.gateway.binary;

import dev.bourse.gateway.entry.QueryModel;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.EventCursor;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.market.snapshot.ByteSnapshot;
import java.util.ArrayList;
import java.util.List;

/**
 * Earlier events of a member, which the query model has encoded as binary messages for order entry.
 *
 * @param forgotten the sequence of the latest deleted event
 * @param through the page has all events up to this sequence
 */
public record EventPage(long forgotten, long through, List<Encoded> events) {
    private static final String WHAT = "a page of events";
    private static final int MAX_EVENTS = 2_048;

    /** The messages for one output. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    public record Encoded(int account, byte[] messages) {}

    /** Reads a page from the full model. */
    public static EventPage read(ReadModel model, QueryModel.Events query) {
        long upTo = Math.min(query.upTo(), model.applied());
        Account member = model.account(query.member()).orElse(null);
        if (member == null) {
            return new EventPage(0, upTo, List.of());
        }
        BinaryWriter writer = new BinaryWriter(() -> {});
        EventCursor cursor = new EventCursor(member, query.after(), query.balances());
        List<Encoded> events = new ArrayList<>();
        while (cursor.hasNext() && cursor.sequence() <= upTo && events.size() < MAX_EVENTS) {
            cursor.visit(writer);
            events.add(new Encoded(cursor.account(), writer.take()));
            cursor.skip();
        }
        return new EventPage(
                member.forgotten(query.balances()),
                cursor.hasNext() ? Math.min(upTo, cursor.sequence() - 1) : upTo,
                events);
    }

    static EventPage of(byte[] bytes) {
        return ByteSnapshot.load(WHAT, EventPage.class, bytes);
    }

    /** The form in which the page goes to order entry. */
    public byte[] toBytes() {
        return ByteSnapshot.save(WHAT, this);
    }
}
