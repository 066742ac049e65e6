package dev.bourse.gateway.json;

import dev.bourse.exchange.state.ExchangeTrade;
import dev.bourse.exchange.state.ExchangeTrade.Terms;
import dev.bourse.exchange.state.TradeAmendment;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.model.Step;
import dev.bourse.platform.api.Api;
import java.util.Optional;

/** The JSON of whole trades and of their amendments, in the format of {@link Documents}. */
public final class TradeDocuments {
    private TradeDocuments() {}

    /** A trade with both sides, as it is now. */
    public static Api.WholeTrade trade(ExchangeTrade trade, ReadModel model) {
        ListedInstrument instrument = model.instrument(trade.instrument()).orElseThrow();
        Step tick = instrument.tickAt(model.timelines().outputOf(trade.buyer().execution()));
        Optional<TradeAmendment> last = model.amended().find(trade.match(), true);
        return new Api.WholeTrade()
                .match(String.valueOf(trade.match()))
                .symbol(instrument.symbol())
                .time(trade.time())
                .status(last.map(TradeDocuments::status).orElse("matched"))
                .revision(last.map(TradeAmendment::revision).orElse(0))
                .buyer(side(trade.buyer(), last, instrument, tick))
                .seller(side(trade.seller(), model.amended().find(trade.match(), false), instrument, tick));
    }

    private static Api.TradeSide side(
            ExchangeTrade.Party party, Optional<TradeAmendment> last, ListedInstrument instrument, Step tick) {
        Api.TradeSide json = new Api.TradeSide()
                .executionId(String.valueOf(party.execution()))
                .account(party.account())
                .orderId(String.valueOf(party.order()))
                .liquidity(party.liquidity())
                .with(terms(party.terms(), instrument, tick));
        last.ifPresent(amendment -> json.with(terms(amended(party.terms(), amendment), instrument, tick))
                .baseFee(OrderDocuments.baseFee(instrument, amendment.terms().baseFee()))
                .amendment(amendment(party.terms(), amendment, instrument, tick)));
        return json;
    }

    /** The terms of an execution after an amendment. A cancelled execution keeps its price, and all else is 0. */
    static Terms amended(Terms matched, TradeAmendment amendment) {
        return amendment.cancels() ? new Terms(matched.price(), 0, 0, 0) : amendment.terms();
    }

    static Api.Amendment amendment(Terms matched, TradeAmendment amendment, ListedInstrument instrument, Step tick) {
        return new Api.Amendment()
                .status(status(amendment))
                .revision(amendment.revision())
                .time(amendment.time())
                .reason(amendment.reason())
                .matched(terms(matched, instrument, tick));
    }

    static Api.TradeTerms terms(Terms terms, ListedInstrument instrument, Step tick) {
        return new Api.TradeTerms()
                .price(tick.text(terms.price()))
                .quantity(instrument.lot().text(terms.quantity()))
                .value(instrument.quote().text(terms.value()))
                .fee(instrument.quote().text(terms.fee()))
                .baseFee(OrderDocuments.baseFee(instrument, terms.baseFee()));
    }

    static String status(TradeAmendment amendment) {
        return amendment.cancels() ? "cancelled" : "corrected";
    }
}
