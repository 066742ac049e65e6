package dev.bourse.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class BotMutantTest {
    @Test
    void eachMutantChangesExactlyOnePlace() throws IOException {
        assertThat(BotMutant.all())
                .hasSizeGreaterThanOrEqualTo(30)
                .allSatisfy(mutant -> assertThat(mutant.source()).containsOnlyOnce(mutant.code()));
    }
}
