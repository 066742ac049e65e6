package dev.bourse.sandbox.page;

import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.ExchangeStateVisitor;
import dev.bourse.sandbox.market.DrivenMarket;
import dev.bourse.sandbox.market.SandboxMarket;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.concurrent.TimeUnit;

/**
 * The outputs for an analysis that starts late. A reader whose first outputs are gone usually continues at the present,
 * which would leave the page of a paused market without prices. This one continues with most of the stored outputs
 * instead.
 */
final class RecentOutputs implements FollowedOutputs.Source {
    /** The other stored outputs are a reserve, in case the market moves on while the reader subscribes. */
    private static final int REREAD = SandboxMarket.STORED_OUTPUTS * 3 / 4;

    private static final long PATIENCE_SECONDS = 30;

    private final SandboxMarket market;
    private final Promise<Void> opened = Promise.promise();

    RecentOutputs(SandboxMarket market) {
        this.market = market;
    }

    /**
     * Completes when the reader has subscribed and reached the present, because each call of the market waits for that.
     */
    Future<?> read() {
        return opened.future()
                .timeout(PATIENCE_SECONDS, TimeUnit.SECONDS)
                .compose(subscribed -> market.call(DrivenMarket::now));
    }

    @Override
    public FollowedOutputs open(long from) {
        FollowedOutputs outputs = market.open(from);
        opened.tryComplete();
        return outputs;
    }

    @Override
    public ExchangeState exchangeState() {
        return new BackdatedListing(market.exchangeState());
    }

    /**
     * A state with an earlier number. The analysis reads only its assets and instruments, and may learn of them early.
     */
    private record BackdatedListing(ExchangeState present) implements ExchangeState {
        @Override
        public long number() {
            return Math.max(0, present.number() - REREAD);
        }

        @Override
        public long time() {
            return present.time();
        }

        @Override
        public void visit(ExchangeStateVisitor visitor) {
            present.visit(visitor);
        }
    }
}
