package dev.bourse.exchange.core.output;

import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.table.Collateral;
import dev.bourse.exchange.core.table.ShortPosition;
import dev.bourse.exchange.protocol.CollateralChangedEncoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.ShortLimitSetEncoder;
import dev.bourse.exchange.protocol.ShortMarkedEncoder;

/** Writes the outputs about short sales. Not thread-safe. */
public final class ShortOutputs {

    private final OutputNumbering numbering;
    private final ShortLimitSetEncoder limitSet = new ShortLimitSetEncoder();
    private final ShortMarkedEncoder marked = new ShortMarkedEncoder();
    private final CollateralChangedEncoder changed = new CollateralChangedEncoder();

    public ShortOutputs(OutputNumbering numbering) {
        this.numbering = numbering;
    }

    public void limitSet(int accountId, Collateral collateral, long oldLimit) {
        limitSet.wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .maxShortValue(collateral.limit)
                .oldMaxShortValue(oldLimit)
                .accountId(accountId)
                .assetId(collateral.assetId);
        numbering.send(ShortLimitSetEncoder.BLOCK_LENGTH);
    }

    public void marked(int accountId, ShortPosition position, long price, long oldValue) {
        marked.wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .quantity(position.lots())
                .price(price)
                .value(position.value)
                .oldValue(oldValue)
                .accountId(accountId)
                .instrumentId(position.instrument.id);
        numbering.send(ShortMarkedEncoder.BLOCK_LENGTH);
    }

    public void changed(int accountId, Collateral collateral) {
        changed.wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .shortValue(collateral.shortValue)
                .orderValue(collateral.orderValue)
                .required(collateral.required)
                .collateral(collateral.amount)
                .accountId(accountId)
                .assetId(collateral.assetId)
                .uncovered(collateral.uncovered ? Flag.YES : Flag.NO);
        numbering.send(CollateralChangedEncoder.BLOCK_LENGTH);
    }
}
