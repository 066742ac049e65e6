package dev.bourse.sandbox.fault;

import dev.bourse.dialect.wire.ClientProtocol;
import dev.bourse.dialect.wire.ClientRequest;
import dev.bourse.dialect.wire.StreamReport;
import dev.bourse.dialect.wire.VenueAnswer;
import dev.bourse.dialect.wire.VenueAnswer.Outcome;

/** Something that has passed between a client and the venue. The entries of one request have the same call number. */
public sealed interface TranscriptEntry {
    /** The time on the wall clock, in microseconds since 1970 UTC. */
    long micros();

    /** The client has sent a request. Calls are numbered from 1. */
    record Requested(long micros, long call, ClientProtocol protocol, ClientRequest request)
            implements TranscriptEntry {}

    /** The venue has answered. A request that a fault has kept from the venue has no such entry. */
    record Answered(long micros, long call, VenueAnswer answer) implements TranscriptEntry {}

    /** What the client has got for its request, which can also be a broken connection or nothing. */
    record Received(long micros, long call, Outcome outcome, String text) implements TranscriptEntry {}

    /** The venue has sent a report. One that is delayed has a second entry when its delay ends. */
    record Reported(long micros, ClientProtocol protocol, StreamReport report, Handling handling)
            implements TranscriptEntry {}

    /** The client has opened a WebSocket or a FIX connection. */
    record Connected(long micros, ClientProtocol protocol) implements TranscriptEntry {}

    /** Such a connection has ended. */
    record Disconnected(long micros, ClientProtocol protocol, boolean byClient) implements TranscriptEntry {}

    /** A fault has fired. The call is 0 if the start or a message of a stream has set it off. */
    record Fired(long micros, long call, Fault fault) implements TranscriptEntry {}

    /** The handling of a report. */
    enum Handling {
        DELIVERED,
        /** Delivered for the second time. */
        REPEATED,
        DELAYED,
        WITHHELD
    }
}
