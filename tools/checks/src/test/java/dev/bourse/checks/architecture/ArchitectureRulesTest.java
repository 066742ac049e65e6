package dev.bourse.checks.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Each rule finds the test class that violates it, and no other test class. */
class ArchitectureRulesTest {
    private static final String ROOT = "dev.bourse.checks.violation";
    private static final JavaClasses CLASSES =
            new ClassFileImporter().importUrl(ArchitectureRulesTest.class.getResource("/" + ROOT.replace('.', '/')));

    private final ArchitectureRules rules = new ArchitectureRules(ROOT, ArchitectureRulesTest::isWiring, Set.of());

    @Test
    void coreCodeThatUsesAFrameworkIsFound() {
        assertThat(offenders(rules.coreUsesNoFramework())).containsExactly("FrameworkUser", "VerticleInCore");
    }

    @Test
    void coreCodeThatUsesFilesOrPrintsIsFound() {
        assertThat(offenders(rules.coreDoesNoInputOrOutput())).containsExactly("FileReader", "Printer");
    }

    @Test
    void coreCodeThatStartsAThreadIsFound() {
        assertThat(offenders(rules.coreUsesNoThreads())).containsExactly("ThreadStarter");
    }

    @Test
    void coreCodeThatReadsAClockIsFoundEvenByMethodReference() {
        assertThat(offenders(rules.coreReadsNoClock())).containsExactly("ClockReader", "InstantReader");
    }

    @Test
    void coreCodeThatDrawsAnUnseededRandomNumberIsFound() {
        assertThat(offenders(rules.coreDrawsNoRandomNumber())).containsExactly("RandomUser");
    }

    @Test
    void coreCodeThatDependsOnWiringIsFound() {
        assertThat(offenders(rules.coreDependsOnCoreOnly())).containsExactly("WiringUser");
    }

    @Test
    void aTypeThatIsListedAsWiringMayBeInACorePackage() {
        var sparing =
                new ArchitectureRules(ROOT, ArchitectureRulesTest::isWiring, Set.of(ROOT + ".core.FrameworkUser"));
        assertThat(offenders(sparing.coreUsesNoFramework())).containsExactly("VerticleInCore");
    }

    @Test
    void codeThatReadsTheTimeOfDayIsFoundExceptTheClock() {
        assertThat(offenders(rules.timeOfDayComesFromTheClock(ROOT + ".wiring.SystemClock")))
                .containsExactly("InstantReader", "TimeReader");
    }

    @Test
    void codeThatStartsAProcessIsFound() {
        assertThat(offenders(rules.onlyChildProcessStartsProcesses())).containsExactly("ProcessStarter");
    }

    @Test
    void aSecondCopyOfAMechanismIsFound() {
        assertThat(List.of(
                        ForbiddenCalls.RENAME_A_FILE,
                        ForbiddenCalls.LOCK_A_FILE,
                        ForbiddenCalls.MULTIPLY_TO_128_BITS,
                        ForbiddenCalls.SERVE_HTTP))
                .allSatisfy(call -> assertThat(offenders(rules.only(call, List.of("wiring.Main"))))
                        .containsExactly("SecondCopy"));
    }

    @Test
    void codeThatSleepsIsFound() {
        assertThat(offenders(rules.noCodeSleeps())).containsExactly("Snoozer");
    }

    @Test
    void codeThatReadsAPendingFutureIsFoundExceptInHandlers() {
        assertThat(offenders(rules.noCodeReadsAPendingFuture())).containsExactly("PendingReader");
    }

    @Test
    void codeThatBlocksForAFutureIsFoundUnlessItIsAllowed() {
        assertThat(offenders(rules.noCodeBlocksForAFuture(ROOT + ".wiring.Main")))
                .containsExactly("Blocker");
    }

    @Test
    void aVerticleInCoreCodeIsFound() {
        assertThat(offenders(rules.verticlesAreInWiringPackages())).containsExactly("VerticleInCore");
    }

    @Test
    void packageCyclesAreFound() {
        assertThat(offenders(rules.noPackageCycles())).contains("Left", "Right").doesNotContain("Snoozer", "Page");
    }

    @Test
    void sharedCodeThatDependsOnAGroupIsFound() {
        assertThat(offenders(rules.sharedDependsOnNoGroup())).containsExactly("GroupUser");
    }

    @Test
    void aGroupThatDependsOnAnotherIsFound() {
        assertThat(offenders(rules.groupDependsOnSharedOnly("state"))).containsExactly("NeighbourUser");
    }

    @Test
    void exchangeCodeThatDependsOnALaterModuleIsFound() {
        assertThat(offenders(rules.exchangeCoreDependsOnNeitherClientNorNode())).containsExactly("ClientUser");
        assertThat(offenders(rules.exchangeClientDependsOnNoNode())).containsExactly("NodeUser");
    }

    @Test
    void aDialectThatBypassesItsInterfaceIsFound() {
        assertThat(offenders(rules.dialectUsesOnlyItsInterface("state"))).containsExactly("NeighbourUser");
    }

    @Test
    void codeThatDependsOnADialectIsFound() {
        assertThat(offenders(rules.nothingDependsOnDialect("web"))).contains("NeighbourUser");
    }

    @Test
    void aProductThatDependsOnALaterOneIsFound() {
        assertThat(offenders(rules.signalServiceUsesNoExchange())).containsExactly("ExchangeUser");
        assertThat(offenders(rules.exchangeUsesNoSandbox())).containsExactly("SandboxUser");
    }

    @Test
    void aSandboxThatNeedsANodeIsFound() {
        assertThat(offenders(rules.sandboxStandsAlone())).containsExactly("NodeStarter");
    }

    private static boolean isWiring(String name) {
        return !name.equals("core");
    }

    private static List<String> offenders(ArchRule rule) {
        String report =
                String.join("\n", rule.evaluate(CLASSES).getFailureReport().getDetails());
        return CLASSES.stream()
                .filter(type -> report.contains("<" + type.getName()) && isOrigin(report, type))
                .map(JavaClass::getSimpleName)
                .sorted()
                .toList();
    }

    /**
     * A detail starts with the element that violates the rule, such as {@code Class <a.B> ...} or {@code Method
     * <a.B.c()> ...}.
     */
    private static boolean isOrigin(String report, JavaClass type) {
        return report.lines()
                .map(String::strip)
                .anyMatch(line ->
                        line.matches("^(- )?\\w+( \\w+)? <" + type.getName().replace(".", "\\.") + "\\b.*"));
    }
}
