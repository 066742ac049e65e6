package dev.bourse.history.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class CsvRowsTest {
    @Test
    void neitherANameNorAValueIsAFormula() throws IOException {
        StringBuilder text = new StringBuilder();
        CsvRows rows = new CsvRows(text);

        rows.columns(List.of("@symbol", "change"));
        rows.row(List.of("=1+1", "-0.25"));

        assertThat(text).hasToString("'@symbol,change\n'=1+1,-0.25\n");
    }
}
