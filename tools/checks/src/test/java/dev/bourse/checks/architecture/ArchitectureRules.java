package dev.bourse.checks.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.conditions.ArchConditions.accessTargetWhere;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.Timer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The rules of the architecture for any root package. So the tests can also apply them to packages with violations. */
final class ArchitectureRules {
    private static final String[] FRAMEWORKS = {
        "io.vertx..",
        "com.hazelcast..",
        "io.aeron..",
        "io.netty..",
        "io.micrometer..",
        "org.slf4j..",
        "ch.qos.logback.."
    };
    private static final String[] INPUT_AND_OUTPUT = {
        "java.io..", "java.nio.file..", "java.nio.channels..", "java.net..", "java.net.http.."
    };
    /** Allowed types in forbidden packages, because they start no thread and open no file or connection. */
    private static final Set<String> ALLOWED = Set.of(
            "java.util.concurrent.TimeUnit",
            "java.io.IOException",
            // The payload of an engine, which the caller opens.
            "java.io.InputStream",
            "java.io.UncheckedIOException",
            "java.io.Serializable",
            "java.io.ObjectInputFilter",
            // Parsed only from numeric addresses, without a lookup.
            "java.net.InetAddress",
            "java.net.UnknownHostException");
    /** Types whose random number generator only returns a given seed. */
    private static final Set<String> SEEDED = Set.of("dev.bourse.platform.access.SigningKey");

    /** The groups of processes. Each may depend on {@code platform}, but not on another group. */
    private static final List<String> GROUPS = List.of(
            "data",
            "state",
            "classification",
            "web",
            "admin",
            "exchange",
            "gateway",
            "marketdata",
            "reporting",
            "history",
            "fix",
            "dialect");

    /** The groups that send commands to the exchange or read its outputs. They may depend on its client. */
    private static final Set<String> CLIENTS =
            Set.of("data", "gateway", "marketdata", "reporting", "history", "fix", "dialect");

    /**
     * The packages of the exchange's module core. {@link #EXCHANGE_CLIENT} has those of its client. All others belong
     * to its node.
     */
    private static final List<String> EXCHANGE_CORE = List.of(
            "account",
            "core..",
            "driver",
            "envelope",
            "margin",
            "matching",
            "message",
            "order",
            "protocol",
            "risk",
            "schedule",
            "schema",
            "session",
            "simulation",
            "snapshot",
            "state");

    private static final List<String> EXCHANGE_CLIENT =
            List.of("access", "book", "client", "follow", "journal", "output", "wake");

    /** The values that a dialect may read, with their nested types. No model or store belongs here. */
    private static final String[] DIALECT_VALUES = {
        "exchange.account.FeeSchedule",
        "exchange.book.TickSizes",
        "exchange.margin.MarginTerms",
        "exchange.matching.TickTable",
        "exchange.order.NewOrder",
        "exchange.order.OrderChange",
        "exchange.order.OrderIds",
        "exchange.protocol.ActionKind",
        "exchange.protocol.ActionState",
        "exchange.protocol.CancelReason",
        "exchange.protocol.FeeAsset",
        "exchange.protocol.Liquidity",
        "exchange.protocol.OrderType",
        "exchange.protocol.Phase",
        "exchange.protocol.SelfTradePrevention",
        "exchange.protocol.Side",
        "exchange.protocol.TimeInForce",
        "exchange.state.CorporateAction",
        "gateway.model.Account",
        "gateway.model.AccountEvent",
        "gateway.model.Asset",
        "gateway.model.Balance",
        "gateway.model.BalanceEvent",
        "gateway.model.ListedInstrument",
        "gateway.model.MarginStatus",
        "gateway.model.Order",
        "gateway.model.Position",
        "gateway.model.Step",
        "gateway.model.Valuation",
        "marketdata.trade.AmendedTrade",
        "marketdata.trade.Trade"
    };

    /** The main libraries that {@code tools/crashtest/pom.xml} excludes. */
    private static final String[] NOT_IN_THE_SANDBOX = {
        "org.duckdb..",
        "org.apache.arrow..",
        "ai.onnxruntime..",
        "com.hazelcast..",
        "io.aeron..",
        "io.vertx.redis..",
        "io.vertx.sqlclient..",
        "io.vertx.pgclient.."
    };

