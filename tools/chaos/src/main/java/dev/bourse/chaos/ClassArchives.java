package dev.bourse.chaos;

import dev.bourse.platform.file.AtomicFiles;
import dev.bourse.platform.process.JavaCommand;
import dev.bourse.platform.process.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Lets a JVM start with the classes that an earlier one of its kind has loaded. A run starts some hundred JVMs, and a
 * start of the state group takes 2 s of processor time this way, where it took 7 s.
 *
 * @param folder has an archive for each kind, empty for no archives. They need a class path of jars
 */
record ClassArchives(Optional<Path> folder) {
    static final ClassArchives NONE = new ClassArchives(Optional.empty());

    /** The flags of a JVM that uses the archive of its kind, or can {@link #save} it if there is none yet. */
    List<String> flags(String kind) {
        return file(kind)
                .map(file -> List.of(
                        Files.exists(file) ? "-XX:SharedArchiveFile=" + file : "-XX:+RecordDynamicDumpInfo",
                        "-Xlog:cds*=off,aot*=off"))
                .orElse(List.of());
    }

    /**
     * Archives the classes of a running JVM, unless its kind has an archive. If it fails, starts are only slower. The
     * JVM must have done its work, because it can crash at the next lambda that it links.
     */
    void save(String kind, ProcessHandle jvm) {
        file(kind).filter(Files::notExists).ifPresent(file -> {
            try {
                Path part = Files.createDirectories(folder.orElseThrow()).resolve(kind + ".part");
                if (Program.run(jcmd(), "" + jvm.pid(), "VM.cds", "dynamic_dump", part.toString())
                                        .code()
                                == 0
                        && Files.exists(part)) {
                    AtomicFiles.rename(part, file);
                }
            } catch (IOException unwritable) {
                throw new UncheckedIOException(unwritable);
            }
        });
    }

    /** The JDK's program that sends commands to a JVM. */
    static String jcmd() {
        return Path.of(JavaCommand.java()).resolveSibling("jcmd").toString();
    }

    private Optional<Path> file(String kind) {
        return folder.map(archives -> archives.resolve(kind + ".jsa"));
    }
}
