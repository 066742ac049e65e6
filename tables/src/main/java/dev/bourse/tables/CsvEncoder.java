package dev.bourse.tables;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;

/** Writes batches of values as CSV by RFC 4180, and notes the decimals of each column. For one thread at a time. */
final class CsvEncoder implements AutoCloseable {
    static final byte TEXT = 0;
    static final byte NUMBER = 1;
    static final byte PAIR = 2;
    static final byte END_OF_ROW = 3;

    private static final int LONGEST_NUMBER = 48;
    private static final long[] POWERS =
            LongStream.iterate(1, power -> power * 10).limit(19).toArray();

    private final OutputStream out;
    private final int[] mostDecimals;
    private byte[] buffer = new byte[1 << 16];
    private int at;
    private int column;
    private boolean afterPair;

    /** Values that wait to be written. */
    static final class Batch {
        private static final int CAPACITY = 1 << 13;

        private final byte[] kinds = new byte[CAPACITY];
        private final String[] texts = new String[CAPACITY];
        private final long[] numbers = new long[CAPACITY];
        private final byte[] decimals = new byte[CAPACITY];
        private int size;

        boolean isFull() {
            return size == CAPACITY;
        }

        void add(byte kind, String text, long units, int scale) {
            kinds[size] = kind;
            texts[size] = text;
            numbers[size] = units;
            decimals[size++] = (byte) scale;
        }
    }

    CsvEncoder(OutputStream out, int columns) {
        this.out = out;
        this.mostDecimals = new int[columns];
    }

    /** Writes a batch, and empties it. */
    void drain(Batch batch) throws IOException {
        for (int index = 0; index < batch.size; index++) {
            encode(batch.kinds[index], batch.texts[index], batch.numbers[index], batch.decimals[index]);
        }
        out.write(buffer, 0, at);
        at = 0;
        batch.size = 0;
    }

    /** The most decimals of each column so far. */
    List<Integer> decimals() {
        return Arrays.stream(mostDecimals).boxed().toList();
    }

    private void encode(byte kind, String text, long units, int decimals) {
        int end = at + 3 * text.length() + LONGEST_NUMBER;
        if (end > buffer.length) {
            buffer = Arrays.copyOf(buffer, 2 * end);
        }
        switch (kind) {
            case TEXT -> {
                nextColumn(decimals);
                text(text);
            }
            case NUMBER -> {
                nextColumn(decimals);
                number(units, decimals);
            }
            case PAIR -> {
                if (afterPair) {
                    buffer[at++] = ';';
                }
                text(text);
                buffer[at++] = '=';
                number(units, decimals);
            }
            default -> {
                buffer[at++] = '\n';
                column = 0;
            }
        }
        afterPair = kind == PAIR;
    }

    private void nextColumn(int decimals) {
        mostDecimals[column] = Math.max(mostDecimals[column], decimals);
        if (column++ > 0) {
            buffer[at++] = ',';
        }
    }

    private void text(String text) {
        for (int index = 0; index < text.length(); index++) {
            char character = text.charAt(index);
            if (character < ' ' || character > '~' || character == ',' || character == '"') {
                byte[] quoted = ('"' + text.replace("\"", "\"\"") + '"').getBytes(StandardCharsets.UTF_8);
                System.arraycopy(quoted, 0, buffer, at, quoted.length);
                at += quoted.length;
                return;
            }
            buffer[at + index] = (byte) character;
        }
        at += text.length();
    }

    private void number(long units, int decimals) {
        if (units == TableWriter.ABSENT) {
            return;
        }
        if (units < 0) {
            buffer[at++] = '-';
        }
        long rest = Math.abs(units);
        int whole = Math.max(1, length(rest) - decimals);
        if (decimals > 0) {
            buffer[at + whole] = '.';
            rest = digits(rest, at + whole + 1, decimals);
        }
        digits(rest, at, whole);
        at += whole + (decimals > 0 ? decimals + 1 : 0);
    }

    /** Writes the last digits of a number, two at a time. Returns the number without them. */
    private long digits(long number, int from, int count) {
        long rest = number;
        for (int end = from + count; end > from + 1; end -= 2) {
            long hundredth = rest / 100;
            int pair = (int) (rest - hundredth * 100);
            buffer[end - 2] = (byte) ('0' + pair / 10);
            buffer[end - 1] = (byte) ('0' + pair % 10);
            rest = hundredth;
        }
        if (count % 2 == 0) {
            return rest;
        }
        buffer[from] = (byte) ('0' + rest % 10);
        return rest / 10;
    }

    /** The number of digits. A bit is 1233/4096 of a digit. */
    private static int length(long number) {
        int least = ((Long.SIZE - Long.numberOfLeadingZeros(number)) * 1233) >>> 12;
        return number >= POWERS[least] ? least + 1 : least;
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
