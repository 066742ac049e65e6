package dev.bourse.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReceivedReportsTest {
    private static final String NEW = "8=FIX.4.4|11=A|17=1|150=0|14=0|";
    private static final String FILL = "8=FIX.4.4|11=A|17=2|150=F|14=1|";

    @Test
    void theExpectedReportsAreNoFault() {
        assertThat(faults(NEW, FILL)).isEmpty();
    }

    @Test
    void aLostRepeatedOrLateReportIsAFault() {
        assertThat(faults(NEW)).containsExactly("order A has the reports [0 0], expected [0 0, F 1]");
        assertThat(faults(NEW, FILL, FILL)).containsExactly("unexpected after ExecID 2: " + FILL);
        assertThat(faults(FILL, NEW)).contains("unexpected after ExecID 2: " + NEW);
    }

    private static List<String> faults(String... messages) {
        ReceivedReports reports = new ReceivedReports();
        reports.expect("A", "0 0", "F 1");
        Stream.of(messages).forEach(message -> reports.receive(message.replace('|', '\u0001')));
        return reports.faults();
    }
}