    private final String root;
    private final DescribedPredicate<JavaClass> core;

    /**
     * @param root the root package
     * @param isWiring whether a package below the root is wiring. All others are core.
     * @param wiringTypes full names of types in core packages that are wiring
     */
    ArchitectureRules(String root, Predicate<String> isWiring, Collection<String> wiringTypes) {
        this.root = root;
        this.core = DescribedPredicate.describe(
                "core",
                type -> type.getPackageName().startsWith(root + ".")
                        && !isWiring.test(type.getPackageName().substring(root.length() + 1))
                        && !wiringTypes.contains(outermost(type)));
    }

    private static String outermost(JavaClass type) {
        String name = type.getName();
        int nested = name.indexOf('$');
        return nested < 0 ? name : name.substring(0, nested);
    }

    ArchRule coreUsesNoFramework() {
        return noClasses()
                .that(core)
                .should()
                .dependOnClassesThat(resideInAnyPackage(FRAMEWORKS))
                .because("core code is plain Java, and verticles do the wiring");
    }

    ArchRule coreDoesNoInputOrOutput() {
        return noClasses()
                .that(core)
                .should()
                .dependOnClassesThat(resideInAnyPackage(INPUT_AND_OUTPUT).and(not(allowedTypes())))
                .because("core code only computes values from values");
    }

    ArchRule coreUsesNoThreads() {
        DescribedPredicate<JavaClass> threads = resideInAPackage("java.util.concurrent..")
                .or(belongToAnyOf(Thread.class, ThreadLocal.class, Timer.class, Process.class))
                .and(not(allowedTypes()));
        return noClasses()
                .that(core)
                .should()
                .dependOnClassesThat(threads)
                .because("core code runs on the thread of its caller");
    }

    ArchRule coreReadsNoClock() {
        return noClasses()
                .that(core)
                .should(accessTargetWhere(ForbiddenCalls.READ_A_CLOCK))
                .because("the caller passes the time");
    }

    ArchRule coreDrawsNoRandomNumber() {
        return noClasses()
                .that(core)
                .and(DescribedPredicate.describe("draw without a seed", type -> !SEEDED.contains(outermost(type))))
                .should(accessTargetWhere(ForbiddenCalls.DRAW_A_RANDOM_NUMBER))
                .because("the same input must give the same output");
    }

    ArchRule coreDependsOnCoreOnly() {
        return noClasses()
                .that(core)
                .should()
                .dependOnClassesThat(resideInAPackage(root + "..").and(not(core)))
                .because("wiring depends on core code, and not the reverse");
    }

    ArchRule timeOfDayComesFromTheClock(String... clocks) {
        return noClasses()
                .that(resideInAPackage(root + ".."))
                .and(DescribedPredicate.describe(
                        "are no clock", type -> !List.of(clocks).contains(outermost(type))))
                .should(accessTargetWhere(ForbiddenCalls.READ_THE_TIME_OF_DAY))
                .because("a clock is a parameter, so that a test can use its own");
    }

    /** Timeouts and rate limits count nanoseconds, so these are the sign of a duration. */
    ArchRule durationsAreMonotonic(String... stamping) {
        return noClasses()
                .that(resideInAPackage(root + ".."))
                .and(DescribedPredicate.describe(
                        "compare no times with other processes",
                        type -> !List.of(stamping).contains(outermost(type))))
                .should(accessTargetWhere(ForbiddenCalls.READ_NANOSECONDS_OF_THE_DAY))
                .because("the time of day can jump, so a duration comes from Clock.monotonicNanos");
    }

    ArchRule aeronHasMonotonicClocks() {
        return noClasses()
                .that(resideInAPackage(root + ".."))
                .and()
                .doNotHaveSimpleName("AeronContexts")
                .should(accessTargetWhere(ForbiddenCalls.USE_THE_CLOCKS_OF_AERON))
                .because("a step of the clock or a pause would end its clients. Begin with AeronContexts");
    }

