package dev.bourse.checks.document;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.admin.AdminGroup;
import dev.bourse.classification.ClassificationGroup;
import dev.bourse.data.DataGroup;
import dev.bourse.dialect.DialectGroup;
import dev.bourse.exchange.ExchangeGroup;
import dev.bourse.fix.FixGroup;
import dev.bourse.gateway.GatewayGroup;
import dev.bourse.history.HistoryGroup;
import dev.bourse.marketdata.MarketDataGroup;
import dev.bourse.platform.config.Setting;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.launch.Group;
import dev.bourse.reporting.ReportingGroup;
import dev.bourse.standalone.servers.ServersGroup;
import dev.bourse.standalone.trading.TradingGroup;
import dev.bourse.state.StateGroup;
import dev.bourse.web.WebGroup;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code docs/reference/settings.md} lists every setting of every process. */
class SettingsDocumentTest {
    private static final String STANDALONE = "standalone";
    private static final int PROCESSES = 11;
    /** Each feed reads its settings only if it is used. */
    private static final List<String> ALL_FEEDS =
            List.of("--data.feed=exchange,file,generator,http,poll,tcp,alpaca:A,binance:A,coinbase:A,kraken:A");

    private static final Pattern GUARDS =
            Pattern.compile("^(market|payments|identity|management|sessions|node|redis)\\."
                    + "|(port|answer|retention|access-lifetime|refresh-lifetime|signature-window|sync-level"
                    + "|\\.exchange)$|password|attempts|factor|second-operator|approv|webhook|retained");

    /** A setting, and its default in each process that reads it. */
    private record Row(Setting setting, Map<String, String> defaults) {}

    @Test
    void everySettingHasAMeaning() {
        assertThat(rows().values().stream()
                        .map(Row::setting)
                        .filter(setting -> setting.meaning().isEmpty()))
                .as("settings without a line in settings.properties")
                .isEmpty();
    }

    @Test
    void noTwoListenersHaveTheSameDefaultPort() {
        assertThat(rows().values().stream()
                        .filter(row -> row.setting().key().matches(".*[.-]port"))
                        .flatMap(row -> row.defaults().values().stream().distinct())
                        // This default opens no listener.
                        .filter(port -> !port.equals("-1")))
                .contains("8080", "9080")
                .doesNotHaveDuplicates();
    }

    /** A number, a time or a choice can name nothing. Free text can, so somebody must have looked at each. */
    @Test
    void noSharedSettingCanNameAFileAProgramAnAddressOrASecret() {
        assertThat(shared().filter(setting -> !setting.allowed().matches("(an integer|a duration|one of) .*"))
                        .map(Setting::key))
                .containsExactly(
                        "classification.engines",
                        "data.feed",
                        "data.file.speed",
                        "exchange.confirm-clock",
                        "latency.thresholds",
                        "log.levels",
                        "routing.fees",
                        "state.bars",
                        "state.derived",
                        "state.indicators",
                        "state.lookbacks");
    }

    @Test
    void noSharedSettingIsAPortOrGuardsAccessMoneyOrRecords() {
        assertThat(shared().map(Setting::key))
                .isNotEmpty()
                .noneMatch(GUARDS.asPredicate())
                .doesNotContain("market.simulated");
    }

    private static Stream<Setting> shared() {
        return rows().values().stream().map(Row::setting).filter(setting -> Setting.isShared(setting.key()));
    }

    @Test
    void theTableMatchesTheCode() throws Exception {
        new GeneratedTables("docs/reference/settings.md", "<!-- Tables from the options in the code -->")
                .assertEqual(tables(rows()));
    }

    private static Map<String, Row> rows() {
        Map<String, Row> rows = new TreeMap<>();
        processes().forEach((process, groups) -> {
            List<String> arguments = groups[0] instanceof DataGroup ? ALL_FEEDS : List.of();
            for (Setting setting :
                    Application.settings(arguments, Map.of(), groups).declared()) {
                rows.computeIfAbsent(setting.key(), key -> new Row(setting, new LinkedHashMap<>()))
                        .defaults()
                        .put(process, setting.fallback());
            }
        });
        return rows;
    }

    private static Map<String, Group[]> processes() {
        Map<String, Group[]> processes = new LinkedHashMap<>();
        List<Group> groups = List.of(
                new DataGroup(),
                new StateGroup(),
                new ClassificationGroup(),
                new WebGroup(),
                new AdminGroup(),
                new ExchangeGroup(),
                DialectGroup.including(new GatewayGroup()),
                new MarketDataGroup(settings -> {
                    throw new IllegalStateException("this test starts no groups");
                }),
                new HistoryGroup(),
                new ReportingGroup(),
                new FixGroup());
        groups.forEach(group -> processes.put(group.name(), new Group[] {group}));
        TradingGroup trading = new TradingGroup(ended -> {});
        processes.put(STANDALONE, new Group[] {new ServersGroup(), new DataGroup(trading::feed), trading});
        return processes;
    }

    private static String tables(Map<String, Row> rows) {
        StringBuilder out = new StringBuilder();
        String component = "";
        for (Row row : rows.values()) {
            Setting setting = row.setting();
            String next = setting.key().split("\\.")[0];
            if (!next.equals(component)) {
                out.append("\n## ").append(next).append("\n\n");
                out.append("| key | default | allowed | meaning | read by | shared |\n|---|---|---|---|---|---|\n");
                component = next;
            }
            out.append("| `%s` | %s | %s | %s | %s | %s |%n"
                    .formatted(
                            setting.key(),
                            defaults(row.defaults()),
                            allowed(setting),
                            setting.meaning(),
                            readers(row.defaults().keySet()),
                            Setting.isShared(setting.key()) ? "yes" : "no"));
        }
        return out.toString();
    }

    /** The defaults. If processes differ, a default that only one process has is followed by its name. */
    private static String defaults(Map<String, String> byProcess) {
        return new LinkedHashSet<>(byProcess.values())
                .stream()
                        .map(value -> {
                            List<String> processes = byProcess.keySet().stream()
                                    .filter(process -> value.equals(byProcess.get(process)))
                                    .toList();
                            return code(value)
                                    + (processes.size() == 1 && byProcess.size() > 1 ? " " + processes.getFirst() : "");
                        })
                        .filter(text -> !text.isEmpty())
                        .collect(Collectors.joining(", "));
    }

    private static String code(String value) {
        return value.isEmpty() ? "" : "`" + value + "`";
    }

    /** The allowed values, without the parts that the document explains once for all settings. */
    private static String allowed(Setting setting) {
        return setting.allowed()
                .replace("an integer from ", "")
                .replace("a duration from ", "")
                .replace("a comma-separated list", "a list")
                .replace("any string", "text")
                .replaceFirst(" with a unit.*", "")
                .replace("to " + Long.MAX_VALUE, "or more")
                .replace(Long.MIN_VALUE + " or more", "any number");
    }

    private static String readers(Set<String> processes) {
        if (processes.size() == PROCESSES) {
            return "all";
        }
        return processes.stream()
                .filter(process -> processes.size() == 1 || !process.equals(STANDALONE))
                .collect(Collectors.joining(", "));
    }
}
