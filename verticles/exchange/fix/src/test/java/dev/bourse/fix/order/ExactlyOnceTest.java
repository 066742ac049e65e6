package dev.bourse.fix.order;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.fix.message.FixFrames;
import dev.bourse.gateway.model.AccountEvent;
import dev.bourse.gateway.model.EventRing;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Processes die at any moment, commands are lost, and processes that were thought dead send theirs again. */
class ExactlyOnceTest {
    @Property(tries = 40)
    void eachStoredRequestIsAnsweredOnceAndEachEventOfAnOrderIsReportedOnceInOrder(@ForAll long seed) {
        SimulatedFixSession session = new SimulatedFixSession();

        List<String> requests = trade(session, new Random(seed));
        session.die();
        session.settle();

        assertThat(session.reporter.requests().size()).isZero();
        assertThat(fields(session, ExactlyOnceTest::answersARequest, 11)).containsExactlyInAnyOrderElementsOf(requests);
        EventRing<AccountEvent> events =
                session.model().account(1).orElseThrow().events();
        assertThat(fields(session, message -> FixFrames.field(message, 150).matches("[045DF]"), 17))
                .isEqualTo(IntStream.range(0, events.size())
                        .mapToObj(index -> String.valueOf(events.get(index).sequence()))
                        .toList());
        assertThat(session.model().account(1).orElseThrow().orders(0))
                .allSatisfy(order -> assertThat(fields(
                                        session,
                                        message -> message.contains("\00137=" + order.id() + "\001")
                                                && message.contains("\00135=8"),
                                        14)
                                .getLast())
                        .isEqualTo(String.valueOf(order.filled())));
    }

    @Example
    void anAmendmentRefersToTheLastReportOfItsTradeAndWaitsForAnIdleSession() {
        SimulatedFixSession session = new SimulatedFixSession();
        session.receive("35=D|11=a|44=100|38=5");
        session.settle();
        session.sell(5);
        String filled = FixFrames.field(session.settle().getFirst(), 17);

        session.amendFirstTrade(0, 9_900, 4);
        session.expect("11=a|150=G|39=2|32=4|31=99.00|14=5|151=0|58=a mistake|19=" + filled);
        String corrected = FixFrames.field(session.delivered.getLast(), 17);
        session.store(true);
        session.amendFirstTrade(1, 0, 0);
        session.die();
        session.expect("11=a|150=H|32=4|31=99.00|19=" + corrected);
    }

    @Example
    void anAmendmentReachesASessionThatHasForgottenTheOrder() {
        SimulatedFixSession session = new SimulatedFixSession();
        for (int order = 0; order < 300; order++) {
            session.receive("35=D|11=r" + order + "|44=100|38=1");
            session.settle();
            session.sell(1);
        }
        session.settle();

        session.amendFirstTrade(0, 0, 0);
        session.expect("11=r0|150=H|32=1");
    }

    /** Returns the ClOrdIDs of the requests that were stored. */
    private static List<String> trade(SimulatedFixSession session, Random random) {
        List<String> requests = new ArrayList<>();
        int stored = 0;
        for (int step = 0; step < 250; step++) {
            session.nowMillis += random.nextInt(1_500);
            switch (random.nextInt(13)) {
                case 0, 1, 2 -> {
                    session.receive(request(requests.size(), random));
                    requests.add("r" + requests.size());
                }
                case 11 -> {
                    session.receiveList("66=list", order(requests.size(), random), order(requests.size() + 1, random));
                    requests.add("r" + requests.size());
                    requests.add("r" + requests.size());
                }
                case 3, 4 -> {
                    session.store(random.nextInt(4) == 0);
                    stored = requests.size();
                }
                case 5, 6 -> session.sendCommands(() -> random.nextInt(6) > 0);
                case 7, 8 -> session.readOutputs(random.nextInt(random.nextBoolean() ? 4 : session.outputs.size()));
                case 9 -> session.sell(1 + random.nextInt(4));
                case 10 ->
                    session.commands.stream()
                            .filter(any -> random.nextBoolean())
                            .forEach(session::apply);
                default -> {
                    session.die();
                    requests.subList(stored, requests.size()).clear();
                }
            }
        }
        return requests.subList(0, stored);
    }

    private static String request(int number, Random random) {
        String fields = "|11=r" + number + "|44=100|38=" + random.nextInt(9);
        String original = "|41=r" + (number - 1 - random.nextInt(4));
        return switch (random.nextInt(10)) {
            case 0 -> "35=q|530=7|11=r" + number;
            case 1, 2 -> "35=F|11=r" + number + original;
            case 3, 4, 5 -> "35=G" + fields + original;
            default -> "35=D|" + order(number, random);
        };
    }

    /** A plain order, a bracket or a dry run. */
    private static String order(int number, Random random) {
        String options = List.of("", "", "|8022=105|8023=95", "|8025=Y").get(random.nextInt(4));
        return "11=r" + number + "|44=100|38=" + random.nextInt(9) + options;
    }

    private static boolean answersARequest(String message) {
        return (FixFrames.field(message, 150).matches("[08B]?")
                        && FixFrames.field(message, 583).isEmpty())
                || !FixFrames.field(message, 41).isEmpty();
    }

    private static List<String> fields(SimulatedFixSession session, Predicate<String> messages, int tag) {
        return session.delivered.stream()
                .filter(messages)
                .map(message -> FixFrames.field(message, tag))
                .toList();
    }
}
