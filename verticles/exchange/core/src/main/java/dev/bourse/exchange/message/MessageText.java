package dev.bourse.exchange.message;

import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.schema.CoreSchema;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import org.agrona.DirectBuffer;

/**
 * Converts messages of the schema into one line of text each: the name of the message, then {@code field=value} for
 * each field. It allocates, so it is for tools and tests. Not thread-safe.
 */
public final class MessageText {
    private static final Map<Integer, Method> WRAPS = wraps();

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Map<Method, Object> decoders = new HashMap<>();

    /**
     * Returns the text of the message at an offset. If the schema has no such message, the text contains the ids in its
     * header.
     */
    public String text(DirectBuffer buffer, int offset) {
        Method wrap = WRAPS.get(header.wrap(buffer, offset).templateId());
        if (wrap == null) {
            return "Unknown templateId=" + header.templateId() + " schemaId=" + header.schemaId();
        }
        String sbe = decode(wrap, buffer, offset).toString();
        int name = sbe.indexOf(']');
        int fields = sbe.indexOf("):") + 2;
        return (sbe.substring(1, name) + ' ' + sbe.substring(fields).replace('|', ' ')).replace("\0", "");
    }

    private Object decode(Method wrap, DirectBuffer buffer, int offset) {
        try {
            Object decoder = decoders.get(wrap);
            if (decoder == null) {
                decoder = wrap.getDeclaringClass().getConstructor().newInstance();
                decoders.put(wrap, decoder);
            }
            wrap.invoke(decoder, buffer, offset, header);
            return decoder;
        } catch (ReflectiveOperationException failed) {
            throw new IllegalStateException("cannot call " + wrap, failed);
        }
    }

    /** For each template id, the method that points its generated decoder at a message. */
    private static Map<Integer, Method> wraps() {
        Map<Integer, Method> wraps = new HashMap<>();
        for (CoreSchema.Message message : CoreSchema.CORE.messages()) {
            try {
                wraps.put(
                        message.templateId(),
                        message.decoder()
                                .getMethod(
                                        "wrapAndApplyHeader",
                                        DirectBuffer.class,
                                        int.class,
                                        MessageHeaderDecoder.class));
            } catch (ReflectiveOperationException missing) {
                throw new IllegalStateException("no decoder was generated for " + message.name(), missing);
            }
        }
        return wraps;
    }
}
