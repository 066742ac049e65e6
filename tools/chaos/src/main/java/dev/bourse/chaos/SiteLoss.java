package dev.bourse.chaos;

import dev.bourse.cli.backup.Backup;
import dev.bourse.cli.site.Site;
import dev.bourse.cli.site.SiteLayout;
import dev.bourse.exchange.archive.ArchiveContents;
import dev.bourse.exchange.archive.BoundedReplay;
import dev.bourse.exchange.archive.JournalArchive;
import dev.bourse.exchange.message.MessageText;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.file.AtomicFiles;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;

/**
 * Loses a whole site twice, and continues from backups that were made while it traded. After the first loss nothing is
 * left but the backup, and for a cluster its archive. After the second one, a database that is newer than the journal
 * is left, too. One thread, and one that trades during a backup.
 */
final class SiteLoss {
    static final String OF_CLUSTER = "site-loss-cluster";
    static final List<String> NAMES = List.of("site-loss", OF_CLUSTER);

    private static final int TRADES = 20;
    private static final int LOST_DEPOSIT = 500_000;
    private static final long PAUSE_MILLIS = 100;
    private static final String QUERY = "{\"sql\": \"SELECT count(*) FROM trades WHERE symbol = 'ACMEUSD'\"}";

    private final String password = UUID.randomUUID().toString();
    private final boolean cluster;
    private final Path folder;
    private final Path backups;
    private final RunContext context;
    private final List<MarketSite> sites = new ArrayList<>();

    /** All ids that the exchange has ever given. */
    private final Set<String> ids = ConcurrentHashMap.newKeySet();
    /** The number of trades that the current site has confirmed, or has restored from a backup. */
    private final AtomicInteger trades = new AtomicInteger();

    private Map<String, String> tokens = Map.of();

    private SiteLoss(String name, RunContext context) {
        this.context = context;
        folder = context.folder();
        cluster = name.equals(OF_CLUSTER);
        backups = folder.resolve("backups");
    }

    /** Runs a scenario. It fails with an exception at the first fault, so the list of faults is empty. */
    static List<String> run(String name, RunContext context) throws IOException {
        SiteLoss scenario = new SiteLoss(name, context);
        try {
            scenario.loseAllButTheDatabase(scenario.loseEverything());
            scenario.damageTheBackup();
            scenario.sites.forEach(site -> site.destroy(scenario.nodes()));
            return List.of();
        } finally {
            scenario.sites.forEach(MarketSite::close);
        }
    }

    private MarketSite loseEverything() throws IOException {
        MarketSite first = site("first");
        first.run(0, "config", "set", "gateway.caller-rate=777");
        start(first, "--gateway.operator-password=" + password);
        FixMarket market = new FixMarket(first.port(), password, "CHF");
        market.trader("buyer");
        market.trader("seller");
        signIn(first);
        trade(first, TRADES);
        int saved = backUpWhileTrading(first);
        deposit(first, 77_777);
        trade(first, TRADES);
        if (cluster) {
            // The second site also has the archive, which is newer than the backup.
            saved = trades.get();
            first.run(
                    0,
                    "backup",
                    folder.resolve("of-archive"),
                    "--exchange.members=3",
                    archive(),
                    "--skip=database,secrets");
        }
        List<Object> reported = report(first);
        List<String> outputs = lose(first);
        first.destroy(nodes());

        MarketSite second = site("second");
        require(second.run(0, "verify", backups).contains("from the beginning"), "the backup has the whole journal");
        String said = cluster ? restoreOneByOne(second) : restore(second);
        require(said.contains("CANNOT BE KNOWN") && !said.contains("LOST:"), "no store knows what was lost");
        require(second.run(0, "config", "get", "gateway.caller-rate").contains("777"), "the configuration is back");
        proceed(second, 2, saved, reported, outputs);
        require(second.run(1, "restore", backups).contains("never overwrites"), "a running market is refused");
        return second;
    }

    private void loseAllButTheDatabase(MarketSite second) throws IOException {
        int saved = backUpWhileTrading(second);
        deposit(second, LOST_DEPOSIT);
        trade(second, TRADES);
        List<Object> reported = report(second);
        List<String> outputs = lose(second);
        MarketSite third = site("third");
        Path database = (cluster ? SiteLayout.TRADING : SiteLayout.PLAIN).postgres();
        Files.createDirectories(third.resolve(database.toString()).getParent());
        AtomicFiles.rename(second.resolve(database.toString()), third.resolve(database.toString()));
        second.destroy(nodes());
        IoUtil.delete(folder.resolve("archive").toFile(), true);

        require(third.run(1, "restore", backups).contains("--skip=database"), "the database is not overwritten");
        restore(third, "--skip=database");
        List<String> lost = Files.readAllLines(third.resolve("logs/lost-before-timeline-3/changes.csv"));
        List<String> accounts = Files.readAllLines(third.resolve("logs/lost-before-timeline-3/accounts.csv"));
        int kept = proceed(third, 3, saved, reported, outputs);
        List<String> executions = reported.subList(2 * kept, reported.size()).stream()
                .map(JsonObject.class::cast)
                .map(row -> row.getValue("account") + "," + row.getValue("sequence"))
                .toList();
        List<String> listed = lost.stream()
                .filter(line -> line.contains(",execution,"))
                .map(line -> line.replaceFirst("^(\\d+,\\d+),.*", "$1"))
                .toList();
        require(listed.equals(executions) && listed.size() >= 2 * TRADES, "the list has exactly the lost executions");
        int shares = listed.size() / 2;
        String ofBuyer = "ACME +" + shares + "; CHF +" + (LOST_DEPOSIT - shares * FixMarket.PRICE);
        require(
                accounts.size() == 3 && accounts.get(1).endsWith(ofBuyer),
                "the buyer has lost " + ofBuyer + ": " + accounts);
        context.report("the list of losses has all " + listed.size() + " executions and the deposit");
        third.close();
        third.run(0, "backup", backups, "--keep=2");
        require(
                third.run(0, "verify", backups).contains("timeline 3, replayed from the beginning"),
                "all timelines replay");
    }

