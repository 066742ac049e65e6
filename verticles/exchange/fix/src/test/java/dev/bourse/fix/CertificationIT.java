package dev.bourse.fix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.bourse.platform.launch.Application;
import dev.bourse.platform.process.Program;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import quickfix.ConfigError;
import quickfix.DataDictionary;
import quickfix.Message;
import quickfix.MessageUtils;

/**
 * Runs the certification script as a counterparty does, and compares its messages with the standard and the document.
 */
class CertificationIT {
    private static String report = "";

    @BeforeAll
    static void certify() {
        assumeTrue(Program.run("python3", "--version").code() == 0, "python3 is missing");
        TestVenue venue = TestVenue.shared();
        String symbol = venue.instrument();
        TestVenue.Member maker = venue.trader();
        Map.of("buy", "9.99", "sell", "10.01")
                .forEach((side, price) -> venue.call(
                        maker.token(),
                        "POST",
                        "/v1/order",
                        JsonObject.of(
                                "symbol",
                                symbol,
                                "side",
                                side,
                                "orderType",
                                "limit",
                                "timeInForce",
                                "gtc",
                                "price",
                                price,
                                "quantity",
                                100)));
        TestVenue.Member client = venue.trader();
        report = Program.run(
                        "env",
                        "BOURSE_KEY=" + client.key(),
                        "BOURSE_SECRET=" + client.secret(),
                        "python3",
                        Application.root().resolve("clients/fix/certify.py").toString(),
                        "--host=127.0.0.1",
                        "--port=" + venue.port(),
                        "--symbol=" + symbol,
                        "--timeout=90",
                        "--verbose")
                .text();
        assertThat(report).endsWith("cases passed");
    }

    @TestFactory
    Stream<DynamicTest> eachCasePasses() {
        return Stream.of(report.split("\n(?=PASS |FAIL )"))
                .map(result -> DynamicTest.dynamicTest(
                        result.substring("PASS ".length(), result.indexOf('\n')),
                        () -> assertThat(result).startsWith("PASS")));
    }

    @Test
    void eachMessageOfBourseIsValidByTheStandardDictionaries() throws ConfigError {
        DataDictionary fix44 = new DataDictionary("FIX44.xml");
        DataDictionary transport = new DataDictionary("FIXT11.xml");
        DataDictionary fix50 = new DataDictionary("FIX50SP2.xml");

        assertThat(received()).isNotEmpty().allSatisfy(text -> {
            boolean old = text.startsWith("8=FIX.4.4");
            DataDictionary header = old ? fix44 : transport;
            DataDictionary body =
                    old || MessageUtils.isAdminMessage(MessageUtils.getMessageType(text)) ? header : fix50;
            Message message = new Message(text, header, body, true);
            assertThatCode(() -> body.validate(message, !old)).doesNotThrowAnyException();
        });
    }

    @Test
    void eachMessageOfBourseHasTheFieldsOfItsTable() throws IOException {
        List<DocumentedField> fields = DocumentedField.readAll();

        assertThat(received()).isNotEmpty().allSatisfy(text -> {
            String type = MessageUtils.getMessageType(text);
            List<DocumentedField> table =
                    fields.stream().filter(field -> field.belongsTo(type)).toList();
            assertThat(Stream.of(text.split("=[^\001]*\001")).map(Integer::valueOf))
                    .isSubsetOf(table.stream().map(DocumentedField::tag).toList())
                    .containsAll(table.stream()
                            .filter(DocumentedField::always)
                            .map(DocumentedField::tag)
                            .toList());
        });
    }

    private static List<String> received() {
        return report.lines()
                .map(String::strip)
                .filter(line -> line.startsWith("< "))
                .map(line -> line.substring(2).replace('|', '\001'))
                .toList();
    }
}
