package dev.bourse.exchange.state;

import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.schema.CoreSchema;
import dev.bourse.exchange.schema.Widening;
import java.util.Optional;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Joins the two executions of each match to a trade. It can begin at any output. Not thread-safe. */
public final class MatchedTrades {
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ExecutedDecoder executed = new ExecutedDecoder();
    private final Widening widening = new Widening(CoreSchema.CORE, false);
    private final Timeline timeline;
    private ExchangeTrade.@Nullable Party first;
    private long match;

    /** Creates a reader for the outputs of one timeline. */
    public MatchedTrades(Timeline timeline) {
        this.timeline = timeline;
    }

    /** Takes the next output, and returns the trade that it completes. */
    public Optional<ExchangeTrade> add(DirectBuffer buffer, int offset) {
        if (header.wrap(buffer, offset).templateId() != ExecutedDecoder.TEMPLATE_ID) {
            return Optional.empty();
        }
        if (widening.widen(buffer, offset)) {
            return add(widening.message(), 0);
        }
        ExchangeTrade.Party party =
                ExchangeTrade.Party.of(executed.wrapAndApplyHeader(buffer, offset, header), timeline);
        ExchangeTrade.Party other = executed.matchId() == match ? first : null;
        match = executed.matchId();
        first = party;
        boolean buy = executed.side() == Side.BUY;
        return other == null
                ? Optional.empty()
                : Optional.of(new ExchangeTrade(
                        match,
                        executed.timestamp(),
                        executed.instrumentId(),
                        buy ? party : other,
                        buy ? other : party));
    }
}
