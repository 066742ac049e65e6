package dev.bourse.exchange.message;

import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.MessageTable;
import java.util.regex.Pattern;
import org.agrona.DirectBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;

/**
 * Converts messages of the schema into one line of text each: the name of the message, then {@code field=value} for
 * each field. It allocates, so it is for tools and tests. Not thread-safe.
 */
public final class MessageText {
    /** Matches the empty rule fields at the end of most rejections. Version 2 has the null value there. */
    private static final Pattern NO_RULE = Pattern.compile(" rule=(0|255) field= .*");

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    /**
     * Returns the text of the message at an offset. If the schema has no such message, the text contains the ids in its
     * header.
     */
    public String text(DirectBuffer buffer, int offset) {
        MessageDecoderFlyweight decoder =
                MessageTable.newDecoder(header.wrap(buffer, offset).templateId());
        if (decoder == null) {
            return "Unknown templateId=" + header.templateId() + " schemaId=" + header.schemaId();
        }
        decoder.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), header.version());
        String sbe = decoder.toString();
        int name = sbe.indexOf(']');
        int fields = sbe.indexOf("):") + 2;
        String text = sbe.substring(1, name) + ' ' + sbe.substring(fields).replace('|', ' ');
        return NO_RULE.matcher(text.replace("\0", "")).replaceFirst("");
    }
}