    ArchRule onlyChildProcessStartsProcesses() {
        // The commands for developers run before the platform is built.
        return noClasses()
                .that(not(resideInAPackage(root + ".cli.develop")))
                .and()
                .doNotHaveFullyQualifiedName(root + ".platform.process.ChildProcess")
                .and()
                // The installer runs before the platform is built.
                .doNotHaveFullyQualifiedName(root + ".programs.Subprocess")
                .and()
                // A library for other people's tests, which must not bring the platform along.
                .doNotHaveFullyQualifiedName(root + ".junit.SandboxProcess")
                .and()
                // It plays a foreign program, and runs without the platform.
                .doNotHaveFullyQualifiedName(root + ".crashtest.command.SealProbe")
                .should(accessTargetWhere(ForbiddenCalls.START_A_PROCESS))
                .because("all child processes start in one way");
    }

    /**
     * A mechanism exists once.
     *
     * @param call what every copy of the mechanism would have to do
     * @param owners names below the root of the classes that may do it
     */
    ArchRule only(DescribedPredicate<JavaAccess<?>> call, List<String> owners) {
        return noClasses()
                .that(DescribedPredicate.describe(
                        "are not " + owners,
                        (JavaClass type) -> !owners.contains(outermost(type).substring(root.length() + 1))))
                .should(accessTargetWhere(call))
                .because("a mechanism is built once, so use " + owners.getFirst());
    }

    ArchRule noCodeSleeps() {
        return noClasses()
                .that(resideInAPackage(root + ".."))
                // It waits for an event, and the time is only the limit.
                .and()
                .doNotHaveFullyQualifiedName(root + ".exchange.wake.Sleeper")
                .should(accessTargetWhere(ForbiddenCalls.SLEEP))
                .because("code waits for an event or uses a timer");
    }

    ArchRule noCodeReadsAPendingFuture() {
        return noClasses()
                .that(resideInAPackage(root + ".."))
                .should(accessTargetWhere(ForbiddenCalls.READ_A_FUTURE_OUTSIDE_OF_A_HANDLER))
                .because("a future has no result before its handler runs");
    }

    ArchRule noCodeBlocksForAFuture(String... allowed) {
        return noClasses()
                .that(resideInAPackage(root + ".."))
                .and(DescribedPredicate.describe(
                        "may not block", type -> !List.of(allowed).contains(outermost(type))))
                .should(accessTargetWhere(ForbiddenCalls.BLOCK_FOR_A_FUTURE))
                .because("an event loop must never block");
    }

    ArchRule verticlesAreInWiringPackages() {
        return noClasses()
                .that(core)
                .should()
                .beAssignableTo("io.vertx.core.Deployable")
                .because("a verticle has no logic of its own");
    }

    ArchRule noPackageCycles() {
        return slices().matching(root + ".(**)")
                .should()
                .beFreeOfCycles()
                .because("packages in a cycle cannot be understood separately");
    }

    ArchRule sharedDependsOnNoGroup() {
        String[] all = GROUPS.stream().map(group -> root + "." + group + "..").toArray(String[]::new);
        return noClasses()
                .that()
                .resideInAnyPackage(root + ".market..", root + ".platform..", root + ".files..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(all)
                .orShould()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        root + ".standalone..",
                        root + ".cli..",
                        root + ".backtest..",
                        root + ".simulator..",
                        root + ".bench..",
                        root + ".chaos..");
    }

    /**
     * A group depends on {@code platform}, {@code market}, {@code database}, {@code files} and, for some groups, the
     * client of the exchange. Only {@code standalone}, {@code bench} and {@code chaos} may depend on several groups.
     */
    ArchRule groupDependsOnSharedOnly(String group) {
        List<String> allowed = new ArrayList<>(List.of(
                root + "." + group + "..",
                root + ".market..",
                root + ".platform..",
                root + ".database..",
                root + ".files.."));
        if (group.equals("gateway")) {
            allowed.add(root + ".admin..");
            // The protocol that it serves.
            allowed.add(root + ".client..");
        }
        if (group.equals("fix") || group.equals("dialect")) {
            // Each adds protocols to the gateway, with its users, rights and limits.
            allowed.addAll(List.of(root + ".gateway..", root + ".admin.."));
            // Its market data comes from the same model as that of the other APIs.
            allowed.addAll(
                    List.of(root + ".marketdata.market", root + ".marketdata.trade", root + ".marketdata.candle"));
        }
        if (CLIENTS.contains(group)) {
            allowed.addAll(exchange(EXCHANGE_CORE));
            allowed.addAll(exchange(EXCHANGE_CLIENT));
        }
        return classes()
                .that()
                .resideInAPackage(root + "." + group + "..")
                .should()
                .onlyDependOnClassesThat(not(resideInAPackage(root + ".."))
                        .or(resideInAnyPackage(allowed.toArray(String[]::new)))
                        .as("are not of another group"))
                .because("groups communicate by messages");
    }

