package dev.bourse.alpaca.protocol;

import dev.bourse.platform.http.ExactJson;
import dev.bourse.platform.http.socket.FrameCodec;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.msgpack.core.MessageBufferPacker;
import org.msgpack.core.MessagePack;
import org.msgpack.core.MessagePackException;
import org.msgpack.core.MessagePacker;
import org.msgpack.core.MessageUnpacker;

/** The market streams in MessagePack, where a time has a type of its own and a price is always a float. */
final class MessagePackFrames implements FrameCodec {
    static final FrameCodec INSTANCE = new MessagePackFrames();

    private static final Set<String> TIMES = Set.of("t", "created_at", "updated_at");
    private static final Set<String> PRICES = Set.of("p", "op", "cp", "bp", "ap", "o", "h", "l", "c", "vw");
    private static final int MAX_DEPTH = 4;

    private MessagePackFrames() {}

    @Override
    public Optional<Buffer> encode(String json) {
        try (MessageBufferPacker packer = MessagePack.newDefaultBufferPacker()) {
            pack(packer, "", ExactJson.parse(Buffer.buffer(json)));
            return Optional.of(Buffer.buffer(packer.toByteArray()));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    @Override
    public Optional<String> decode(Buffer frame) {
        try (MessageUnpacker unpacker = MessagePack.newDefaultUnpacker(frame.getBytes())) {
            Object value = unpack(unpacker, frame.length(), 0);
            return unpacker.hasNext() ? Optional.empty() : Optional.of(Json.encode(value));
        } catch (IOException
                | MessagePackException
                | DateTimeException
                | ArithmeticException
                | NumberFormatException malformed) {
            return Optional.empty();
        }
    }

    private static void pack(MessagePacker packer, String name, @Nullable Object value) throws IOException {
        switch (value) {
            case Map<?, ?> fields -> {
                packer.packMapHeader(fields.size());
                for (Map.Entry<?, ?> field : fields.entrySet()) {
                    pack(
                            packer.packString(field.getKey().toString()),
                            field.getKey().toString(),
                            field.getValue());
                }
            }
            case List<?> items -> {
                packer.packArrayHeader(items.size());
                for (Object item : items) {
                    pack(packer, "", item);
                }
            }
            case String time when TIMES.contains(name) -> packer.packTimestamp(Instant.parse(time));
            case String text -> packer.packString(text);
            case BigDecimal number
            when PRICES.contains(name) || number.scale() > 0 || number.precision() > 18 ->
                packer.packDouble(number.doubleValue());
            case BigDecimal number -> packer.packLong(number.longValue());
            case Boolean flag -> packer.packBoolean(flag);
            case null, default -> packer.packNil();
        }
    }

    /** Allocates nothing for a size that the frame only claims. */
    private static @Nullable Object unpack(MessageUnpacker unpacker, int frameBytes, int depth) throws IOException {
        if (depth > MAX_DEPTH) {
            throw new MessagePackException("nested too deeply");
        }
        return switch (unpacker.getNextFormat().getValueType()) {
            case MAP -> {
                Map<String, @Nullable Object> fields = new LinkedHashMap<>();
                for (int left = unpacker.unpackMapHeader(); left > 0; left--) {
                    fields.put(text(unpacker, frameBytes), unpack(unpacker, frameBytes, depth + 1));
                }
                yield fields;
            }
            case ARRAY -> {
                List<@Nullable Object> items = new ArrayList<>();
                for (int left = unpacker.unpackArrayHeader(); left > 0; left--) {
                    items.add(unpack(unpacker, frameBytes, depth + 1));
                }
                yield items;
            }
            case STRING, BINARY -> text(unpacker, frameBytes);
            case INTEGER -> unpacker.unpackBigInteger();
            case FLOAT -> BigDecimal.valueOf(unpacker.unpackDouble());
            case BOOLEAN -> unpacker.unpackBoolean();
            case EXTENSION -> unpacker.unpackTimestamp().toString();
            case NIL -> {
                unpacker.unpackNil();
                yield null;
            }
        };
    }

    private static String text(MessageUnpacker unpacker, int frameBytes) throws IOException {
        int length = unpacker.unpackRawStringHeader();
        if (length > frameBytes) {
            throw new MessagePackException("a string is longer than its frame");
        }
        return new String(unpacker.readPayload(length), StandardCharsets.UTF_8);
    }
}
