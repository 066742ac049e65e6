package dev.bourse.gateway.backoffice.market;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.config.MarketFile;
import dev.bourse.platform.process.DocumentExamples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A market file passes the checks of the API, and each of its faults is named with its line. */
class MarketDefinitionTest {
    @Test
    void allFaultsAreListedWithTheirLines() {
        assertThat(faults("""
            calender: continuous
            assets:
              - {symbol: EUR, decimals: 2, approvalLimit: 0.001}
              - {symbol: A, decimals: 0}
              - {symbol: A, decimals: 0}
              - {symbol: B, decimals: 19, colour: red}
            instruments:
              - symbol: A
                base: A
                quote: EUR
                tickSize: 0.01
                lotSize: 1
                makerFeeBps: 10001
                takerFeeBps: cheap
                referencePrice: 1.005
                limits:
                  maxOrderQuantity: 0.5
                  maxPositon: 5
                priceBand: {bandBps: 0}
              - {symbol: B, base: B, quote: USD, tickSize: 0.01}
              - {symbol: C, base: A, quote: EUR, tickSize: 0.000000000001, lotSize: 1}
              - {symbol: D, base: A, quote: A, tickSize: 1, lotSize: 1, lotSize: 2}
            """))
                .map(fault -> fault.replaceFirst(" must be .*, but is ", " is "))
                .map(fault -> fault.replaceFirst(", (expected|the required|give).*", ""))
                .containsExactlyInAnyOrder(
                        "m.yaml:1: The field calender is unknown",
                        "m.yaml:3: asset EUR, approvalLimit: amount is 0.001",
                        "m.yaml:5: asset A: the symbol is already defined on line 4",
                        "m.yaml:6: asset B: decimals is 19",
                        "m.yaml:6: asset B: The field colour is unknown",
                        "m.yaml:13: instrument A: makerFeeBps is '10001'",
                        "m.yaml:14: instrument A: takerFeeBps is \"cheap\"",
                        "m.yaml:15: instrument A: referencePrice is 1.005",
                        "m.yaml:17: instrument A, limits: maxOrderQuantity is 0.5",
                        "m.yaml:18: instrument A, limits: The field maxPositon is unknown",
                        "m.yaml:19: instrument A, priceBand: bandBps is '0'",
                        "m.yaml:20: instrument B: lotSize is missing",
                        "m.yaml:20: instrument B: quote is USD",
                        "m.yaml:21: instrument C: tickSize is '0.000000000001'",
                        "m.yaml:22: lotSize is given twice",
                        "m.yaml:22: instrument D: The quote asset A must differ from the base asset");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''                                     | m.yaml:1: the file has no sections
        assets: [                              | m.yaml:1: invalid YAML
        assets: {symbol: A}                    | m.yaml:1: assets must be a list
        assets: [A]                            | m.yaml:1: asset: has no fields
        assets: [{symbol: [A], decimals: 0}]   | m.yaml:1: asset: symbol must have one value
        assets: [{symbol: A B, decimals: 0}]   | m.yaml:1: asset A B: symbol
        assets: &again [*again]                | m.yaml:1: invalid YAML: line 1 is more than 8 levels deep
        """)
    void aFileOfAnotherShapeIsRefused(String text, String fault) {
        assertThat(faults(text)).singleElement().asString().startsWith(fault);
    }

    @Test
    void feesInTheReceivedAssetNeedDivisibleLotsAndAllowNoRebate() {
        assertThat(faults("""
            assets: [{symbol: EUR, decimals: 2}, {symbol: A, decimals: 2}]
            instruments:
              - &coin {symbol: A, base: A, quote: EUR, tickSize: 1, lotSize: 1, feeAsset: received}
              - {<<: *coin, symbol: B, lotSize: 0.01}
              - {<<: *coin, symbol: C, makerFeeBps: -1}
            """))
                .satisfiesExactly(
                        fault -> assertThat(fault).contains("B: feeAsset must be quote, unless the base asset has"),
                        fault -> assertThat(fault).contains("C: makerFeeBps must be 0 or more if feeAsset is"));
    }

    @Test
    void valuesAreReadAsTheyAreWrittenAndCanBeShared() {
        MarketDefinition market = MarketDefinition.parse("m.yaml", """
            assets: [{symbol: NO, decimals: 2}, {symbol: 0700, decimals: 0}, {symbol: ON, decimals: 0}]
            instruments:
              - &stock {symbol: 0700, base: 0700, quote: NO, tickSize: 0.10, lotSize: 100, takerFeeBps: 010}
              - {<<: *stock, symbol: ON, base: ON}
            """);

        assertThat(market.listings)
                .map(MarketDefinition.Listing::symbol)
                .containsExactly("NO", "0700", "ON", "0700", "ON");
        Listed last = market.listings.getLast().wanted();
        assertThat(last.fixed().encode()).isEqualTo("{\"base\":\"ON\",\"quote\":\"NO\",\"lotSize\":\"100\"}");
        assertThat(last.rules().toString()).contains("\"takerFeeBps\":10");
    }

    @Test
    void theExampleOfTheDocumentsAndTheFileOfTheManifestsHaveNoFault() throws IOException {
        assertThat(faults(DocumentExamples.of("operate/market.md", "yaml").getFirst()))
                .isEmpty();
        assertThat(faults(Files.readString(Path.of("../../../k8s/components/market/market.yaml"))))
                .isEmpty();
    }

    private static List<String> faults(String text) {
        List<String> faults = new ArrayList<>();
        MarketFile.parse("m.yaml", text, faults::add).ifPresent(file -> MarketTrial.of(file, faults::add));
        return faults;
    }
}
