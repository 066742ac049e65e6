package dev.bourse.sandbox.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.dialect.wire.ClientProtocol;
import dev.bourse.dialect.wire.ClientRequest;
import dev.bourse.dialect.wire.ClientRequest.Action;
import dev.bourse.dialect.wire.VenueAnswer.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgramLogTest {
    private static final ClientRequest BUY =
            new ClientRequest(Action.ORDER, "order.place", "ETHUSDT", "BUY", "0.10000", "2910.00", "a", "", "");
    private static final ClientRequest QUERY =
            new ClientRequest(Action.QUERY, "order.status", "ETHUSDT", "", "", "", "", "12", "");

    private final ProgramLog log = new ProgramLog();
    private long calls;

    @Test
    void anOrderShowsAtOnceAndItsAnswerChangesTheSameRow() {
        log.add(new TranscriptEntry.Requested(1, 1, ClientProtocol.FIX, BUY));
        ProgramLog.Update sent = log.after(0);
        assertThat(rows(0)).containsExactly("1 ORDER buy 0.1 ETHUSDT at 2910: waiting ");

        log.add(new TranscriptEntry.Received(2, 1, Outcome.REFUSED, "{\"code\":-2010,\"msg\":\"Market is closed.\"}"));

        assertThat(rows(sent.changes()))
                .containsExactly("1 PROBLEM buy 0.1 ETHUSDT at 2910: refused Market is closed. (-2010)");
        assertThat(rows(log.after(0).changes())).isEmpty();
    }

    @Test
    void theMessageOfARefusalIsFoundInEachProtocol() {
        call(BUY, Outcome.REFUSED, "{\"code\":\"invalid-field\",\"detail\":\"side is \\\"up\\\", and this is cut...");
        call(BUY, Outcome.REFUSED, "8=FIX.4.4\00135=8\00158=overloaded: Try again\00110=001\001");
        call(BUY, Outcome.UNKNOWN, "the connection broke");

        assertThat(log.after(0).rows())
                .extracting(row -> row.activity().message())
                .containsExactly(
                        "side is \"up\", and this is cut... (invalid-field)",
                        "overloaded: Try again",
                        "the connection broke");
    }

    @Test
    void queriesPushNoOrderOutAndOneThatKeepsFailingIsCounted() {
        call(BUY, Outcome.ACCEPTED, "");
        for (int round = 0; round < 2_000; round++) {
            call(QUERY, Outcome.ACCEPTED, "");
            call(QUERY, Outcome.REFUSED, "no");
        }

        ProgramLog.Update all = log.after(0);
        assertThat(all.requests()).isEqualTo(4_001);
        assertThat(all.rows()).hasSize(ProgramLog.ROWS_PER_TOPIC + 2);
        assertThat(all.rows().getFirst().topic()).isEqualTo(ProgramLog.Topic.ORDER);
        assertThat(all.rows().getLast().times()).isEqualTo(2_000);
    }

    private void call(ClientRequest request, Outcome outcome, String answer) {
        calls++;
        log.add(new TranscriptEntry.Requested(calls, calls, ClientProtocol.FIX, request));
        log.add(new TranscriptEntry.Received(calls, calls, outcome, answer));
    }

    private List<String> rows(long after) {
        return log.after(after).rows().stream()
                .map(row -> row.id() + " " + row.topic() + " " + row.activity().text() + ": "
                        + row.activity().outcome() + " " + row.activity().message())
                .toList();
    }
}
