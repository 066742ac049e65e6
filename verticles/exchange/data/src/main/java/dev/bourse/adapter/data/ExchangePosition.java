package dev.bourse.adapter.data;

import dev.bourse.data.resume.FeedPosition;
import dev.bourse.exchange.state.Timeline;
import dev.bourse.exchange.state.Timelines;
import java.util.HashMap;
import java.util.Map;

/**
 * How far the outputs of the exchange were processed.
 *
 * @param output the last output, 0 before the first
 * @param timelines those of the exchange, at least up to that output
 */
record ExchangePosition(long output, Timelines timelines) {
    static final ExchangePosition START = new ExchangePosition(0, Timelines.NONE);

    private static final String OUTPUT = "output";
    private static final String ID = "timeline.";
    private static final String FORK = "fork.";

    static ExchangePosition of(FeedPosition stored) {
        Timelines timelines = new Timelines(stored.marks().keySet().stream()
                .filter(name -> name.startsWith(ID))
                .map(name -> Integer.parseInt(name.substring(ID.length())))
                .sorted()
                .map(number -> new Timeline(number, stored.mark(ID + number), stored.mark(FORK + number)))
                .toList());
        return new ExchangePosition(stored.mark(OUTPUT), timelines);
    }

    FeedPosition stored() {
        Map<String, Long> marks = new HashMap<>(Map.of(OUTPUT, output));
        for (Timeline each : timelines.upTo(output).all()) {
            marks.put(ID + each.number(), each.id());
            marks.put(FORK + each.number(), each.fork());
        }
        return output == 0 ? FeedPosition.START : new FeedPosition(marks);
    }

    /** Returns this position, or the fork if a restore of the exchange has abandoned it. */
    ExchangePosition on(Timelines exchange) {
        return exchange.locate(timelines, output) instanceof Timelines.Abandoned(long fork)
                ? new ExchangePosition(fork, exchange)
                : this;
    }

    ExchangePosition orLater(ExchangePosition other) {
        return other.output > output ? other : this;
    }
}
