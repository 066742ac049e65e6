package dev.bourse.standalone.trading;

import dev.bourse.history.HistoryGroup;
import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.platform.config.Settings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The defaults that bound the disk of a simulated market. Its traders write many GB a day. */
final class DemoRetention {
    private DemoRetention() {}

    /**
     * Provides the defaults. Blocks.
     *
     * @param simulated whether the exchange has play money
     * @param ownTrades whether the analysis reads nothing but this exchange
     */
    static void provide(Settings settings, boolean simulated, boolean ownTrades) {
        if (simulated) {
            settings.provide("exchange.retained-output-bytes", String.valueOf(512 << 20));
            settings.provide("reporting.max-daily-rows", "2000");
            settings.provide("reporting.retention", "90d");
        }
        if (isDisposable(settings.path("history.folder", Path.of("data", "history")), simulated && ownTrades)) {
            settings.provide("history.retention", "5d");
        }
    }

    /** One start of the demo must not delete what the same folder has recorded from a real venue. */
    private static boolean isDisposable(Path history, boolean invented) {
        Path mark = history.resolve(HistoryGroup.DEMO_MARK);
        try {
            if (!invented) {
                Files.deleteIfExists(mark);
            } else if (Files.notExists(history) || hasOnlyImports(history)) {
                Files.createDirectories(history);
                Files.createFile(mark);
            }
            return Files.exists(mark);
        } catch (IOException failed) {
            throw new UncheckedIOException("history.folder: cannot write " + mark, failed);
        }
    }

    /** Imported rows have no retention, so they need no protection. */
    private static boolean hasOnlyImports(Path history) throws IOException {
        try (Stream<Path> content = Files.list(history)) {
            return content.toList().equals(List.of(new HistoryFolder(history).imported()));
        }
    }
}
