package dev.bourse.adapter.data.trade;

import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.simulation.SimulatedSession;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.ExchangeStateVisitor;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Outputs of an exchange with four instruments, S1/USD to S4/USD, and one command per millisecond. The first instrument
 * ends its day with an auction. The expected ticks are read from the other side of each match than in the feed.
 */
public final class RecordedSession {
    /** Start of the session in milliseconds since 1970. */
    public static final long START = 1_700_000_000_000L;

    private final ExchangeCore core = new ExchangeCore(64);
    private final List<byte[]> outputs = new ArrayList<>();
    private final List<String> ticks = new ArrayList<>();
    private final List<Long> numbers = new ArrayList<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ExecutedDecoder executed = new ExecutedDecoder();
    private final SimulatedSession session;
    private long now = START;

    /** Runs a session with this number of orders after its set-up. */
    public RecordedSession(int orders) {
        session = new SimulatedSession(new SimulatedSession.Settings(7, 4, 20, 100, false));
        for (int left = orders; left > 0; left -= session.isSettingUp() ? 0 : 1) {
            next();
        }
        UnsafeBuffer buffer = new UnsafeBuffer(new byte[CommandWriter.LONGEST]);
        CommandWriter writer = new CommandWriter(buffer);
        apply(buffer, writer.changePhase(1, 1, Phase.CLOSING_AUCTION));
        for (int left = orders / 4; left > 0; left--) {
            next();
        }
        apply(buffer, writer.changePhase(1, 1, Phase.CLOSED));
    }

    /** All outputs. The first one has the number 1. */
    public List<byte[]> outputs() {
        return outputs;
    }

    /** The state of an exchange that has deleted the outputs up to a number. */
    public ExchangeState stateAfter(long number) {
        ExchangeState last = core.view().exchangeState();
        return new ExchangeState() {
            @Override
            public long number() {
                return number;
            }

            @Override
            public long time() {
                return START * 1_000 + number;
            }

            @Override
            public void visit(ExchangeStateVisitor visitor) {
                last.visit(visitor);
            }
        };
    }

    /** The expected ticks as {@code SYMBOL time price size}. */
    public List<String> ticks() {
        return ticks;
    }

    /** The expected ticks after an output, of symbols that begin with this text. */
    public List<String> ticksAfter(long number, String symbol) {
        return IntStream.range(0, ticks.size())
                .filter(index -> numbers.get(index) > number)
                .mapToObj(ticks::get)
                .filter(tick -> tick.startsWith(symbol))
                .toList();
    }

    /** The expected ticks of one symbol. */
    public List<String> ticks(String symbol) {
        return ticks.stream().filter(tick -> tick.startsWith(symbol + " ")).toList();
    }

    private void next() {
        int length = session.next();
        apply(session.buffer(), length);
    }

    private void apply(DirectBuffer command, int length) {
        core.apply(command, 0, length, now * 1_000, (buffer, offset, size) -> {
            session.onOutput(buffer, offset, size);
            byte[] copy = new byte[size];
            buffer.getBytes(offset, copy);
            outputs.add(copy);
            addTick(new UnsafeBuffer(copy));
        });
        now++;
    }

    private void addTick(DirectBuffer output) {
        header.wrap(output, 0);
        if (header.templateId() == ExecutedDecoder.TEMPLATE_ID) {
            executed.wrapAndApplyHeader(output, 0, header);
            boolean buyerInAuction = executed.liquidity() == Liquidity.AUCTION && executed.side() == Side.BUY;
            if (executed.liquidity() == Liquidity.TAKER || buyerInAuction) {
                numbers.add(outputs.size() + 1L);
                ticks.add("S" + executed.instrumentId() + "/USD " + now + " " + executed.price() + " "
                        + executed.quantity());
            }
        }
    }
}