    /** Beside the interface, a dialect may only read the values that the interface hands out. */
    ArchRule dialectUsesOnlyItsInterface(String dialect) {
        Set<String> names = Set.of(packages(DIALECT_VALUES));
        DescribedPredicate<JavaClass> values =
                DescribedPredicate.describe("values", type -> names.contains(outermost(type)));
        String[] allowed = packages(dialect + "..", "dialect..", "market..", "platform..");
        return classes()
                .that()
                .resideInAnyPackage(packages(dialect + ".."))
                .should()
                .onlyDependOnClassesThat(not(resideInAPackage(root + ".."))
                        .or(resideInAnyPackage(allowed))
                        .or(values)
                        .as("are of the interface for dialects"))
                .because("rights, limits and the way of an order exist once, behind that interface");
    }

    ArchRule nothingDependsOnDialect(String dialect) {
        return noClasses()
                .that()
                .resideOutsideOfPackages(packages(dialect + ".."))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(packages(dialect + ".."))
                .because("a new dialect must change nothing outside its folder");
    }

    ArchRule sandboxStandsAlone() {
        List<String> modules = new ArrayList<>(exchange(EXCHANGE_CORE));
        modules.addAll(exchange(EXCHANGE_CLIENT));
        DescribedPredicate<JavaClass> node =
                resideInAPackage(root + ".exchange..").and(not(resideInAnyPackage(modules.toArray(String[]::new))));
        String[] absent = packages("standalone..", "cli..", "reporting..", "history..", "servers..", "database..");
        return noClasses()
                .that()
                .resideInAnyPackage(packages("sandbox..", "crashtest..", "simulator..", "dialect.."))
                .should()
                .dependOnClassesThat(node.or(resideInAnyPackage(absent)).or(resideInAnyPackage(NOT_IN_THE_SANDBOX)))
                .because("the sandbox's archive lacks them");
    }

    private String[] packages(String... belowRoot) {
        return Stream.of(belowRoot).map(name -> root + "." + name).toArray(String[]::new);
    }

    ArchRule exchangeCoreDependsOnNeitherClientNorNode() {
        return exchangeModuleDependsOn(exchange(EXCHANGE_CORE), exchange(EXCHANGE_CORE));
    }

    ArchRule exchangeClientDependsOnNoNode() {
        List<String> allowed = new ArrayList<>(exchange(EXCHANGE_CORE));
        allowed.addAll(exchange(EXCHANGE_CLIENT));
        return exchangeModuleDependsOn(exchange(EXCHANGE_CLIENT), allowed);
    }

    private ArchRule exchangeModuleDependsOn(List<String> module, List<String> allowed) {
        return noClasses()
                .that()
                .resideInAnyPackage(module.toArray(String[]::new))
                .should()
                .dependOnClassesThat(resideInAPackage(root + ".exchange..")
                        .and(not(resideInAnyPackage(allowed.toArray(String[]::new)))))
                .because("core depends on no other module, and client only on core");
    }

    private List<String> exchange(List<String> packages) {
        return packages.stream().map(name -> root + ".exchange." + name).toList();
    }

    static List<String> groups() {
        return GROUPS;
    }

    private static DescribedPredicate<JavaClass> allowedTypes() {
        return DescribedPredicate.describe(
                "allowed",
                type -> ALLOWED.contains(type.getName())
                        || type.getPackageName().equals("java.util.concurrent.atomic"));
    }
}
