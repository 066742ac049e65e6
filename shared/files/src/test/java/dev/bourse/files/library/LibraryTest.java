package dev.bourse.files.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.files.FileOptions;
import dev.bourse.files.ReadListener;
import dev.bourse.files.Recording;
import dev.bourse.files.record.LocalInstruments;
import dev.bourse.files.replay.ReplayFiles;
import dev.bourse.files.table.Column;
import dev.bourse.files.table.TableFormat;
import dev.bourse.market.instrument.Universe;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.file.SharedData;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uses this module as the archive of the sandbox does, without the libraries that only some formats need. */
final class LibraryTest {
    private static final String TRADES = "time,symbol,price,size\n1741082406,A,2,1\n";
    private static final String FULL_ARCHIVE = "Use the full archive, bourse-VERSION.tar.gz";

    private final ClassLoader installation = new SmallInstallation();

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({
        "read, 50415231, Parquet needs the library DuckDB",
        "read, 4152524f5731, Feather needs the library Apache Arrow",
        "read, fd377a585a00, xz needs the library XZ for Java",
        "replay, 28b52ffd, zstd needs the library zstd-jni"
    })
    void aFileWhoseLibraryIsMissingNamesItsFormatAndTheFullArchive(String use, String magic, String reason)
            throws IOException {
        Path file = Files.write(folder.resolve("market"), HexFormat.of().parseHex(magic));

        assertThatThrownBy(() -> run(use, file))
                .cause()
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll(file + ": " + reason, FULL_ARCHIVE);
    }

    @ParameterizedTest
    @CsvSource({"PARQUET, t.parquet, Parquet", "ARROW, t.arrow, Arrow"})
    void aTableWhoseLibraryIsMissingIsRefusedBeforeItsFirstRow(String format, String file, String name) {
        assertThatThrownBy(() -> run("write", folder.resolve(format)))
                .cause()
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll(file + " cannot be written: " + name + " needs", FULL_ARCHIVE);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void csvWithQuotesNeedsDuckDb() throws IOException {
        Path file = Files.writeString(folder.resolve("a.csv"), TRADES + "1741082407,\"A\",2,1\n");

        assertThatThrownBy(() -> run("read", file))
                .cause()
                .hasMessageContainingAll(file + ": CSV with quotes", FULL_ARCHIVE);
    }

    @Test
    void plainCsvAndRecordingsInGzipNeedNoLibrary() throws IOException, ReflectiveOperationException {
        run("read", Files.writeString(folder.resolve("a.csv"), TRADES));
        run("replay", SharedData.compressed(folder.resolve("binance.gz"), SharedData.invented("binance.txt")));
        run("write", folder.resolve("CSV"));

        assertThat(folder.resolve("t.csv")).hasContent("name");
    }

    private void run(String use, Path path) throws ReflectiveOperationException {
        installation.loadClass(Uses.class.getName()).getMethod(use, Path.class).invoke(null, path);
    }

    /** What the tests run inside the installation. */
    public static final class Uses {
        private Uses() {}

        public static void read(Path file) throws IOException {
            FileOptions options = FileOptions.from(Settings.of(Map.of()));
            Recording.read(List.of(file), options, new LocalInstruments(Universe.EMPTY, true), ReadListener.NONE)
                    .close();
        }

        public static void replay(Path file) throws IOException {
            ReplayFiles.open(List.of(file), Set.of()).close();
        }

        /** @param format the folder of the table, followed by the name of the format */
        public static void write(Path format) throws IOException {
            TableFormat.valueOf(format.getFileName().toString())
                    .create(format.resolveSibling("."), "t", List.of(Column.text("name")))
                    .close();
        }
    }

    /** Loads the classes of this module again, and hides the libraries from them. */
    private static final class SmallInstallation extends ClassLoader {
        private static final List<String> HIDDEN =
                List.of("org/duckdb/", "org/apache/arrow/", "org/apache/commons/", "com/github/luben/", "org/tukaani/");

        SmallInstallation() {
            super(LibraryTest.class.getClassLoader());
        }

        @Override
        public @Nullable URL getResource(String name) {
            return HIDDEN.stream().anyMatch(name::startsWith) ? null : super.getResource(name);
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            String file = name.replace('.', '/') + ".class";
            if (HIDDEN.stream().anyMatch(file::startsWith)) {
                throw new ClassNotFoundException(name);
            }
            if (!name.startsWith("dev.bourse.files.")) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : define(name, file);
        }

        private Class<?> define(String name, String file) throws ClassNotFoundException {
            try (InputStream content = getResourceAsStream(file)) {
                byte[] bytes = content.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException unreadable) {
                throw new ClassNotFoundException(name, unreadable);
            }
        }
    }
}
