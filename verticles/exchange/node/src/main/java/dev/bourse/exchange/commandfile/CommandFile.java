package dev.bourse.exchange.commandfile;

import dev.bourse.platform.file.BoundedInput;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;

/** Reads a command file line by line. The file is plain text, or gzip if its name ends with {@code .gz}. */
public final class CommandFile implements AutoCloseable {
    private static final int BUFFER_BYTES = 1 << 16;

    private final Path path;
    private final BufferedReader lines;
    private final CommandParser parser = new CommandParser();
    private long lineNumber = 1;

    private CommandFile(Path path, BufferedReader lines) {
        this.path = path;
        this.lines = lines;
    }

    /**
     * Opens a file and reads its header.
     *
     * @throws CommandFileException if the first line is not the header
     * @throws IOException if the file cannot be read
     */
    public static CommandFile open(Path path) throws IOException, CommandFileException {
        InputStream bytes = Files.newInputStream(path);
        try {
            InputStream text = path.toString().endsWith(".gz") ? unpacked(bytes, Files.size(path)) : bytes;
            BufferedReader lines = new BufferedReader(
                    new InputStreamReader(BoundedInput.ofLines(text, BUFFER_BYTES), StandardCharsets.UTF_8),
                    BUFFER_BYTES);
            CommandFile file = new CommandFile(path, lines);
            String header = lines.readLine();
            if (!CommandParser.HEADER.equals(header)) {
                throw file.at("header must be " + CommandParser.HEADER + ", but is \"" + (header == null ? "" : header)
                        + "\"");
            }
            return file;
        } catch (IOException | CommandFileException fault) {
            bytes.close();
            throw fault;
        }
    }

    /**
     * Reads the next command. Returns false at the end of the file.
     *
     * @throws CommandFileException if the line is not a command. The message has the file, line, field and allowed
     *     values
     * @throws IOException if the file cannot be read
     */
    public boolean next(FileCommand command) throws IOException, CommandFileException {
        String line = lines.readLine();
        if (line == null) {
            return false;
        }
        lineNumber++;
        try {
            parser.parse(line, command);
        } catch (CommandFileException fault) {
            throw at(String.valueOf(fault.getMessage()));
        }
        return true;
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }

    private static InputStream unpacked(InputStream gzip, long size) throws IOException {
        return BoundedInput.of(
                new GZIPInputStream(gzip, BUFFER_BYTES),
                BoundedInput.unpackedLimit(size, BoundedInput.DEFAULT_RATIO),
                "the file unpacks to more than " + BoundedInput.DEFAULT_RATIO
                        + " times its size. If you trust it, unpack it with gunzip");
    }

    private CommandFileException at(String fault) {
        return new CommandFileException(path + " line " + lineNumber + ": " + fault);
    }
}