    /** Flips a bit in each kind of file, and expects their names. */
    private void damageTheBackup() throws IOException {
        Backup backup = Backup.open(backups);
        List<Path> damaged = new ArrayList<>();
        for (String kind :
                List.of("exchange/journal/", "exchange/snapshots/", "database/", "redis/", "history/", "secrets/")) {
            String name = backup.files().keySet().stream()
                    .filter(each -> each.startsWith(kind)
                            && backup.folder().resolve(each).toFile().length() > 0)
                    .findFirst()
                    .orElseThrow();
            damaged.add(backup.folder().resolve(name));
            byte[] bytes = Files.readAllBytes(damaged.getLast());
            bytes[bytes.length / 2] ^= 1;
            Files.write(damaged.getLast(), bytes);
        }
        MarketSite fourth = site("fourth");
        String said = fourth.run(2, "verify", backups);
        damaged.forEach(file -> require(said.contains(file + " is damaged"), "verify names " + file));
        require(fourth.run(1, "restore", backups).contains(" is damaged"), "a damaged backup is refused");
        require(!Files.exists(fourth.resolve("data")), "a refused restore writes nothing");
    }

    /** Returns the trades that were answered before the backup began. */
    private int backUpWhileTrading(MarketSite site) throws IOException {
        AtomicBoolean done = new AtomicBoolean();
        AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();
        Thread trader = Thread.ofPlatform().daemon().start(() -> {
            try {
                while (!done.get()) {
                    trade(site, 1);
                    new Await().sleep(PAUSE_MILLIS);
                }
            } catch (RuntimeException failed) {
                failure.set(failed);
            }
        });
        int before = trades.get();
        try {
            site.run(0, "backup", backups);
        } finally {
            done.set(true);
            site.await("the trader has stopped", () -> !trader.isAlive());
        }
        require(failure.get() == null, "all orders during the backup are answered: " + failure.get());
        context.report("backed up after " + before + " trades, while " + (trades.get() - before) + " more were made");
        return before;
    }

    private String restore(MarketSite site, String... options) throws IOException {
        List<Object> words = new ArrayList<>(List.of("restore", backups));
        Collections.addAll(words, options);
        words.addAll(cluster ? List.of(archive()) : List.of());
        return site.run(0, words.toArray());
    }

    /** Restores the shared stores and then each node, as on several machines. */
    private String restoreOneByOne(MarketSite site) throws IOException {
        String said = restore(site, "--skip=exchange", "--losses=lost");
        for (Path node : nodes()) {
            restore(site, "--only=exchange", "--timeline=2", "--trading=false", "--exchange.directory=" + node);
        }
        return said;
    }

    /** Starts a restored site, compares it with the lost one, and trades again. Returns how many trades survived. */
    private int proceed(MarketSite site, int timeline, int saved, List<Object> reported, List<String> outputs)
            throws IOException {
        List<String> restored = outputs(site);
        require(restored.equals(outputs.subList(0, restored.size())), "the outputs are those of the lost site");
        int kept = (int) restored.stream()
                .filter(output -> output.matches("Executed .* liquidity=MAKER.*"))
                .count();
        require(kept >= saved, "the journal has " + kept + " of " + saved + " trades that were answered in time");
        trades.set(kept);
        start(site);
        signIn(site);
        trade(site, TRADES);
        deposit(site, 1);
        List<Object> now = report(site);
        require(
                now.subList(0, 2 * kept).equals(reported.subList(0, 2 * kept)),
                "the reports are those of the lost site");
        Set<Object> matches = new HashSet<>();
        reported.forEach(row -> matches.add(((JsonObject) row).getValue("match")));
        require(
                now.stream().skip(2L * kept).noneMatch(row -> matches.contains(((JsonObject) row).getValue("match"))),
                "no id of a trade is given twice");
        site.await(
                "the history has each trade once",
                () -> site.call("history", "/history/query", token("operator"), QUERY)
                        .filter(answer -> String.valueOf(answer.getJsonArray("rows")
                                        .getJsonArray(0)
                                        .getValue(0))
                                .equals(String.valueOf(trades.get())))
                        .isPresent());
        site.await(
                "the reconciliation is clean",
                () -> site.call("reporting", "/reports/reconciliation", token("operator"), "")
                        .filter(answer -> answer.getJsonArray("rows").isEmpty())
                        .isPresent());
        context.report(
                "timeline " + timeline + " has kept " + restored.size() + " of " + outputs.size() + " outputs and "
                        + kept + " of " + reported.size() / 2 + " trades, with exact reports and history, and new ids");
        return kept;
    }

