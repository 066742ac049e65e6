package dev.bourse.chaos;

import dev.bourse.platform.config.StartFailure;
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

    private static Path requireCheckout(String option, Path folder, String file) {
        if (!Files.isRegularFile(folder.resolve(file))) {
            throw new StartFailure(option + " must be a checkout that has " + file + ", but is '" + folder + "'");
        }
        return folder.toAbsolutePath();
    }

    /** Buys, protects its position with a stop at the venue, and sells it a few seconds later. */
    record Freqtrade(Path checkout) implements RealBot {
        private static final String CONFIGURATION = """
            {
              "dry_run": false,
              "initial_state": "running",
              "max_open_trades": 1,
              "stake_currency": "USDT",
              "stake_amount": 100,
              "unfilledtimeout": {"entry": 5, "exit": 5, "unit": "seconds"},
              "entry_pricing": {"price_side": "other", "use_order_book": true},
              "exit_pricing": {"price_side": "other", "use_order_book": true},
              "exchange": {"name": "binance", "key": "made-up", "secret": "made-up", "pair_whitelist": ["ETH/USDT"]},
              "pairlists": [{"method": "StaticPairList"}],
              "internals": {"process_throttle_secs": 1}
            }
            """;

        private static final String STRATEGY = """
            from freqtrade.strategy import IStrategy


            class RoundTrips(IStrategy):
                timeframe = "1m"
                stoploss = -0.05
                order_types = {"entry": "limit", "exit": "limit", "stoploss": "limit", "stoploss_on_exchange": True}

                def populate_indicators(self, candles, metadata):
                    return candles

                def populate_entry_trend(self, candles, metadata):
                    return candles.assign(enter_long=1)

                def populate_exit_trend(self, candles, metadata):
                    return candles

                def custom_exit(self, trade, current_time, **others):
                    return (current_time - trade.open_date_utc).total_seconds() > 3

                def bot_loop_start(self, **others):
                    self.unlock_pair("ETH/USDT")  # A sale locks the pair until the next candle.
            """;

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
            Files.writeString(home.resolve("config.json"), CONFIGURATION);
            Path strategies = Files.createDirectories(home.resolve("user_data/strategies"));
            Files.writeString(strategies.resolve("round_trips.py"), STRATEGY);
            // These would override the configuration, perhaps with a real key.
            process.environment().keySet().removeIf(name -> name.startsWith("FREQTRADE__"));
            process.environment().put("PYTHONPATH", checkout.toString());
            return List.of(python(), "-m", "freqtrade", "trade", "--strategy=RoundTrips");
        }
    }

    /** Quotes on both sides. It keeps its keys and trades beside its package, so a copy of the package runs. */
    record Hummingbot(Path checkout) implements RealBot {
        private static final String KEYS = "{\"binance_api_key\": \"made-up\", \"binance_api_secret\": \"made-up\"}";

        private static final String STRATEGY = """
            template_version: 24
            strategy: pure_market_making
            exchange: binance
            market: ETH-USDT
            order_amount: 0.02
            bid_spread: 0.001
            ask_spread: 0.001
            order_refresh_time: 2
            order_refresh_tolerance_pct: -1
            filled_order_delay: 1
            """;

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
            Files.writeString(strategies.resolve("quotes.yml"), STRATEGY);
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
