package dev.bourse.exchange.core.output;

import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.table.Collateral;
import dev.bourse.exchange.core.table.ShortPosition;
import dev.bourse.exchange.protocol.Flag;

/** Writes the outputs about short sales. Not thread-safe. */
public final class ShortOutputs {

    private final OutputNumbering numbering;

    public ShortOutputs(OutputNumbering numbering) {
        this.numbering = numbering;
    }

    public void limitSet(int accountId, Collateral collateral, long oldLimit) {
        numbering.send(numbering
                .begin()
                .shortLimitSet()
                .maxShortValue(collateral.limit)
                .oldMaxShortValue(oldLimit)
                .accountId(accountId)
                .assetId(collateral.assetId));
    }

    public void marked(int accountId, ShortPosition position, long price, long oldValue) {
        numbering.send(numbering
                .begin()
                .shortMarked()
                .quantity(position.lots())
                .price(price)
                .value(position.value)
                .oldValue(oldValue)
                .accountId(accountId)
                .instrumentId(position.instrument.id));
    }

    public void changed(int accountId, Collateral collateral) {
        numbering.send(numbering
                .begin()
                .collateralChanged()
                .shortValue(collateral.shortValue)
                .orderValue(collateral.orderValue)
                .required(collateral.required)
                .collateral(collateral.amount)
                .accountId(accountId)
                .assetId(collateral.assetId)
                .uncovered(collateral.uncovered ? Flag.YES : Flag.NO));
    }
}
