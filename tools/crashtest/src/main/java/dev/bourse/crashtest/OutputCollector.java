package dev.bourse.crashtest;

import dev.bourse.crashtest.verdict.ProgramOutput;
import dev.bourse.platform.time.Clock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;

/** Collects what a program prints and logs in all its lives of one run, until it floods. Safe for all threads. */
final class OutputCollector {
    private static final long MAX_BYTES = 100_000_000;
    private static final int MAX_LINES = 1_000_000;
    private static final int MAX_LINE = 500;
    private static final int MAX_LINE_BYTES = 4 * MAX_LINE;
    private static final int MAX_REMEMBERED = 5_000;
    private static final int BUFFER_BYTES = 8_192;

    private final Clock clock;
    private final String secret;
    private final ProgramOutput output = new ProgramOutput();
    private final SequencedSet<String> printed = new LinkedHashSet<>();
    private long bytes;
    private long lines;

    OutputCollector(Clock clock, String secret) {
        this.clock = clock;
        this.secret = secret;
    }

    /** The standard output of one life, or a log file. Only one thread at a time may use it. */
    final class Source {
        private final boolean isLog;
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();

        Source(boolean isLog) {
            this.isLog = isLog;
        }

        /** Reads to the end, or until the program floods. */
        void read(InputStream in) throws IOException {
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int length = in.read(buffer); length >= 0 && admit(length); length = in.read(buffer)) {
                for (int i = 0; i < length; i++) {
                    if (buffer[i] == '\n') {
                        endLine();
                    } else if (line.size() < MAX_LINE_BYTES) {
                        line.write(buffer[i]);
                    }
                }
            }
        }

        /** Takes a last line that has no end. */
        void finish() {
            if (line.size() > 0) {
                endLine();
            }
        }

        private void endLine() {
            String text = line.toString(StandardCharsets.UTF_8).replace(secret, "***");
            line.reset();
            add(text.substring(0, Math.min(text.length(), MAX_LINE)), isLog);
        }
    }

    private synchronized boolean admit(int length) {
        bytes += length;
        return flood().isEmpty();
    }

    private synchronized void add(String text, boolean isLog) {
        lines++;
        if (!isLog) {
            output.add(clock.micros(), text);
            printed.addLast(text);
            if (printed.size() > MAX_REMEMBERED) {
                printed.removeFirst();
            }
        } else if (!printed.contains(text) && text.indexOf('\0') < 0) {
            // Some databases call their binary journal a log.
            output.addLogged(clock.micros(), text);
        }
    }

    /** The limit that the program has exceeded, as the end of a sentence. */
    synchronized Optional<String> flood() {
        if (bytes <= MAX_BYTES && lines <= MAX_LINES) {
            return Optional.empty();
        }
        return Optional.of("flooded its output or its logs with more than "
                + (bytes > MAX_BYTES ? MAX_BYTES / 1_000_000 + " MB" : MAX_LINES + " lines"));
    }

    synchronized void forgetBeliefs() {
        output.forgetBeliefs();
    }

    synchronized ProgramOutput output() {
        return output.copy();
    }
}
