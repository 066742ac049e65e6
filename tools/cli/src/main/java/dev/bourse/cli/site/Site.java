package dev.bourse.cli.site;

import dev.bourse.admin.users.FirstPassword;
import dev.bourse.database.DatabaseOptions;
import dev.bourse.exchange.access.Keyring;
import dev.bourse.exchange.access.ProcessRole;
import dev.bourse.exchange.archive.JournalArchive;
import dev.bourse.platform.cluster.ClusterOptions;
import dev.bourse.platform.cluster.replay.LogFolder;
import dev.bourse.platform.config.CommandSettings;
import dev.bourse.platform.config.MarketFile;
import dev.bourse.platform.config.MarketOptions;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.servers.EmbeddedPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The places of all stores of a market, from the settings with which it is started. They need not exist.
 *
 * @param trading false for a signal service, which needs no journal
 * @param cluster how to join the cluster of a signal service, as a member without a directory
 * @param members the number of the exchange's nodes
 * @param nodes the directories of those that the settings name
 * @param archive {@code exchange.archive}, if it is a folder
 * @param secrets the files of secrets, by their names in a backup
 * @param databases the logins that the settings have, by schema. If there is none, the server is in {@code postgres}
 * @param redis the server that the settings name. If there is none, it is in {@code redisFolder}
 * @param analysis {@code log.folder} of a process that analyses external feeds
 * @param checkpoints the folders with the snapshots of models, by group
 * @param files the files that settings name, by their names in a backup
 */
