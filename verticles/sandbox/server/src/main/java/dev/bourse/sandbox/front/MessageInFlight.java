package dev.bourse.sandbox.front;

import dev.bourse.dialect.wire.ClientProtocol;
import dev.bourse.dialect.wire.StreamMessage;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultSchedule;
import dev.bourse.sandbox.fault.TranscriptEntry;
import dev.bourse.sandbox.fault.TranscriptEntry.Handling;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** One stream message on its way to the client, with the faults that are due for it. */
public final class MessageInFlight {
    private final FaultInjector venue;
    private final ClientStream stream;
    private final StreamMessage message;
    private final FaultSchedule.Due due;
    private Optional<Future<Void>> delay = Optional.empty();
    private boolean twice;
    private boolean lost;

    MessageInFlight(FaultInjector venue, ClientStream stream, StreamMessage message, FaultSchedule.Due due) {
        this.venue = venue;
        this.stream = stream;
        this.message = message;
        this.due = due;
    }

    void start() {
        unlessLost(fault -> InjectedFault.of(fault).onStream(fault, this));
        if (!lost && stream.losesAt(venue.nanos()) && message.subject() != StreamMessage.Subject.OTHER) {
            lose();
        }
        unlessLost(fault -> InjectedFault.of(fault).onMessage(fault, this));
        if (!lost) {
            pass();
        }
    }

    private void unlessLost(Consumer<Fault> hook) {
        for (Fault fault : due.faults()) {
            if (!lost) {
                hook.accept(fault);
            }
        }
    }

    public FaultInjector venue() {
        return venue;
    }

    public ClientStream stream() {
        return stream;
    }

    /** Takes a due fault out of the schedule, and records that it has fired. */
    public void fire(Fault fault) {
        due.take(fault);
        venue.record(new TranscriptEntry.Fired(venue.micros(), 0, fault));
    }

    /** Drops the message. */
    public void lose() {
        lost = true;
        venue.record(stream, message, Handling.WITHHELD);
        stream.inTurn(message.text(), () -> stream.lose(message.text()));
    }

    /** Delays the message. Later messages overtake it, unless the protocol numbers them. */
    public void delay(Duration duration) {
        delay = Optional.of(venue.after(duration));
    }

    /** Delivers the message twice. */
    public void duplicate() {
        twice = true;
    }

    private void pass() {
        Runnable delivery = () -> {
            venue.record(stream, message, stream.isOpen() ? Handling.DELIVERED : Handling.WITHHELD);
            stream.send(message.text());
            if (twice && stream.isOpen()) {
                venue.record(stream, message, Handling.REPEATED);
                stream.sendAgain(message.text());
            }
        };
        if (delay.isPresent() || stream.isHeld()) {
            venue.record(stream, message, Handling.DELAYED);
        }
        if (delay.isPresent() && stream.protocol().reports() == ClientProtocol.Reports.UNNUMBERED) {
            delay.get().onComplete(over -> stream.inTurn(message.text(), delivery));
        } else {
            delay.ifPresent(stream::holdUntil);
            stream.inTurn(message.text(), delivery);
        }
    }
}
