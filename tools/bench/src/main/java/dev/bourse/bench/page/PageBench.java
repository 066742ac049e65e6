package dev.bourse.bench.page;

import dev.bourse.platform.process.ChildProcess;
import dev.bourse.programs.Installer;
import dev.bourse.programs.Programs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs {@code webroot/tools/bench.ts}, which starts its own Bourse and prints the figures. */
@Command(name = "page", description = "Measure the web UI's first paint, work per frame and memory use in Chromium.")
public final class PageBench implements Callable<Integer> {
    @Option(names = "--seconds", description = "How long to measure each layout.")
    int seconds = 20;

    @Option(names = "--minutes", description = "How long to monitor memory use.")
    int minutes = 1;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path chromium = Installer.ofThisUser(System.err::println).provide(Programs.CHROMIUM);
        ProcessBuilder script = new ProcessBuilder(
                        "node", "build/maven.mjs", "tool", "bench", "--seconds=" + seconds, "--minutes=" + minutes)
                .directory(Path.of(System.getProperty("bourse.root", "."), "webroot")
                        .toFile())
                .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        script.environment().put("BOURSE_CHROMIUM", chromium.toString());
        return ChildProcess.withoutLog(script).waitFor();
    }
}
