package dev.bourse.files;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import org.apache.arrow.flatbuf.Date;
import org.apache.arrow.flatbuf.DateUnit;
import org.apache.arrow.flatbuf.Decimal;
import org.apache.arrow.flatbuf.DictionaryEncoding;
import org.apache.arrow.flatbuf.Field;
import org.apache.arrow.flatbuf.FloatingPoint;
import org.apache.arrow.flatbuf.Int;
import org.apache.arrow.flatbuf.Precision;
import org.apache.arrow.flatbuf.Time;
import org.apache.arrow.flatbuf.Timestamp;
import org.apache.arrow.flatbuf.Type;
import org.apache.arrow.flatbuf.Union;
import org.apache.arrow.flatbuf.UnionMode;

/** The values of one column of a batch of Arrow, as the texts that a CSV file would have. A null is empty. */
@FunctionalInterface
interface ArrowCells {
    int MAX_TEXT_BYTES = 1 << 16;

    /** The value of the next row. */
    String next() throws IOException;

    /** Whether a column has one value of a known type in each row. Lists, structs and bytes do not. */
    static boolean isReadable(Field field) {
        return switch (field.typeType()) {
            case Type.Int, Type.Decimal, Type.Bool, Type.Date, Type.Time, Type.Timestamp -> true;
            case Type.Utf8, Type.LargeUtf8, Type.Utf8View -> true;
            case Type.FloatingPoint -> ((FloatingPoint) field.type(new FloatingPoint())).precision() != Precision.HALF;
            default -> false;
        };
    }

    /** Takes the buffers of a readable column, whose values may be places in one of the dictionaries. */
    static ArrowCells of(Field field, ArrowBatch batch, Map<Long, List<String>> dictionaries) throws IOException {
        DictionaryEncoding coded = field.dictionary();
        if (coded == null) {
            return ofValues(field, batch);
        }
        Validity valid = new Validity(batch);
        LittleEndianInput places = batch.nextBuffer();
        int bytes = coded.indexType() == null
                ? Integer.BYTES
                : bytesOf(coded.indexType().bitWidth(), Long.BYTES);
        List<String> values = dictionaries.getOrDefault(coded.id(), List.of());
        return () -> {
            long place = places.unsigned(bytes);
            return valid.next() ? values.get(Math.toIntExact(place)) : "";
        };
    }

    /** Takes the buffers of a readable column without a dictionary, or of the dictionary itself. */
    static ArrowCells ofValues(Field field, ArrowBatch batch) throws IOException {
        Validity valid = new Validity(batch);
        LittleEndianInput data = batch.nextBuffer();
        return switch (field.typeType()) {
            case Type.Utf8 -> valid.of(texts(data, Integer.BYTES, batch.nextBuffer()));
            case Type.LargeUtf8 -> valid.of(texts(data, Long.BYTES, batch.nextBuffer()));
            case Type.Utf8View -> views(valid, data, batch);
            case Type.Bool -> {
                Bits bits = new Bits(data);
                yield valid.of(() -> String.valueOf(bits.next()));
            }
            case Type.Decimal -> valid.of(decimals(data, (Decimal) field.type(new Decimal())));
            default -> {
                Fixed type = Fixed.of(field);
                yield () -> {
                    // The bits of a null can be anything.
                    long bits = data.signed(type.bytes);
                    return valid.next() ? type.text.apply(bits) : "";
                };
            }
        };
    }

    /** Passes over the buffers of a column and of those inside it. */
    static void skip(Field field, ArrowBatch batch, int depth) throws IOException {
        batch.nextNode();
        if (field.dictionary() != null) {
            batch.skipBuffers(2);
            return;
        }
        if (depth > Long.SIZE || field.typeType() > Type.LargeListView) {
            throw new IOException("the column " + field.name() + " has an unknown type");
        }
        batch.skipBuffers(
                switch (field.typeType()) {
                    case Type.Null, Type.RunEndEncoded -> 0;
                    case Type.Struct_, Type.FixedSizeList -> 1;
                    case Type.Union -> ((Union) field.type(new Union())).mode() == UnionMode.Dense ? 2 : 1;
                    case Type.Binary, Type.Utf8, Type.LargeBinary, Type.LargeUtf8 -> 3;
                    case Type.ListView, Type.LargeListView -> 3;
                    case Type.BinaryView, Type.Utf8View -> 2 + batch.nextViewBuffers();
                    default -> 2;
                });
        for (int child = 0; child < field.childrenLength(); child++) {
            skip(field.children(child), batch, depth + 1);
        }
    }

    private static ArrowCells texts(LittleEndianInput ends, int endBytes, LittleEndianInput text) throws IOException {
        long[] start = {ends.remaining() == 0 ? 0 : ends.signed(endBytes)};
        text.skip(start[0]);
        return () -> {
            long length = ends.signed(endBytes) - start[0];
            start[0] += length;
            return new String(text.bytes(textBytes(length)), StandardCharsets.UTF_8);
        };
    }

