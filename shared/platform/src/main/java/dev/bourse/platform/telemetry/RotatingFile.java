package dev.bourse.platform.telemetry;

import ch.qos.logback.core.ContextBase;
import ch.qos.logback.core.LayoutBase;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.rolling.FixedWindowRollingPolicy;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.TriggeringPolicyBase;
import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.telemetry.RotatingLog.Line;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file of a {@link RotatingLog}, which only its owner can read. Logback renames it when it is full. After a failed
 * write, the incomplete line is removed, and the file is opened again, because an operator may have deleted it.
 */
final class RotatingFile extends RollingFileAppender<Line> {
    private static final Logger LOG = LoggerFactory.getLogger(RotatingFile.class);
    private static final int FLUSH_BYTES = 64 * 1024;
    private static final long REPORT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Path path;
    private final long maxBytes;
    private final int kept;
    private final Runnable done;
    private final LongAdder lost = new LongAdder();
    private final ByteArrayOutputStream pending = new ByteArrayOutputStream(FLUSH_BYTES);
    private int pendingLines;
    /** Bytes of whole lines in the file. */
    private long bytes;

    private long reportAt = System.nanoTime();

    /** @param done called after each line */
    RotatingFile(Path path, long maxBytes, int kept, Runnable done) throws IOException {
        this.path = path;
        this.maxBytes = maxBytes;
        this.kept = kept;
        this.done = done;
        Path folder = path.toAbsolutePath().getParent();
        if (folder != null) {
            Files.createDirectories(folder);
        }
        setContext(new ContextBase());
        setFile(path.toString());
        setRollingPolicy(window());
        setTriggeringPolicy(limit());
        setEncoder(encoder());
        openFile(path.toString());
        start();
    }

    /** The number of lines that were not written. Safe for all threads. */
    long lost() {
        return lost.sum();
    }

    @Override
    public void doAppend(Line line) {
        super.doAppend(line);
        done.run();
    }

    @Override
    public void openFile(String name) throws IOException {
        if (kept == 0 && bytes >= maxBytes) {
            Files.deleteIfExists(path);
        }
        PrivateFiles.open(path, StandardOpenOption.CREATE, StandardOpenOption.APPEND)
                .close();
        // Unlike a channel, this stream stays open if its thread is interrupted.
        setOutputStream(new FileOutputStream(path.toFile(), true));
        bytes = Files.size(path);
    }

    @Override
    protected void writeOut(Line line) {
        try {
            pending.writeBytes(encoder.encode(line));
            pendingLines++;
        } catch (RuntimeException broken) {
            drop(1, broken);
        }
        if (pending.size() >= FLUSH_BYTES) {
            flush();
        }
    }

    @Override
    public void rollover() {
        flush();
        super.rollover();
    }

    /** Writes the buffered lines, or counts them as lost. */
    void flush() {
        if (pendingLines == 0) {
            return;
        }
        try {
            if (bytes >= 2 * maxBytes) {
                throw new IOException("the file has reached twice its size limit, because it cannot be renamed");
            }
            pending.writeTo(getOutputStream());
            bytes += pending.size();
        } catch (IOException | RuntimeException failure) {
            reopen(failure);
            drop(pendingLines, failure);
        }
        pending.reset();
        pendingLines = 0;
    }

    private void drop(int lines, Exception failure) {
        lost.add(lines);
        if (System.nanoTime() - reportAt >= 0) {
            reportAt = System.nanoTime() + REPORT_NANOS;
            LOG.error("cannot write to {}, dropped {} lines so far", path, lost, failure);
        }
    }

    private void reopen(Exception failure) {
        try {
            if (Files.exists(path)) {
                try (FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE)) {
                    channel.truncate(bytes);
                }
            }
            openFile(path.toString());
        } catch (IOException unwritable) {
            failure.addSuppressed(unwritable);
        }
    }

    private FixedWindowRollingPolicy window() throws IOException {
        if (path.toString().contains("%")) {
            throw new IOException(path + " contains %, which Logback would replace in the names of rotated files");
        }
        FixedWindowRollingPolicy window = new FixedWindowRollingPolicy() {
            @Override
            protected int getMaxWindowSize() {
                return kept;
            }
        };
        window.setContext(context);
        window.setParent(this);
        window.setFileNamePattern(path + ".%i");
        // With a negative index, Logback renames no file.
        window.setMinIndex(kept == 0 ? -1 : 1);
        window.setMaxIndex(kept == 0 ? -1 : kept);
        window.start();
        return window;
    }

    /** Logback's own limit reads the size from the disk, which lacks the buffered lines. */
    private TriggeringPolicyBase<Line> limit() {
        TriggeringPolicyBase<Line> limit = new TriggeringPolicyBase<>() {
            @Override
            public boolean isTriggeringEvent(File active, Line next) {
                return bytes + pending.size() >= maxBytes;
            }
        };
        limit.start();
        return limit;
    }

    private static LayoutWrappingEncoder<Line> encoder() {
        LayoutWrappingEncoder<Line> encoder = new LayoutWrappingEncoder<>();
        encoder.setCharset(StandardCharsets.UTF_8);
        encoder.setLayout(new LayoutBase<>() {
            @Override
            public String doLayout(Line line) {
                StringBuilder text = new StringBuilder(256);
                line.append(text);
                return text.append('\n').toString();
            }
        });
        return encoder;
    }
}
