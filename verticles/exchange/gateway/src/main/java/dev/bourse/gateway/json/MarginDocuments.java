package dev.bourse.gateway.json;

import dev.bourse.exchange.margin.MarginTerms;
import dev.bourse.exchange.protocol.MarginTermsSetDecoder;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Loans;
import dev.bourse.gateway.model.MarginStatus;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.platform.api.Api;

/** The JSON of margin accounts and of the margin terms of instruments, in the format of {@link Documents}. */
public final class MarginDocuments {

    private MarginDocuments() {}

    /** The figures of a margin account. */
    public static Api.Margin margin(MarginStatus status) {
        Asset asset = status.asset();
        return new Api.Margin()
                .asset(asset.symbol())
                .creditLimit(asset.text(status.creditLimit()))
                .borrowed(asset.text(status.borrowed()))
                .equity(asset.text(status.equity()))
                .initialMargin(asset.text(status.initialMargin()))
                .maintenanceMargin(asset.text(status.maintenanceMargin()))
                .buyingPower(asset.text(status.buyingPower()))
                .state(status.state());
    }

    /** The terms that the exchange has set. */
    public static Api.MarginTermsChanged terms(CommittedAnswer answer, ListedInstrument instrument) {
        MarginTermsSetDecoder set = answer.lastOf(MarginTermsSetDecoder::new);
        return new Api.MarginTermsChanged()
                .symbol(instrument.symbol())
                .before(terms(MarginTerms.before(set), instrument))
                .after(terms(MarginTerms.after(set), instrument));
    }

    static Api.MarginTermsSet terms(MarginTerms terms, ListedInstrument instrument) {
        return new Api.MarginTermsSet()
                .initialBps(terms.initialBps())
                .maintenanceBps(terms.maintenanceBps())
                .shortInitialBps(terms.shortInitialBps())
                .shortMaintenanceBps(terms.shortMaintenanceBps())
                .minimumPerShare(instrument.quote().text(terms.minimumPerShare()));
    }

    /** The terms of an instrument, with what can be borrowed and the mark price. */
    static Api.InstrumentMargin instrument(ListedInstrument instrument, Loans loans, boolean prefunded) {
        boolean marked = instrument.markPrice() != 0
                && instrument.hasDecimalPrices()
                && !loans.credits().isEmpty();
        return new Api.InstrumentMargin()
                .with(terms(instrument.marginTerms(), instrument))
                .borrowable(instrument.base().text(prefunded ? 0 : Math.max(0, loans.lendable(instrument.base()))))
                .markPrice(marked ? instrument.tick().text(instrument.markPrice()) : null);
    }
}
