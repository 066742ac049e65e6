package dev.bourse.reporting.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class TableTest {
    @Test
    void aNameIsNoFormulaAndANegativeNumberStaysANumber() {
        Table table = new Table(List.of("a", "b", "c"), List.of(JsonObject.of("a", "=A1", "b", "-1+A1", "c", "-1.5")));

        assertThat(table.csv()).isEqualTo("a,b,c\r\n'=A1,'-1+A1,-1.5\r\n");
    }
}
