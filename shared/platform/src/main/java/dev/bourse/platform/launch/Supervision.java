package dev.bourse.platform.launch;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The pipe from the supervisor that started this process. The line {@code end} or the end of the stream means that all
 * processes stop. The stream also ends if the supervisor is killed. A separate thread reads it.
 */
final class Supervision {
    static final String END = "end";

    private static final Logger LOG = LoggerFactory.getLogger(Supervision.class);

    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    private Supervision() {}

    /** Starts to read. {@code end} runs once, on the reading thread. */
    static Supervision of(InputStream in, Runnable end) {
        Supervision supervision = new Supervision();
        Thread.ofPlatform().name("supervision").daemon().start(() -> {
            LOG.info("exiting, because {}", supervision.reason(in));
            supervision.ended.complete(null);
            end.run();
        });
        return supervision;
    }

    /** Completes when all processes must stop. */
    CompletableFuture<Void> ended() {
        return ended;
    }

    private String reason(InputStream in) {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.strip().equals(END)) {
                    return "the supervisor requested it";
                }
            }
            return "the supervisor has exited";
        } catch (IOException cut) {
            return "the supervisor cannot be reached: " + cut.getMessage();
        }
    }
}
