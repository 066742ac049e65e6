package dev.bourse.sandbox.front;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.fix.message.FixBody;
import dev.bourse.fix.message.FixFrames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import quickfix.SessionID;

class RelayedFixSessionTest {
    private static final FixFrames FRAMES = new FixFrames(new SessionID("FIX.4.4", "BOURSE", "ALICE"));
    private static final int TEXT = 58;

    private final SplittableRandom random = new SplittableRandom(1);

    @Test
    void whateverIsAddedOrSwappedAResendFromAnyNumberRepeatsWhatTheClientGot() {
        for (int round = 0; round < 50; round++) {
            RelayedFixSession session = new RelayedFixSession();
            List<RelayedFixMessage> ofVenue = new ArrayList<>();
            List<RelayedFixMessage> got = converse(session, ofVenue);

            assertThat(got)
                    .extracting(RelayedFixMessage::sequence)
                    .isEqualTo(IntStream.rangeClosed(1, got.size()).boxed().toList());
            for (int from = 1; from <= got.size(); from++) {
                assertThat(recover(session, ofVenue, from))
                        .isEqualTo(got.stream()
                                .skip(from - 1L)
                                .map(message -> message.get(TEXT))
                                .toList());
            }
        }
    }

    private List<RelayedFixMessage> converse(RelayedFixSession session, List<RelayedFixMessage> ofVenue) {
        List<RelayedFixMessage> held = new ArrayList<>();
        List<RelayedFixMessage> got = new ArrayList<>();
        for (int number = 1; number <= 10; number++) {
            ofVenue.add(message("venue " + number, number));
            session.arrived(ofVenue.getLast());
            held.add(ofVenue.getLast());
            if (random.nextInt(3) == 0) {
                held.add(message("front " + number, 0));
            }
            while (!held.isEmpty() && (number == 10 || random.nextInt(4) != 0)) {
                got.add(session.number(held.remove(random.nextInt(held.size()))));
            }
        }
        return got;
    }

    /** As an engine does, it ignores numbers that it has had. A number that a gap fill covers has no text. */
    private static List<String> recover(RelayedFixSession session, List<RelayedFixMessage> ofVenue, int from) {
        int begin = session.forVenue(new RelayedFixMessage(FRAMES.frame(new FixBody("2").put(7, from), 1, 0)))
                .number(7);
        List<String> texts = new ArrayList<>();
        for (RelayedFixMessage sent : ofVenue.subList(begin - 1, ofVenue.size())) {
            String again = sent.type().equals("0")
                    ? FRAMES.gapFill(sent.sequence(), sent.sequence() + 1, 0)
                    : FRAMES.duplicate(sent.text(), 0);
            for (String text : session.resend(new RelayedFixMessage(again), FRAMES, 0)) {
                RelayedFixMessage message = new RelayedFixMessage(text);
                if (message.sequence() == from + texts.size()) {
                    texts.addAll(Collections.nCopies(
                            Math.max(1, message.number(36) - message.sequence()), message.get(TEXT)));
                }
            }
        }
        return texts;
    }

    private RelayedFixMessage message(String text, int number) {
        return new RelayedFixMessage(
                FRAMES.frame(random.nextInt(3) == 0 ? new FixBody("0") : new FixBody("8").put(TEXT, text), number, 0));
    }
}
