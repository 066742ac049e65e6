package dev.bourse.cli.site;

import dev.bourse.exchange.archive.JournalArchive;
import dev.bourse.platform.config.MarketOptions;
import dev.bourse.platform.config.SettingSources;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.file.CheckedText;
import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.servers.EmbeddedPostgres;
import dev.bourse.standalone.trading.RunDefaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Records where the stores were at the last start in this folder, so that {@code ./bourse backup} needs no options. A
 * server's address contains a password, so only the fact that one was given is recorded. Methods block.
 */
public record LastStart(SiteLayout layout, Map<String, String> values, Set<String> secrets) {
    private static final Path FILE = Path.of("data", "last-start");
    private static final String KIND = "bourse-start";
    private static final String CONFIG = "config";

    /** Notes a start. It goes on without the note if the folder cannot be written. */
    public static void note(SiteLayout layout, List<String> arguments, Map<String, String> environment) {
        SettingSources sources = SettingSources.read(arguments, environment);
        Settings given = Settings.of(sources);
        List<String> lines = new ArrayList<>(List.of("layout " + layout));
        sources.configFile().ifPresent(file -> lines.add("setting " + CONFIG + "=" + file));
        if (layout == SiteLayout.PLAIN && !RunDefaults.market(given).trading()) {
            lines.add("setting " + MarketOptions.TRADING + "=false");
        }
        Site.KEYS.forEach(key -> given.text(key)
                .filter(value -> !JournalArchive.isCommand(value) && !value.contains("\n"))
                .ifPresent(value -> lines.add("setting " + key + "=" + value)));
        Stream.concat(EmbeddedPostgres.KEYS.stream(), Stream.of("redis.url"))
                .filter(key -> given.secret(key).isPresent())
                .forEach(key -> lines.add("secret " + key));
        try {
            PrivateFiles.replace(FILE, CheckedText.of(KIND, lines));
        } catch (IOException unwritable) {
            LoggerFactory.getLogger(LastStart.class)
                    .info(
                            "./bourse backup will need this process's settings passed explicitly: {}",
                            unwritable.toString());
        }
    }

    /**
     * Returns the stores that the arguments name. Missing values come from the last start, unless the arguments select
     * another market by its settings file, its nodes or its layout.
     */
    public static Site site(Optional<SiteLayout> chosen, List<String> arguments, Map<String, String> environment)
            throws IOException {
        SettingSources sources = SettingSources.read(arguments, environment);
        Settings given = Settings.of(sources);
        boolean another = Stream.of("exchange.directory", "exchange.members")
                .anyMatch(key -> given.text(key).isPresent());
        Optional<LastStart> noted = another || !Files.exists(FILE) ? Optional.empty() : Optional.of(read());
        if (sources.configFile().isPresent()) {
            noted = noted.filter(
                    start -> start.used(Path.of(sources.configFile().get())));
        }
        if (noted.isEmpty() || !chosen.orElse(noted.get().layout).equals(noted.get().layout)) {
            return Site.of(chosen.orElse(SiteLayout.PLAIN), Settings.of(sources));
        }
        LastStart last = noted.get();
        List<String> all = new ArrayList<>(arguments);
        Optional.ofNullable(last.values.get(CONFIG))
                .filter(file -> sources.configFile().isEmpty())
                .ifPresent(file -> all.add("--config=" + file));
        Settings settings = Settings.of(SettingSources.read(all, environment));
        last.values.forEach(settings::provide);
        StartFailure.unlessEmpty(last.secrets.stream()
                .filter(key -> settings.secret(key).isEmpty())
                .map(key -> key + " is not set, but the market was started with it. Set " + SettingSources.variable(key)
                        + ", because " + FILE + " does not store passwords")
                .toList());
        return Site.of(last.layout, settings);
    }

    private boolean used(Path config) {
        String noted = values.get(CONFIG);
        return noted != null
                && Path.of(noted)
                        .toAbsolutePath()
                        .normalize()
                        .equals(config.toAbsolutePath().normalize());
    }

    private static LastStart read() throws IOException {
        CheckedText text = CheckedText.read(FILE, KIND);
        Map<String, String> values = new TreeMap<>();
        text.all("setting").stream().map(line -> line.split("=", 2)).forEach(pair -> values.put(pair[0], pair[1]));
        return new LastStart(SiteLayout.valueOf(text.text("layout")), values, new TreeSet<>(text.all("secret")));
    }
}
