package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.bourse.platform.http.Contract;
import dev.bourse.platform.process.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Generates clients from the whole contract with OpenAPI Generator, and trades with them at a real gateway. Maven
 * copies the generator to {@code target/generator}, because its own libraries must stay off the class path of tests.
 */
@Tag("long")
class GeneratedClientsIT {
    private static final Path LIBRARIES = Path.of("target/generator").toAbsolutePath();
    private static final Path TRADERS =
            Path.of("src/test/resources/generated-clients").toAbsolutePath();
    private static final Path BIN = Path.of(System.getProperty("java.home"), "bin");

    /** A short-lived JVM needs half the processor time without its second compiler. */
    private static final String QUICK = "-XX:TieredStopAtLevel=1";

    private static final String TRADED = """
        time 1700000000000000
        filled 4.0
        at 10.00
        open 8.0
        status cancelled
        accepted 10.0
        executed 4.0
        replaced 12.0
        cancelled 8.0
        position 1004.0
        refused 404\
        """;

    @TempDir
    Path client;

    private TestGateway gateway;

    @BeforeEach
    void offerFourShares() throws Exception {
        gateway = TestGateway.inMemory(Map.of());
        String operator = gateway.operator();
        gateway.openMarket(operator);
        gateway.openAccount(operator, gateway.user(operator, "ann", "trader"));
        String seller = gateway.user(operator, "bob", "trader");
        gateway.openAccount(operator, seller);
        expect(201, gateway.call("POST", "/v1/order", seller, TestGateway.order("sell", "10", "4")));
    }

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    @Test
    void aGeneratedJavaClientCompilesAndTrades() throws Exception {
        generate("-g", "java", "--library", "native");
        String libraries = LIBRARIES + "/*";
        List<String> javac =
                new ArrayList<>(List.of(BIN + "/javac", "-J" + QUICK, "-proc:none", "-cp", libraries, "-d", "classes"));
        try (Stream<Path> files = Files.walk(client.resolve("src/main/java"))) {
            files.map(Path::toString).filter(file -> file.endsWith(".java")).forEach(javac::add);
        }
        javac.add(TRADERS + "/JavaTrader.java");
        run(new ProcessBuilder(javac));

        assertThat(trade(BIN + "/java", QUICK, "-cp", "classes:" + libraries, "JavaTrader"))
                .isEqualTo(TRADED);
    }

    @Test
    void aGeneratedPythonClientTrades() throws Exception {
        String python = System.getenv().getOrDefault("PYDANTIC_PYTHON", "");
        assumeTrue(!python.isEmpty(), "PYDANTIC_PYTHON names no Python with pydantic; ./bourse test sets one up");
        generate("-g", "python");
        Files.copy(TRADERS.resolve("trader.py"), client.resolve("trader.py"));

        assertThat(trade(python, "trader.py")).isEqualTo(TRADED);
    }

    private void generate(String... language) throws Exception {
        Files.writeString(
                client.resolve("openapi.json"),
                Contract.readAll(gateway.caller).await().encode());
        ProcessBuilder generator =
                new ProcessBuilder(BIN + "/java", QUICK, "-jar", LIBRARIES + "/openapi-generator-cli.jar", "generate");
        generator
                .command()
                .addAll(List.of(
                        "-i",
                        "openapi.json",
                        "--global-property",
                        "apiTests=false,modelTests=false,apiDocs=false,modelDocs=false"));
        generator.command().addAll(List.of(language));
        run(generator);
    }

    private String trade(String... command) {
        ProcessBuilder trader = new ProcessBuilder(command);
        trader.command().addAll(List.of("http://127.0.0.1:" + gateway.port(), "ann", TestGateway.PASSWORD));
        return run(trader);
    }

    private String run(ProcessBuilder command) {
        Program.Result result = Program.run(command.directory(client.toFile()));
        assertThat(result.code()).as("%s", result.text()).isZero();
        return result.text();
    }
}
