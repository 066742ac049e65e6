package dev.bourse.exchange.journal;

import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.message.OutputConsumer;
import dev.bourse.exchange.session.Messages;
import java.util.zip.CRC32C;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/** The outputs of one command, which wait until their checksum is written or compared. Not thread-safe. */
final class CommandResult implements OutputConsumer {
    private final ExpandableArrayBuffer outputs = new ExpandableArrayBuffer(1 << 12);
    private final CRC32C checksum = new CRC32C();
    private int end;

    /** Applies a command, and returns the CRC-32C of its outputs. */
    int apply(ExchangeCore core, DirectBuffer command, int offset, int length, long timestampMicros) {
        end = 0;
        core.apply(command, offset, length, timestampMicros, this);
        checksum.reset();
        checksum.update(outputs.byteArray(), 0, end);
        return (int) checksum.getValue();
    }

    /** Passes the outputs of the last command on. */
    void passTo(OutputConsumer consumer) {
        for (int at = 0; at < end; ) {
            int length = Messages.lengthAt(outputs, at, end);
            consumer.onOutput(outputs, at, length);
            at += length;
        }
    }

    @Override
    public void onOutput(DirectBuffer buffer, int offset, int length) {
        outputs.putBytes(end, buffer, offset, length);
        end += length;
    }
}
