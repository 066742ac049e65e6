package dev.bourse.chaos;

import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.process.Program;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/** A trading program of another project, in a checkout that the user has installed. The checkout is only read. */
sealed interface RealBot {
    String name();

    Path checkout();

    /**
     * Writes a configuration with a made-up key into the empty folder of a process, and sets its environment.
     *
     * @return the command that starts the bot there. The bot keeps its state in that folder
     */
    List<String> prepare(ProcessBuilder process) throws IOException;

    /** That of the checkout's virtual environment, or else that of the active one. */
    default String python() {
        Path own = checkout().resolve(".venv/bin/python");
        return Files.isExecutable(own) ? own.toString() : "python3";
    }

    /** One of our own files for this bot. */
    default Path example(String file) {
        return Application.root().resolve("docs/examples/bots").resolve(name()).resolve(file);
    }

    private static Path requireCheckout(String option, Path folder, String file) {
        if (!Files.isRegularFile(folder.resolve(file))) {
            throw new StartFailure(option + " must be a checkout that has " + file + ", but is '" + folder + "'");
        }
        return folder.toAbsolutePath();
    }

    /** Buys, protects its position with a stop at the venue, and sells it a few seconds later. */
    record Freqtrade(Path checkout) implements RealBot {
        public Freqtrade {
            checkout = requireCheckout("--freqtrade", checkout, "freqtrade/__main__.py");
        }

        @Override
        public String name() {
            return "freqtrade";
        }

        @Override
        public List<String> prepare(ProcessBuilder process) throws IOException {
            Path home = process.directory().toPath();
            Files.createDirectories(home.resolve("user_data/strategies"));
            for (String file : List.of("config.json", "user_data/strategies/round_trips.py")) {
                Files.writeString(home.resolve(file), Files.readString(example(file)));
            }
            // These would override the configuration, perhaps with a real key.
            process.environment().keySet().removeIf(name -> name.startsWith("FREQTRADE__"));
            process.environment().put("PYTHONPATH", checkout.toString());
            return List.of(python(), "-m", "freqtrade", "trade", "--strategy=RoundTrips");
        }
    }

    /** Quotes on both sides. It keeps its keys and trades beside its package, so a copy of the package runs. */
    record Hummingbot(Path checkout) implements RealBot {
        private static final String KEYS = "{\"binance_api_key\": \"made-up\", \"binance_api_secret\": \"made-up\"}";

        public Hummingbot {
            checkout = requireCheckout("--hummingbot", checkout, "bin/hbot");
        }

        @Override
        public String name() {
            return "hummingbot";
        }

        @Override
        public List<String> prepare(ProcessBuilder process) throws IOException {
            Path home = process.directory().toPath();
            copy("bin", home);
            copy("hummingbot", home);
            Files.createDirectories(home.resolve("conf/connectors"));
            Path strategies = Files.createDirectories(home.resolve("conf/strategies"));
            // The example's quotes are too wide to trade soon.
            String strategy = Files.readString(example("quotes.yml")).replaceAll("spread: .*", "spread: 0.001");
            Files.writeString(strategies.resolve("quotes.yml"), strategy);
            Files.createDirectories(home.resolve("logs"));
            process.environment().put("PYTHONPATH", home.toString());
            process.environment().put("HBOT_PASSWORD", "made-up");
            Program.Result stored = Program.run(process.command(python(), "bin/hbot", "connect", "binance"), KEYS);
            if (stored.code() != 0) {
                throw new IOException("hbot connect fails with " + python() + ": "
                        + stored.text().lines().reduce("", (_, last) -> last) + "\n" + stored.text());
            }
            return List.of(python(), "bin/hbot", "start", "--foreground", "quotes.yml");
        }

        /** Copies no link, because the bot would follow it back into the checkout. */
        private void copy(String folder, Path home) throws IOException {
            try (Stream<Path> files = Files.walk(checkout.resolve(folder), FileVisitOption.FOLLOW_LINKS)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Path copy = home.resolve(checkout.relativize(file));
                    Files.createDirectories(copy.getParent());
                    Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
                }
            }
        }
    }
}
