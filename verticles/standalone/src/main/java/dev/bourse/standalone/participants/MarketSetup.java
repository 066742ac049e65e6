package dev.bourse.standalone.participants;

import dev.bourse.exchange.account.Money;
import dev.bourse.gateway.backoffice.market.MarketDefinition;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.scenario.FlowListing;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Lists the instruments of an order flow, and works out what its accounts lack. */
final class MarketSetup {
    /** The value that an account holds of each instrument, in its currency. */
    private static final BigDecimal WORTH = new BigDecimal("1e9");
    /** An account's cash, as a multiple of {@code WORTH}. */
    private static final int MONEY_TIMES = 100;
    /** All accounts together get at most this part of what the exchange can count. */
    private static final long SHARE_OF_MAXIMUM = Money.MAX / 16;

    private MarketSetup() {}

    /**
     * The assets and the instruments. Blocks.
     *
     * @throws dev.bourse.platform.config.StartFailure if the exchange cannot list them
     */
    static MarketDefinition definition(List<FlowInstrument> flow) {
        return MarketDefinition.parse(FlowListing.NAME, FlowListing.marketFile(flow, instrument -> new JsonObject()));
    }

    /** The last price in ticks, or the reference price before the first trade. */
    static long price(ListedInstrument instrument) {
        return instrument.lastPrice() > 0
                ? instrument.lastPrice()
                : Math.max(1, instrument.rules().referencePrice());
    }

    /** The deposits for each balance that has less than half of its target available. Runs on the gateway's context. */
    static List<byte[]> deposits(
            ExchangeService exchange, List<FlowInstrument> flow, List<Integer> accounts, long millis) {
        ReadModel model = exchange.model();
        Map<Asset, Due> dues = new LinkedHashMap<>();
        for (FlowInstrument each : flow) {
            ListedInstrument instrument = model.listed(each.symbol());
            if (!instrument.isDelisted()) {
                Asset money = instrument.quote();
                BigDecimal worth = WORTH.movePointRight(money.decimals());
                BigDecimal ofUnit = instrument
                        .tick()
                        .times(price(instrument))
                        .movePointRight(money.decimals() - instrument.base().decimals());
                BigDecimal cash = worth.multiply(BigDecimal.valueOf(MONEY_TIMES));
                dues.put(money, new Due(units(cash, accounts), BigDecimal.ZERO));
                dues.putIfAbsent(
                        instrument.base(), new Due(units(worth.divide(ofUnit, 0, RoundingMode.UP), accounts), ofUnit));
            }
        }
        List<byte[]> commands = new ArrayList<>();
        for (int id : accounts) {
            Account account = model.account(id).orElseThrow();
            dues.forEach((asset, due) -> {
                long lacking = due.units - account.balance(asset).available();
                if (lacking > due.units / 2) {
                    // The shares are booked at the current price, so a participant starts without a profit.
                    long cost = due.price.multiply(BigDecimal.valueOf(lacking)).longValue();
                    String reference = "refill " + asset.id() + " " + millis;
                    commands.add(exchange.commands().deposit(id, asset.id(), lacking, reference, cost));
                }
            });
        }
        return commands;
    }

    /** What an account should have of an asset, and the price of one unit. Both count in smallest units. */
    private record Due(long units, BigDecimal price) {}

    private static long units(BigDecimal wanted, List<Integer> accounts) {
        return wanted.min(BigDecimal.valueOf(SHARE_OF_MAXIMUM / accounts.size()))
                .longValue();
    }
}