    /**
     * A view holds the length of its text, followed by the text if it has up to 12 bytes, or else by a prefix and its
     * location.
     */
    private static ArrowCells views(Validity valid, LittleEndianInput views, ArrowBatch batch) throws IOException {
        List<byte[]> texts = new ArrayList<>();
        for (int left = batch.nextViewBuffers(); left > 0; left--) {
            texts.add(batch.nextBytes());
        }
        return () -> {
            byte[] bytes = views.bytes(16);
            ByteBuffer view = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
            int length = valid.next() ? textBytes(view.getInt(0)) : 0;
            return length <= 12
                    ? new String(bytes, 4, length, StandardCharsets.UTF_8)
                    : new String(texts.get(view.getInt(8)), view.getInt(12), length, StandardCharsets.UTF_8);
        };
    }

    private static int textBytes(long length) throws IOException {
        if (length < 0 || length > MAX_TEXT_BYTES) {
            throw new IOException("a text must have at most " + MAX_TEXT_BYTES + " bytes, but has " + length);
        }
        return (int) length;
    }

    private static ArrowCells decimals(LittleEndianInput data, Decimal type) throws IOException {
        byte[] bytes = new byte[bytesOf(type.bitWidth(), 32)];
        int scale = type.scale();
        return () -> {
            for (int at = bytes.length - 1; at >= 0; at--) {
                bytes[at] = (byte) data.unsigned(1);
            }
            return new BigDecimal(new BigInteger(bytes), scale).toString();
        };
    }

    private static int bytesOf(int bits, int maxBytes) throws IOException {
        if (bits < Byte.SIZE || bits > maxBytes * Byte.SIZE || Integer.bitCount(bits) != 1) {
            throw new IOException("a column has values of " + bits + " bits");
        }
        return bits / Byte.SIZE;
    }

    /** A type whose values fit a long. */
    record Fixed(int bytes, LongFunction<String> text) {
        private static final long SECOND = 1_000_000_000;

        static Fixed of(Field field) throws IOException {
            return switch (field.typeType()) {
                case Type.Int -> whole((Int) field.type(new Int()));
                case Type.Date ->
                    ((Date) field.type(new Date())).unit() == DateUnit.DAY
                            ? new Fixed(4, days -> LocalDate.ofEpochDay(days).toString())
                            : new Fixed(
                                    8,
                                    millis -> LocalDate.ofEpochDay(Math.floorDiv(millis, 86_400_000))
                                            .toString());
                case Type.Time -> time((Time) field.type(new Time()));
                case Type.Timestamp -> timestamp((Timestamp) field.type(new Timestamp()));
                default ->
                    ((FloatingPoint) field.type(new FloatingPoint())).precision() == Precision.SINGLE
                            ? new Fixed(4, bits -> Float.toString(Float.intBitsToFloat((int) bits)))
                            : new Fixed(8, bits -> Double.toString(Double.longBitsToDouble(bits)));
            };
        }

        private static Fixed whole(Int type) throws IOException {
            long mask = -1L >>> (Long.SIZE - type.bitWidth());
            return new Fixed(
                    bytesOf(type.bitWidth(), Long.BYTES),
                    type.isSigned() ? Long::toString : bits -> Long.toUnsignedString(bits & mask));
        }

        private static Fixed time(Time type) throws IOException {
            long nanos = SECOND / perSecond(type.unit());
            return new Fixed(
                    bytesOf(type.bitWidth(), Long.BYTES),
                    count -> DateTimeFormatter.ISO_LOCAL_TIME.format(LocalTime.ofNanoOfDay(count * nanos)));
        }

        /** A time keeps the offset of its zone, which shows the date of a daily bar. */
        private static Fixed timestamp(Timestamp type) {
            long perSecond = perSecond(type.unit());
            boolean local = type.timezone() == null || type.timezone().isEmpty();
            ZoneId zone = local ? ZoneOffset.UTC : ZoneId.of(type.timezone());
            return new Fixed(Long.BYTES, count -> {
                Instant time = Instant.ofEpochSecond(count / perSecond, count % perSecond * (SECOND / perSecond));
                ZoneOffset offset = zone.getRules().getOffset(time);
                return LocalDateTime.ofInstant(time, offset) + (local ? "" : offset.getId());
            });
        }

        private static long perSecond(short unit) {
            return List.of(1L, 1_000L, 1_000_000L, SECOND).get(unit);
        }
    }

    /** One bit for each row, from the lowest of a byte on. */
    final class Bits {
        private final LittleEndianInput bytes;
        private long rest = 1;

        Bits(LittleEndianInput bytes) {
            this.bytes = bytes;
        }

        boolean next() throws IOException {
            long bits = rest == 1 ? bytes.unsigned(1) | 1 << Byte.SIZE : rest;
            rest = bits >> 1;
            return (bits & 1) != 0;
        }
    }

    /** Which rows of a column are not null. */
    final class Validity {
        private final boolean all;
        private final Bits bits;

        Validity(ArrowBatch batch) throws IOException {
            this.all = batch.nextNode().nullCount() == 0;
            this.bits = new Bits(batch.nextBuffer());
        }

        boolean next() throws IOException {
            return all || bits.next();
        }

        ArrowCells of(ArrowCells values) {
            return () -> {
                String value = values.next();
                return next() ? value : "";
            };
        }
    }
}
