package dev.bourse.exchange.follow;

import dev.bourse.exchange.output.LastOutput;
import dev.bourse.exchange.state.ExchangeModel;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.market.snapshot.Snapshot;
import org.agrona.DirectBuffer;

/** A small model that counts the outputs and has a hash of all of them. */
public class Digest implements ExchangeModel {
    public long number;
    public long hash;

    @Override
    public void onOutput(DirectBuffer buffer, int offset, int length) {
        number++;
        hash = 31 * hash + LastOutput.checksum(buffer, offset, length);
    }

    @Override
    public void transfer(Snapshot snapshot) {
        number = snapshot.number("number", number);
        hash = snapshot.number("hash", hash);
    }

    @Override
    public long since() {
        return 0;
    }

    @Override
    public void seed(ExchangeState exchangeState) {
        number = exchangeState.number();
        hash = 0;
    }
}
