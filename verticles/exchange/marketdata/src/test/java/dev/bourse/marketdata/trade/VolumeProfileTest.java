package dev.bourse.marketdata.trade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.state.Adjustment;
import dev.bourse.marketdata.trade.VolumeProfile.Copy;
import dev.bourse.marketdata.trade.VolumeProfile.Level;
import java.util.List;
import org.junit.jupiter.api.Test;

class VolumeProfileTest {
    private final VolumeProfile profile = new VolumeProfile();

    @Test
    void aCorrectionMovesItsVolumeAndACancellationRemovesIt() {
        profile.trade(1, 101, 5);
        profile.trade(2, 100, 7);
        profile.trade(3, 101, 2);

        profile.amend(new AmendedTrade(9, 0, 1, 0, 101, 5, 102, 4));
        profile.amend(new AmendedTrade(10, 0, 2, 0, 100, 7, 0, 0));

        assertThat(profile.copy()).isEqualTo(new Copy(List.of(new Level(101, 2), new Level(102, 4)), 3, true));
    }

    @Test
    void aSplitJoinsPricesThatBecomeEqual() {
        profile.trade(1, 100, 5);
        profile.trade(2, 101, 1);
        profile.trade(3, 102, 2);

        profile.split(new Adjustment(2, 1, 0));
        profile.refine(10);

        assertThat(profile.copy().levels()).containsExactly(new Level(500, 12), new Level(510, 4));
    }

    @Test
    void aDayWithTooManyPricesLosesTheFarthestAndSaysSoUntilItEnds() {
        for (int price = 1; price <= VolumeProfile.MAX_PRICES + 1; price++) {
            profile.trade(price, price, 1);
        }

        assertThat(profile.copy().levels()).hasSize(VolumeProfile.MAX_PRICES).startsWith(new Level(2, 1));
        assertThat(profile.copy().complete()).isFalse();
        profile.endDay();
        assertThat(profile.copy()).isEqualTo(new Copy(List.of(), VolumeProfile.MAX_PRICES + 1, true));
    }
}
