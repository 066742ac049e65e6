package dev.bourse.tables;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** Writes batches of values as CSV by RFC 4180, and notes the decimals of each column. For one thread at a time. */
final class CsvEncoder implements AutoCloseable {
    static final byte TEXT = 0;
    static final byte NUMBER = 1;
    static final byte PAIR = 2;
    static final byte END_OF_ROW = 3;

    private static final int LONGEST_NUMBER = 48;

    private final OutputStream out;
    private final int[] mostDecimals;
    private final byte[] digits = new byte[LONGEST_NUMBER];
    private byte[] buffer = new byte[1 << 16];
    private int at;
    private int column;
    private boolean afterPair;

    /** Values that wait to be written. */
    static final class Batch {
        private static final int CAPACITY = 1 << 15;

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

    /** Writes a batch, and returns it empty. */
    Batch drain(Batch batch) {
        for (int index = 0; index < batch.size; index++) {
            encode(batch.kinds[index], batch.texts[index], batch.numbers[index], batch.decimals[index]);
        }
        try {
            out.write(buffer, 0, at);
        } catch (IOException full) {
            throw new UncheckedIOException(full);
        }
        at = 0;
        batch.size = 0;
        return batch;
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
        int first = digits.length;
        long rest = Math.abs(units);
        for (int count = 1; rest != 0 || count <= decimals + 1; count++) {
            long tenth = rest / 10;
            digits[--first] = (byte) ('0' + (rest - tenth * 10));
            rest = tenth;
            if (count == decimals) {
                digits[--first] = '.';
            }
        }
        if (units < 0) {
            digits[--first] = '-';
        }
        System.arraycopy(digits, first, buffer, at, digits.length - first);
        at += digits.length - first;
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
