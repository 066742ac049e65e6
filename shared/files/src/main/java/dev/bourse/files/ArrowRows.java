package dev.bourse.files;

import dev.bourse.files.layout.Row;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.OutOfMemoryException;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.compression.CompressionCodec;
import org.apache.arrow.vector.ipc.ArrowFileReader;

/** The rows of a Feather file, which is the IPC file of Arrow. DuckDB would have to download an extension for it. */
final class ArrowRows implements RowSource {
    static final String MAGIC = "ARROW1";

    /** A batch is in memory as a whole, outside the heap. */
    private static final long MAX_MEMORY_BYTES = 2L << 30;

    private static final int MAX_ROW_BYTES = 4 << 20;

    private final SourceFile file;
    private final List<String> names = new ArrayList<>();
    private final List<String> leftOut = new ArrayList<>();
    private long number;
    private long unpacked;

    /** Works with the open file. */
    @FunctionalInterface
    private interface Task {
        void run(ArrowFileReader reader) throws IOException;
    }

    ArrowRows(SourceFile file) throws IOException {
        this.file = file;
        read(reader -> {
            for (FieldVector column : reader.getVectorSchemaRoot().getFieldVectors()) {
                boolean readable = ArrowCells.of(column, reader).isPresent();
                (readable ? names : leftOut).add(Objects.requireNonNullElse(column.getName(), ""));
            }
        });
        if (names.isEmpty()) {
            throw new IOException("no column contains numbers, timestamps or strings");
        }
    }

    /** The names of the columns that are read. */
    List<String> names() {
        return names;
    }

    @Override
    public void scan(Predicate<Row> rows, Faults faults) throws IOException {
        read(reader -> {
            VectorSchemaRoot batch = reader.getVectorSchemaRoot();
            List<IntFunction<String>> columns = batch.getFieldVectors().stream()
                    .flatMap(column -> ArrowCells.of(column, reader).stream())
                    .toList();
            while (reader.loadNextBatch()) {
                for (int index = 0; index < batch.getRowCount(); index++) {
                    if (!pass(row(columns, index), rows)) {
                        return;
                    }
                }
            }
        });
    }

    private Row row(List<IntFunction<String>> columns, int index) throws IOException {
        RowCells cells = new RowCells();
        long length = 0;
        for (IntFunction<String> column : columns) {
            String text = column.apply(index);
            length += text.length();
            if (length > MAX_ROW_BYTES) {
                throw new IOException("a row has more than " + MAX_ROW_BYTES + " bytes");
            }
            cells.text(text);
        }
        return cells.row(++number, names);
    }

    private static boolean pass(Row row, Predicate<Row> rows) {
        try {
            return rows.test(row);
        } catch (RuntimeException failure) {
            throw new ReceiverException(failure);
        }
    }

    /** For a corrupt file, the library throws unchecked exceptions of any kind. */
    private void read(Task task) throws IOException {
        number = 0;
        unpacked = 0;
        // A batch can be in memory both packed and unpacked, and the library rounds the size of a buffer up.
        long limit = Math.min(MAX_MEMORY_BYTES / 4, file.maxUnpackedBytes()) * 4;
        try (FileChannel channel = FileChannel.open(file.unpacked());
                BufferAllocator memory = new RootAllocator(limit);
                DeltaReader reader = new DeltaReader(channel, memory, ArrowCodec.factory(this::charge))) {
            ArrowFooter.check(channel);
            reader.loadDictionaries();
            task.run(reader);
        } catch (ReceiverException other) {
            throw other.failure;
        } catch (IOException | DateTimeException unreadable) {
            throw refusal(Objects.requireNonNullElse(unreadable.getMessage(), "the file is damaged"), unreadable);
        } catch (UncheckedIOException unreadable) {
            throw refusal(
                    String.valueOf(Objects.requireNonNull(unreadable.getCause()).getMessage()), unreadable);
        } catch (OutOfMemoryException tooLarge) {
            throw refusal("a batch needs more than " + (limit >> 20) + " MB, write it with fewer rows", tooLarge);
        } catch (RuntimeException damaged) {
            throw refusal("the file is damaged", damaged);
        }
    }

    private void charge(long bytes) throws IOException {
        unpacked = Math.addExact(unpacked, bytes);
        file.requireAllowed(unpacked);
    }

    private IOException refusal(String reason, Exception cause) {
        return new IOException((number == 0 ? "" : "after row " + number + ": ") + reason, cause);
    }

    @Override
    public String toString() {
        return "Feather"
                + (leftOut.isEmpty() ? "" : ", skipping columns of unsupported types: " + String.join(", ", leftOut));
    }

    /** Wraps a failure of the code that receives the rows, so that it is not taken for damage to the file. */
    private static final class ReceiverException extends RuntimeException {
        private final RuntimeException failure;

        ReceiverException(RuntimeException failure) {
            super(failure);
            this.failure = failure;
        }
    }

    /** The library's reader loads only the first part of each dictionary. This one also loads the additions. */
    private static final class DeltaReader extends ArrowFileReader {
        DeltaReader(FileChannel channel, BufferAllocator memory, CompressionCodec.Factory codecs) {
            super(channel, memory, codecs);
        }

        void loadDictionaries() throws IOException {
            int loaded = getDictionaryVectors().size();
            for (int part = loaded; part < getDictionaryBlocks().size(); part++) {
                loadDictionary(readDictionary());
            }
        }
    }
}
