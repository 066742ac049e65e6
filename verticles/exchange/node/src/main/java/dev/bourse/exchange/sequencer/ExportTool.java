package dev.bourse.exchange.sequencer;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code export DIRECTORY FILE}: writes a stopped node's journal to a file, which can be replayed on any machine. */
@Command(name = "export", description = "Writes the journal of a stopped node to a file for replay.")
public final class ExportTool implements Callable<Integer> {

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(index = "0", paramLabel = "DIRECTORY", description = "The node's directory (exchange.directory).")
    private Path directory = Path.of("");

    @Parameters(index = "1", paramLabel = "FILE", description = "The journal to write. An existing file is replaced.")
    private Path file = Path.of("");

    @Override
    public Integer call() throws IOException {
        long commands = JournalExport.export(directory, file);
        Objects.requireNonNull(spec).commandLine().getOut().println(commands + " commands exported");
        return 0;
    }
}
