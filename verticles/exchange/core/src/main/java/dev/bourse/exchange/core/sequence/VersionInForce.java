package dev.bourse.exchange.core.sequence;

import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.MessageHeaderEncoder;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.schema.CoreSchema;
import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.market.snapshot.Snapshot;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The {@link DataVersion} by which the exchange works. Until the log switches it, a newer build behaves as the older
 * one: it applies the same rules, rejects the same commands, and writes the same outputs and snapshots to the byte. A
 * changed rule therefore keeps its old form:
 *
 * <pre>{@code
 * long fee = numbering.version.since(4) ? newFee : oldFee;
 * }</pre>
 *
 * <p>A journal begins with the version in the header of its first command. Not thread-safe.
 */
public final class VersionInForce {
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;

    private final CoreSchema schema;
    private final int[] shortestCommands;
    private final MessageHeaderDecoder read = new MessageHeaderDecoder();
    private final MessageHeaderEncoder written = new MessageHeaderEncoder();
    private int version;
    private int[] commands = {};
    private int[] outputs = {};

    public VersionInForce(CoreSchema schema) {
        this.schema = schema;
        shortestCommands = schema.lengths(true, Integer.MAX_VALUE);
        for (CoreSchema.Message message : schema.messages()) {
            shortestCommands[message.templateId()] =
                    message.lengths().firstEntry().getValue();
        }
        set(DataVersion.OLDEST);
    }

    /** Returns whether the rules of a version, or of a later one, are in force. */
    public boolean since(int first) {
        return version >= first;
    }

    public int number() {
        return version;
    }

    /** Puts a version in force. The caller has checked that this build knows it. */
    public void set(int next) {
        version = next;
        commands = schema.lengths(true, next);
        outputs = schema.lengths(false, next);
    }

    /**
     * Returns why the version in force has no such command, or NULL_VAL. A newer sender's command is fine if it leaves
     * the newer fields 0.
     */
    public RejectReason check(DirectBuffer buffer, int offset, int length, MessageHeaderDecoder header) {
        if (header.schemaId() != MessageHeaderDecoder.SCHEMA_ID) {
            return RejectReason.UNKNOWN_VERSION;
        }
        int templateId = header.templateId();
        if (templateId >= commands.length || commands[templateId] == CoreSchema.ABSENT) {
            return RejectReason.UNKNOWN_TEMPLATE;
        }
        int blockLength = header.blockLength();
        if (blockLength < shortestCommands[templateId] || length < HEADER + blockLength) {
            return RejectReason.MALFORMED;
        }
        for (int at = commands[templateId]; at < blockLength; at++) {
            if (buffer.getByte(offset + HEADER + at) != 0) {
                return RejectReason.UNKNOWN_VERSION;
            }
        }
        return RejectReason.NULL_VAL;
    }

    /**
     * Truncates the output at the start of a buffer to the fields of the version in force. Returns its block length.
     */
    public int narrow(MutableDirectBuffer output, int blockLength) {
        if (version == MessageHeaderEncoder.SCHEMA_VERSION) {
            return blockLength;
        }
        int length = outputs[read.wrap(output, 0).templateId()];
        assert length != CoreSchema.ABSENT : "only a rule of its own version writes a new kind of output";
        written.wrap(output, 0).blockLength(length).version(version);
        return length;
    }

    /** Saves or loads the version, which is the first number of a snapshot. */
    public void transfer(Snapshot snapshot) {
        int stored = snapshot.version("the snapshot of the exchange", version);
        if (snapshot.isLoading()) {
            set(stored);
        }
    }
}