    private void start(MarketSite site, String... settings) throws IOException {
        List<String> command = new ArrayList<>(
                cluster
                        ? List.of(
                                "start",
                                "all",
                                "--trading",
                                "--groups=web",
                                "--web=1",
                                archive(),
                                "--exchange.archive-interval=2s")
                        : List.of("run"));
        site.start(command, settings);
    }

    private void signIn(MarketSite site) {
        Map<String, String> signedIn = new HashMap<>();
        for (String user : List.of("operator", "buyer", "seller")) {
            String login = JsonObject.of("user", user, "password", password).encode();
            JsonObject session = site.call("gateway", "/session", "", login)
                    .orElseThrow(() -> new IllegalStateException(user + " cannot sign in"));
            signedIn.put(user, session.getString("accessToken"));
        }
        tokens = signedIn;
    }

    private void trade(MarketSite site, int count) {
        for (int i = 0; i < count; i++) {
            for (String side : List.of("sell", "buy")) {
                JsonObject order = JsonObject.of(
                        "symbol",
                        FixMarket.SYMBOL,
                        "side",
                        side,
                        "orderType",
                        "limit",
                        "quantity",
                        "1",
                        "price",
                        "" + FixMarket.PRICE);
                JsonObject answer = call(site, "/order", side + "er", order);
                require(ids.add("order " + answer.getValue("id")), "no id is given twice: " + answer);
            }
            trades.incrementAndGet();
        }
    }

    private void deposit(MarketSite site, int amount) {
        Object account = site.call("gateway", "/account", token("buyer"), "")
                .orElseThrow()
                .getValue("account");
        JsonObject answer = call(
                site,
                "/deposits",
                "operator",
                JsonObject.of("account", account, "asset", "CHF", "amount", amount, "reference", "r" + ids.size()));
        require(ids.add("transfer " + answer.getValue("id")), "no id is given twice: " + answer);
    }

    private JsonObject call(MarketSite site, String path, String user, JsonObject body) {
        return site.call("gateway", path, token(user), body.encode())
                .orElseThrow(() -> new IllegalStateException(path + " has failed for " + user + ": " + body));
    }

    /** Returns both sides of all trades, oldest first, once the reports have caught up. */
    private List<Object> report(MarketSite site) {
        List<Object> rows = new ArrayList<>();
        site.await("the report has all " + trades + " trades", () -> {
            rows.clear();
            for (String after = ""; after != null; ) {
                String path = "/reports/trades?limit=1000&symbol=" + FixMarket.SYMBOL + after;
                JsonObject page = site.call("reporting", path, token("operator"), "")
                        .orElse(JsonObject.of("rows", JsonArray.of()));
                page.getJsonArray("rows").forEach(rows::add);
                after = page.getString("next") == null ? null : "&after=" + page.getString("next");
            }
            return rows.size() == 2 * trades.get();
        });
        return rows.reversed();
    }

    /** Kills a site, and returns the outputs that it had. */
    private List<String> lose(MarketSite site) throws IOException {
        site.archiveClasses();
        site.close();
        return outputs(site);
    }

    /** Returns the outputs of the node that has the most outputs. */
    private List<String> outputs(MarketSite site) throws IOException {
        List<String> longest = List.of();
        MessageText text = new MessageText();
        for (Path node : nodes()) {
            Path whole = folder.resolve("whole");
            IoUtil.delete(whole.toFile(), true);
            // A restored node begins with a snapshot, so the earlier journal comes from the backup.
            ArchiveContents ofNode = ArchiveContents.read(site.resolve(node.toString()));
            JournalArchive.in(whole)
                    .add(ArchiveContents.read(Backup.open(backups).archive()).followedBy(ofNode));
            List<String> outputs = new ArrayList<>();
            BoundedReplay.run(
                    whole, BoundedReplay.Range.ALL, (buffer, offset, length) -> outputs.add(text.text(buffer, offset)));
            longest = outputs.size() > longest.size() ? outputs : longest;
        }
        return longest;
    }

    private List<Path> nodes() {
        return Site.of(cluster ? SiteLayout.TRADING : SiteLayout.PLAIN, Settings.of(Map.of()))
                .nodes();
    }

    private String archive() {
        return "--exchange.archive=" + folder.resolve("archive");
    }

    private String token(String user) {
        return tokens.getOrDefault(user, "");
    }

    private MarketSite site(String name) throws IOException {
        sites.add(new MarketSite(folder.resolve(name), context));
        return sites.getLast();
    }

    private static void require(boolean condition, String what) {
        if (!condition) {
            throw new IllegalStateException("not true: " + what);
        }
    }
}
