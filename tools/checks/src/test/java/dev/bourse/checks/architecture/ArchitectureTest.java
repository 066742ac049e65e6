package dev.bourse.checks.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import dev.bourse.checks.Repository;
import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Applies the rules of the architecture to all production code. {@link ArchitectureRulesTest} tests the rules. */
class ArchitectureTest {
    private static final String ROOT = "dev.bourse";
    private static final String EXCHANGE_CORE = ROOT + ".exchange.core";
    private static final JavaClasses CLASSES = new ClassFileImporter().importPaths(classFolders("classes"));

    /** These count or pass on single kinds of outputs, and keep no orders, balances or listings. */
    private static final Set<String> READERS_WITHOUT_TOPIC = Set.of(
            ROOT + ".chaos.outputs.CommittedLog$Ids",
            ROOT + ".cli.simulate.SimulationFiles",
            ROOT + ".backtest.Broker$Marks",
            ROOT + ".backtest.CoreAccount",
            ROOT + ".simulator.SimulatedExchange$Refusals",
            ROOT + ".simulator.facts.MarketFacts");

    private final ArchitectureRules rules = new ArchitectureRules(ROOT, Packages::isWiring, Packages.WIRING_IN_CORE);

    @Test
    void theRulesCoverAllModulesAndManyCorePackages() {
        assertThat(packages().stream().map(name -> name.split("\\.")[0]))
                .contains("platform", "market", "data", "state", "exchange", "bench");
        assertThat(packages().stream().filter(name -> !Packages.isWiring(name)))
                .contains(
                        "platform.flow",
                        "market.message",
                        "files.format",
                        "state.bar",
                        "exchange.matching",
                        "exchange.core")
                .hasSizeGreaterThan(15);
        assertThat(Packages.WIRING_IN_CORE).allMatch(CLASSES::contain);
    }

    /** Any member may have to read a value of a map, and only {@code platform} is in every jar. */
    @Test
    void valuesOfTheClusterAreShared() {
        assertThat(CLASSES.stream()
                        .filter(type -> type.isRecord() && type.isAssignableTo(Serializable.class))
                        .map(type -> type.getName()))
                .isNotEmpty()
                .allMatch(name -> name.startsWith(ROOT + ".platform.") || name.startsWith(ROOT + ".market."));
    }

    /**
     * An API that wrote the command itself could forget a field. Only generators of load do so, to allocate nothing.
     */
    @Test
    void noApiEncodesAnOrderItself() {
        ArchRuleDefinition.noClasses()
                .that()
                .resideInAnyPackage(ROOT + ".gateway..", ROOT + ".fix..", ROOT + ".dialect..", ROOT + ".standalone..")
                .should()
                .accessClassesThat()
                .haveNameMatching(ROOT + ".exchange.protocol.PlaceOrder(WithOptions)?Encoder")
                .because("every API fills a NewOrder, which writes the command")
                .check(CLASSES);
    }

