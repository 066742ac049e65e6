package dev.bourse.exchange.schema;

import dev.bourse.exchange.protocol.MessageTable;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/**
 * The messages of {@code core.xml}, and the length that each had in each version. A message grows only at its end, by
 * fields with a {@code sinceVersion}, and 0 in such a field means that it is absent. So an old message is a new one
 * without its trailing zeros. Immutable.
 */
public final class CoreSchema {
    /** The length of a message that a version does not have. */
    public static final int ABSENT = -1;

    /** The schema of this build. */
    public static final CoreSchema CORE = new CoreSchema(MessageTable.rows(Message::new));

    private final List<Message> messages;

    /**
     * A kind of message.
     *
     * @param command false for an output
     * @param lengths the length of its block in bytes, by each version that changed it
     */
    public record Message(String name, int templateId, boolean command, TreeMap<Integer, Integer> lengths) {
        /** Returns the length of the block in a version, or {@link #ABSENT}. */
        public int length(int version) {
            Integer changed = lengths.floorKey(version);
            return changed == null ? ABSENT : lengths.getOrDefault(changed, ABSENT);
        }
    }

    /** Creates a schema of these messages. */
    public CoreSchema(List<Message> messages) {
        this.messages = List.copyOf(messages);
    }

    /** Returns all messages in the order of the file. */
    public List<Message> messages() {
        return messages;
    }

    /** Returns the block lengths of the commands or of the outputs of a version, by their template id. */
    public int[] lengths(boolean commands, int version) {
        int[] lengths =
                new int[messages.stream().mapToInt(Message::templateId).max().orElse(0) + 1];
        Arrays.fill(lengths, ABSENT);
        for (Message message : messages) {
            if (message.command() == commands) {
                lengths[message.templateId()] = message.length(version);
            }
        }
        return lengths;
    }

    /** Returns the first version whose message has the field at an offset of its block. */
    public int since(int templateId, int offset) {
        return messages.stream()
                .filter(message -> message.templateId() == templateId)
                .flatMap(message -> message.lengths().entrySet().stream())
                .filter(length -> length.getValue() > offset)
                .findFirst()
                .orElseThrow()
                .getKey();
    }
}
