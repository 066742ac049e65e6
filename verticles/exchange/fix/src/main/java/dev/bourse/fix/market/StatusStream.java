package dev.bourse.fix.market;

import dev.bourse.exchange.book.InstrumentDefinition;
import dev.bourse.marketdata.market.InstrumentMarket;
import dev.bourse.marketdata.market.MarketModel;
import dev.bourse.marketdata.market.TradingPhase;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import quickfix.Message;
import quickfix.field.SecurityTradingStatus;
import quickfix.field.Symbol;
import quickfix.field.Text;
import quickfix.field.TradSesStatus;
import quickfix.field.UnsolicitedIndicator;

/** The trading status of the market or of an instrument, and then each change of it. */
final class StatusStream implements MarketStream {
    /** The only TradingSessionID. */
    static final String DAY = "1";

    /** The market's status is the first one in this list that any instrument has. */
    private static final List<Integer> PRECEDENCE = List.of(
            TradSesStatus.OPEN,
            TradSesStatus.PRE_CLOSE,
            TradSesStatus.PRE_OPEN,
            TradSesStatus.HALTED,
            TradSesStatus.CLOSED);

    private static final int NONE = -1;

    private final Message template;
    private final int field;
    private final ToIntFunction<MarketModel> status;
    private final Predicate<MarketModel> byBreaker;
    private int sent = NONE;

    private StatusStream(
            Message template, int field, ToIntFunction<MarketModel> status, Predicate<MarketModel> byBreaker) {
        this.template = template;
        this.field = field;
        this.status = status;
        this.byBreaker = byBreaker;
    }

    static StatusStream ofMarket(String requestId) {
        return new StatusStream(
                MarketRequestType.SESSION_STATUS.answer(requestId),
                TradSesStatus.FIELD,
                market -> market.instruments().stream()
                        .map(instrument -> sessionStatus(instrument.phase()))
                        .min(Comparator.comparingInt(PRECEDENCE::indexOf))
                        .orElse(TradSesStatus.CLOSED),
                market -> market.instruments().stream().anyMatch(InstrumentMarket::isHaltedByBreaker));
    }

    static StatusStream ofInstrument(String requestId, InstrumentDefinition instrument) {
        Message template = MarketRequestType.SECURITY_STATUS.answer(requestId);
        template.setString(Symbol.FIELD, instrument.symbol());
        return new StatusStream(
                template,
                SecurityTradingStatus.FIELD,
                market -> securityStatus(Objects.requireNonNull(market.instrument(instrument.id()))
                        .phase()),
                market -> Objects.requireNonNull(market.instrument(instrument.id()))
                        .isHaltedByBreaker());
    }

    @Override
    public Optional<Message> next(MarketModel market) {
        int now = status.applyAsInt(market);
        if (now == sent) {
            return Optional.empty();
        }
        Message message = (Message) template.clone();
        message.setInt(field, now);
        if (byBreaker.test(market)) {
            message.setString(Text.FIELD, "Halted by the circuit breaker");
        }
        message.setBoolean(UnsolicitedIndicator.FIELD, sent != NONE);
        sent = now;
        return Optional.of(message);
    }

    private static int sessionStatus(TradingPhase phase) {
        return switch (phase) {
            case PRE_OPEN, OPENING_AUCTION, REOPENING_AUCTION -> TradSesStatus.PRE_OPEN;
            case CONTINUOUS, VOLATILITY_AUCTION -> TradSesStatus.OPEN;
            case CLOSING_AUCTION -> TradSesStatus.PRE_CLOSE;
            case HALTED -> TradSesStatus.HALTED;
            case CLOSED -> TradSesStatus.CLOSED;
        };
    }

    private static int securityStatus(TradingPhase phase) {
        return switch (phase) {
            case PRE_OPEN -> SecurityTradingStatus.PRE_OPEN;
            case OPENING_AUCTION -> SecurityTradingStatus.OPENING_ROTATION;
            case CONTINUOUS -> SecurityTradingStatus.READY_TO_TRADE;
            case CLOSING_AUCTION, VOLATILITY_AUCTION, REOPENING_AUCTION -> SecurityTradingStatus.PRICE_INDICATION;
            case HALTED -> SecurityTradingStatus.TRADING_HALT;
            case CLOSED -> SecurityTradingStatus.NOT_AVAILABLE_FOR_TRADING;
        };
    }
}