    /** Only the package {@code gateway} itself, which wires the two, may know both. */
    @Test
    void tradingDoesNotDependOnTheBackOffice() {
        String backOffice = ROOT + ".gateway.backoffice..";
        ArchRuleDefinition.noClasses()
                .that()
                .resideInAnyPackage(ROOT + ".gateway..", ROOT + ".fix..", ROOT + ".dialect..")
                .and()
                .resideOutsideOfPackages(ROOT + ".gateway", backOffice)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        backOffice, ROOT + ".admin.users", ROOT + ".admin.alerts", ROOT + ".admin.console..")
                .because("the way of an order can be read and changed without the back office")
                .check(CLASSES);
    }

    /** The compiler only finds a forgotten output in a reader that implements the listener of its topic. */
    @Test
    void everyReaderOfOutputsHasATopicAndEveryTopicHasAReader() {
        JavaClass listener = CLASSES.get(ROOT + ".exchange.protocol.OutputListener");
        List<JavaClass> topics = listener.getPackage().getClasses().stream()
                .filter(type -> !type.equals(listener) && type.isAssignableTo(listener.getName()))
                .toList();
        List<JavaClass> readers = CLASSES.stream()
                .filter(type -> !type.isInterface() && type.isAssignableTo(listener.getName()))
                .filter(type -> type.getMethods().stream()
                        .anyMatch(method -> method.getName().matches("on(?!Header$)[A-Z].*")))
                .filter(type -> !READERS_WITHOUT_TOPIC.contains(type.getName()))
                .toList();

        assertThat(READERS_WITHOUT_TOPIC).allMatch(CLASSES::contain);
        assertThat(readers)
                .isNotEmpty()
                .allMatch(reader -> topics.stream().anyMatch(topic -> reader.isAssignableTo(topic.getName())));
        assertThat(topics)
                .isNotEmpty()
                .allMatch(topic -> readers.stream().anyMatch(reader -> reader.isAssignableTo(topic.getName())));
    }

    /** The methods of these interfaces do nothing by default, because most readers need only a few. */
    @ParameterizedTest
    @CsvSource({
        "gateway.model.ModelSeed, exchange.state.ExchangeStateVisitor",
        "marketdata.feed.EventEncoder, marketdata.market.MarketListener"
    })
    void aCompleteReaderOverridesEveryMethod(String reader, String callbacks) {
        JavaClass type = CLASSES.get(ROOT + "." + callbacks);

        assertThat(signatures(CLASSES.get(ROOT + "." + reader)))
                .as("the methods of %s. Also check whether the others need a new one: %s", reader, type.getSubclasses())
                .containsAll(signatures(type));
    }

    private static List<String> signatures(JavaClass type) {
        return type.getMethods().stream()
                .map(method -> method.getName() + method.getDescriptor())
                .toList();
    }

    @Test
    void coreUsesNoFramework() {
        rules.coreUsesNoFramework().check(CLASSES);
    }

    @Test
    void coreDoesNoInputOrOutput() {
        rules.coreDoesNoInputOrOutput().check(CLASSES);
    }

    @Test
    void coreUsesNoThreads() {
        rules.coreUsesNoThreads().check(CLASSES);
    }

    @Test
    void coreReadsNoClock() {
        rules.coreReadsNoClock().check(CLASSES);
    }

    @Test
    void coreDrawsNoRandomNumber() {
        rules.coreDrawsNoRandomNumber().check(CLASSES);
    }

    @Test
    void coreDependsOnCoreOnly() {
        rules.coreDependsOnCoreOnly().check(CLASSES);
    }

    @Test
    void durationsAreMonotonic() {
        rules.durationsAreMonotonic(Packages.STAMPING).check(CLASSES);
        rules.aeronHasMonotonicClocks().check(CLASSES);
    }

    @Test
    void timeOfDayComesFromTheClock() {
        rules.timeOfDayComesFromTheClock(Packages.CLOCKS).check(CLASSES);
    }

    @Test
    void onlyChildProcessStartsProcessesEvenInTests() {
        JavaClasses tests = new ClassFileImporter()
                .withImportOption(location -> !location.contains("/violation/") && mentionsProcesses(location))
                .importPaths(classFolders("test-classes"));

        rules.onlyChildProcessStartsProcesses().check(CLASSES);
        rules.onlyChildProcessStartsProcesses().check(tests);
    }

    @Test
    void filesAreRenamedAndFoldersAreLockedInOneWay() {
        rules.only(ForbiddenCalls.RENAME_A_FILE, List.of("platform.file.AtomicFiles"))
                .check(CLASSES);
        // The installer and the command test run before the platform is built, and wait for their turn.
        rules.only(
                        ForbiddenCalls.LOCK_A_FILE,
                        List.of("platform.file.FolderLock", "programs.Installer", "cli.develop.TestCommand"))
                .check(CLASSES);
    }

    @Test
    void everyHttpServerHasTheSameChecksAndLimits() {
        // The others stand in for a peer or a venue in a measurement.
        rules.only(
                        ForbiddenCalls.SERVE_HTTP,
                        List.of(
                                "platform.http.HttpListener",
                                "bench.cluster.BareBridge",
                                "bench.gateway.NullServer",
                                "chaos.venue.ReplayVenue"))
                .check(CLASSES);
    }

    @Test
    void thereIsOneWideSum() {
        List<String> owners = List.of(
                "market.arithmetic.WideSum",
                // Single products and a hash, which are no sums.
                "market.arithmetic.WideDivision",
                "exchange.account.Money",
                "exchange.core.money.Fees",
                "exchange.core.sequence.ClientId",
                "exchange.margin.Portfolio",
                "files.format.Digits",
                // Bars keep the words of their sums in their own fields and bytes, because there are millions of them.
                "state.bar.MutableBar",
                "state.bar.ClosedBars");
        rules.only(ForbiddenCalls.MULTIPLY_TO_128_BITS, owners).check(CLASSES);
    }

    @Test
    void noCodeSleeps() {
        rules.noCodeSleeps().check(CLASSES);
    }

    @Test
    void noCodeReadsAPendingFuture() {
        rules.noCodeReadsAPendingFuture().check(CLASSES);
    }

    @Test
    void noCodeBlocksForAFuture() {
        rules.noCodeBlocksForAFuture(Packages.MAY_BLOCK).check(CLASSES);
    }

    @Test
    void verticlesAreInWiringPackages() {
        rules.verticlesAreInWiringPackages().check(CLASSES);
    }

    @Test
    void noPackageCycles() {
        rules.noPackageCycles().check(CLASSES);
    }

    @Test
    void sharedDependsOnNoGroup() {
        rules.sharedDependsOnNoGroup().check(CLASSES);
    }

    @Test
    void exchangeCoreDependsOnNeitherClientNorNode() {
        rules.exchangeCoreDependsOnNeitherClientNorNode().check(CLASSES);
    }

    @Test
    void aLayerOfTheExchangeCoreDependsOnlyOnThoseBelowIt() {
        List<String> layers = Stream.of(
                        "sequence", "table", "output", "money", "order", "admission", "action", "phase", "command")
                .map(layer -> EXCHANGE_CORE + "." + layer)
                .toList();
        assertThat(packages().stream().map(name -> ROOT + "." + name))
                .filteredOn(name -> name.startsWith(EXCHANGE_CORE + "."))
                .containsExactlyInAnyOrderElementsOf(layers);

        for (int i = 0; i < layers.size(); i++) {
            Stream<String> above = Stream.concat(layers.stream().skip(i + 1L), Stream.of(EXCHANGE_CORE));
            ArchRuleDefinition.noClasses()
                    .that()
                    .resideInAPackage(layers.get(i))
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(above.toArray(String[]::new))
                    .check(CLASSES);
        }
    }

    @Test
    void noClassOfTheExchangeCoreIsInACycle() {
        // These link back to the records or the table that hold them, as an exit does to its position.
        Set<String> linked = Set.of("CoreInstrument", "ContingentOrder", "ShortPosition", "ClientIdIndex");
        SliceAssignment byFile = new SliceAssignment() {
            @Override
            public SliceIdentifier getIdentifierOf(JavaClass type) {
                String file = type.getName().replaceFirst("\\$.*", "");
                return file.startsWith(EXCHANGE_CORE + ".") && !linked.contains(file.replaceFirst(".*\\.", ""))
                        ? SliceIdentifier.of(file)
                        : SliceIdentifier.ignore();
            }

            @Override
            public String getDescription() {
                return "the classes of the exchange core";
            }
        };

        SlicesRuleDefinition.slices()
                .assignedFrom(byFile)
                .should()
                .beFreeOfCycles()
                .check(CLASSES);
    }

    @Test
    void exchangeClientDependsOnNoNode() {
        rules.exchangeClientDependsOnNoNode().check(CLASSES);
    }

    static Set<String> existingGroups() {
        return ArchitectureRules.groups().stream()
                .filter(group -> packages().stream().anyMatch(name -> Packages.covers(group + "..", name)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @ParameterizedTest
    @MethodSource("existingGroups")
    void aGroupDependsOnSharedOnly(String group) {
        rules.groupDependsOnSharedOnly(group).check(CLASSES);
    }

    static List<String> dialects() {
        return Packages.DIALECTS;
    }

    @ParameterizedTest
    @MethodSource("dialects")
    void aDialectMeetsTheRestOnlyInItsInterface(String dialect) {
        rules.dialectUsesOnlyItsInterface(dialect).check(CLASSES);
        rules.nothingDependsOnDialect(dialect).check(CLASSES);
    }

    @Test
    void theSandboxStandsAlone() {
        rules.sandboxStandsAlone().check(CLASSES);
    }

    private static Set<String> packages() {
        return CLASSES.stream()
                .filter(type -> !type.getSimpleName().equals("package-info"))
                .map(JavaClass::getPackageName)
                .map(name -> name.substring(ROOT.length() + 1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Importing all tests would take seconds. */
    private static boolean mentionsProcesses(Location type) {
        try {
            return Files.readString(Path.of(type.asURI()), StandardCharsets.ISO_8859_1)
                    .contains("java/lang/Process");
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Not the class path, on which the manifests name each jar many times. */
    private static List<Path> classFolders(String name) {
        try {
            return Pattern.compile("<module>(.+)</module>")
                    .matcher(Files.readString(Repository.root().resolve("pom.xml")))
                    .results()
                    .map(module -> Repository.root().resolve(module.group(1)).resolve("target/" + name))
                    .toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
