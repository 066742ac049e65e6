package dev.bourse.cli;

import dev.bourse.platform.launch.Application;
import dev.bourse.platform.process.DocumentExamples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The script for ccxt that the README shows. */
public final class ReadmeBot {
    private ReadmeBot() {}

    /** Writes it into a folder, beside its library, and returns its path. */
    public static String writeTo(Path folder) throws IOException {
        Files.createSymbolicLink(
                folder.resolve("node_modules"), Application.root().resolve("clients/binance/node_modules"));
        String script = DocumentExamples.of("../README.md", "js").getFirst();
        return Files.writeString(folder.resolve("bot.mjs"), script).toString();
    }
}
