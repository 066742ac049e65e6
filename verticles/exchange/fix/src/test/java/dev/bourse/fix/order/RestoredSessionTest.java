package dev.bourse.fix.order;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.state.Timeline;
import dev.bourse.fix.message.FixFrames;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A session that logs on after the exchange was restored. */
class RestoredSessionTest {
    private static final String NEWS = "35=B|148=Exchange restored";

    private final SimulatedFixSession session = new SimulatedFixSession();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSessionThatIsAheadLearnsWhatIsLostAndTradesOn(boolean checkpoint) {
        session.receive("35=D|11=kept|38=5|44=100");
        session.expect("11=kept|150=0");
        Runnable restore = session.backUpExchange();
        session.receive("35=D|11=lost|38=3|44=100");
        session.settle();
        session.sell(8);
        session.expect("11=kept|39=2", "11=lost|39=2");
        session.store(checkpoint);

        restore.run();
        session.die();

        session.expect(NEWS, "11=kept|150=I|39=0|14=0|151=5", "11=lost|150=4|39=4|14=0|58=exchange-restored");
        session.receive("35=D|11=new|38=1|44=100");
        session.expect("11=new|150=0");
        session.sell(6);
        session.expect("11=kept|39=2", "11=new|39=2");
        session.die();
        session.expect();
        assertThat(session.delivered.stream().map(message -> FixFrames.field(message, 17)))
                .filteredOn(id -> !id.isEmpty())
                .doesNotHaveDuplicates();
    }

    @Test
    void aSessionThatIsBehindGetsThePresentStateAndItsNextRequestIsNotSkipped() {
        session.receive("35=D|11=first|38=5|44=100");
        session.settle();
        session.store(true);
        Runnable olderJournal = session.backUpJournal();
        session.receive("35=D|11=second|38=1|44=99");
        session.settle();
        session.sell(2);

        session.backUpExchange().run();
        olderJournal.run();
        session.die();

        session.expect(NEWS, "11=first|150=I|39=1|14=2");
        session.receive("35=F|11=cancel|41=first");
        session.expect("11=cancel|150=4");
    }

    @Test
    void eachTimelineGivesASessionAnotherValidStream() {
        assertThat(RequestQueue.streamOf(7, Timeline.NONE)).isEqualTo(7);
        assertThat(RequestQueue.streamOf(Integer.MAX_VALUE, new Timeline(2, Long.MAX_VALUE, 9)))
                .isPositive()
                .isNotEqualTo(Integer.MAX_VALUE);
    }
}
