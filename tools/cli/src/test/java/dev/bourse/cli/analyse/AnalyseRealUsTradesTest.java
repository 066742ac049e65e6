package dev.bourse.cli.analyse;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** Makes the same comparisons for a real trading day with 388,417 trades. */
@Tag("long")
class AnalyseRealUsTradesTest extends AnalyseUsTradesTest {
    @Override
    Path input(Path folder) {
        return UsTrades.file();
    }
}