public record Site(
        SiteLayout layout,
        boolean trading,
        Optional<ClusterOptions> cluster,
        int members,
        List<Path> nodes,
        Optional<Path> archive,
        Map<String, Path> secrets,
        Map<String, DatabaseOptions> databases,
        Path postgres,
        Optional<RedisAddress> redis,
        Path redisFolder,
        Path history,
        Path analysis,
        Map<String, Path> checkpoints,
        Map<String, Path> files) {
    /** The name of the gateways' secret. */
    public static final String GATEWAY_SECRET = "gateway/secret";

    /** The name of the password that the first operator has not changed yet. */
    public static final String FIRST_PASSWORD = "gateway/" + FirstPassword.FILE;

    /** The beginning of the name of the settings file. */
    public static final String CONFIG = "config/";

    /** The settings that name a file. */
    private static final List<String> FILES = List.of(
            MarketOptions.FILE,
            "calendar",
            "data.universe",
            "data.tls-certificate",
            "data.tls-key",
            "web.tls-certificate",
            "web.tls-key",
            "cluster.config",
            "classification.range-payload",
            "classification.crossover-payload",
            "classification.reversion-payload",
            "gateway.tls-certificate",
            "gateway.tls-key");

    /** The settings of this record that are no secrets. */
    static final List<String> KEYS = Stream.concat(
                    FILES.stream(),
                    Stream.of(
                            "exchange.directory",
                            "exchange.secrets",
                            "exchange.archive",
                            "gateway.folder",
                            "gateway.secret-file",
                            "gateway.snapshot-folder",
                            "marketdata.folder",
                            "marketdata.snapshot-folder",
                            "reporting.snapshot-folder",
                            "log.folder",
                            "cluster.join",
                            "cluster.name",
                            "cluster.host",
                            "cluster.members",
                            "cluster.size",
                            "cluster.minimum",
                            "history.folder",
                            "history.snapshot-folder",
                            "database.folder",
                            "redis.folder"))
            .toList();

    /**
     * Reads the settings.
     *
     * @throws StartFailure with all their faults
     */
    public static Site of(SiteLayout layout, Settings settings) {
        layout.folders()
                .forEach((key, folder) ->
                        settings.provide(key, settings.text(key).orElse(folder)));
        int members =
                layout == SiteLayout.TRADING ? SiteLayout.TRADING_NODES : settings.integer("exchange.members", 1, 1, 9);
        List<Path> nodes = nodes(layout, members, settings);
        Path ofExchange = settings.text("exchange.secrets")
                .map(Path::of)
                .orElseGet(() -> Keyring.folderOf(nodes.getFirst(), members));
        Path gateway = settings.path("gateway.folder", Path.of(".bourse", "gateway"));
        Map<String, Path> secrets = new TreeMap<>();
        Stream.of(ProcessRole.values())
                .forEach(role -> secrets.put("exchange/" + role.file(), ofExchange.resolve(role.file())));
        secrets.put(GATEWAY_SECRET, settings.path("gateway.secret-file", gateway.resolve("secret")));
        secrets.put(FIRST_PASSWORD, gateway.resolve(FirstPassword.FILE));
        Map<String, DatabaseOptions> databases = new TreeMap<>();
        EmbeddedPostgres.GROUPS.forEach(
                group -> DatabaseOptions.ifSet(settings, group).ifPresent(login -> databases.put(group, login)));
        Path history = settings.path("history.folder", Path.of("data", "history"));
        Map<String, Path> files = files(settings);
        boolean trading = settings.flag(MarketOptions.TRADING, true);
        Optional<ClusterOptions> cluster = trading ? Optional.empty() : cluster(settings);
        Site site = new Site(
                layout,
                trading,
                cluster,
                members,
                nodes,
                settings.text("exchange.archive")
                        .filter(value -> !JournalArchive.isCommand(value))
                        .map(Path::of),
                secrets,
                databases,
                settings.path("database.folder", layout.postgres()),
                RedisAddress.from(settings),
                settings.path("redis.folder", Path.of("data", "redis")),
                history,
                settings.text(LogFolder.KEY)
                        .map(Path::of)
                        .orElse(cluster.isPresent() ? LogFolder.ofCluster(settings) : LogFolder.STANDALONE),
                checkpoints(settings, gateway, history),
                files);
        CommandSettings.requireValid(settings);
        return site;
    }

    private static Optional<ClusterOptions> cluster(Settings settings) {
        boolean configured = Stream.of("cluster.members", "cluster.size", "cluster.minimum", "log.folders")
                .anyMatch(key -> settings.local(key).isPresent());
        if (!settings.flag("cluster.join", configured)) {
            return Optional.empty();
        }
        if (settings.text("cluster.config").isEmpty()) {
            Application.provideClusterXml(settings);
        }
        return Optional.of(ClusterOptions.from(settings, true).withoutFolder());
    }

    private static List<Path> nodes(SiteLayout layout, int members, Settings settings) {
        Optional<Path> directory = settings.text("exchange.directory").map(Path::of);
        if (layout == SiteLayout.TRADING) {
            return IntStream.rangeClosed(1, members)
                    .mapToObj(number -> directory.orElseThrow().resolve("exchange-" + number))
                    .toList();
        }
        int only = settings.integer("exchange.node", -1, -1, members - 1);
        return directory
                .map(List::of)
                .orElseGet(() -> IntStream.range(0, members)
                        .filter(number -> only < 0 || number == only)
                        .mapToObj(number -> Path.of("data", "exchange", "node-" + number))
                        .toList());
    }

    private static Map<String, Path> checkpoints(Settings settings, Path gateway, Path history) {
        Map<String, Path> folders = new TreeMap<>(Map.of(
                "gateway",
                gateway,
                "history",
                history,
                "marketdata",
                settings.path("marketdata.folder", Path.of("data", "marketdata")),
                "reporting",
                Path.of("data", "reporting")));
        folders.replaceAll((group, folder) -> settings.path(group + ".snapshot-folder", folder.resolve("snapshots")));
        return folders;
    }

    private static Map<String, Path> files(Settings settings) {
        Map<String, Path> files = new TreeMap<>();
        BiConsumer<String, Path> add = (key, file) -> files.put(key + "/" + file.getFileName(), file);
        settings.configFile().map(Path::of).ifPresent(file -> files.put(CONFIG + file.getFileName(), file));
        FILES.forEach(key -> settings.text(key)
                .map(Path::of)
                .filter(file -> !key.equals("calendar") || Files.isRegularFile(file))
                .ifPresent(file -> add.accept(key, file)));
        settings.text(MarketOptions.FILE)
                .map(Path::of)
                .filter(Files::isRegularFile)
                .ifPresent(market -> {
                    // The market file can name a calendar file in its own folder.
                    Object calendar = MarketFile.from(settings)
                            .map(file -> file.sections().get("calendar"))
                            .map(MarketFile.Entry::value)
                            .orElse(null);
                    if (calendar instanceof String name
                            && !name.contains("\n")
                            && Files.isRegularFile(market.resolveSibling(name))) {
                        Path path = Path.of(name).normalize();
                        boolean below = !path.isAbsolute() && !path.startsWith("..");
                        files.put(
                                "market-calendar/" + (below ? path : path.getFileName()), market.resolveSibling(name));
                    }
                });
        return files;
    }
}
