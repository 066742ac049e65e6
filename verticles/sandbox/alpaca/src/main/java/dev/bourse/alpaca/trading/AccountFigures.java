package dev.bourse.alpaca.trading;

import static dev.bourse.alpaca.protocol.AlpacaValues.text;

import dev.bourse.alpaca.protocol.AlpacaError;
import dev.bourse.alpaca.protocol.AlpacaIds;
import dev.bourse.alpaca.protocol.AlpacaValues;
import dev.bourse.dialect.AccountTrader;
import dev.bourse.dialect.TradingVenue;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.MarginStatus;
import dev.bourse.gateway.model.Position;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Optional;
import java.util.function.Function;

/** An account and its positions in dollars, at the last prices. */
final class AccountFigures {
    private static final int RATIO_DECIMALS = 9;

    private final TradingVenue venue;
    private final StockAssets assets;
    private final Blotters blotters;

    AccountFigures(TradingVenue venue, StockAssets assets, Blotters blotters) {
        this.blotters = blotters;
        this.venue = venue;
        this.assets = assets;
    }

    /** The shares of a position, which are negative for a short one. */
    static BigDecimal quantity(Account account, ListedInstrument stock) {
        return stock.base().step().times(account.position(stock).combined().units());
    }

    static BigDecimal ratio(BigDecimal amount, BigDecimal base) {
        return base.signum() == 0 ? BigDecimal.ZERO : amount.divide(base.abs(), RATIO_DECIMALS, RoundingMode.HALF_UP);
    }

    /** The value of the marginable stocks that the account can still buy. */
    BigDecimal buyingPower(Account account) {
        return margin(account)
                .map(margin -> {
                    long credit = Math.max(0, margin.creditLimit() - margin.borrowed());
                    BigDecimal bySecurity =
                            dollars(Math.max(0, margin.buyingPower())).multiply(multiplier(account));
                    return bySecurity
                            .setScale(margin.asset().decimals(), RoundingMode.DOWN)
                            .min(available(account).add(dollars(credit)));
                })
                .orElseGet(() -> available(account))
                .subtract(blotters.costInTransit(account).setScale(2, RoundingMode.UP))
                .max(BigDecimal.ZERO);
    }

    /** The broker's own check of a cost in dollars, for when the exchange cannot check it before the response. */
    void requireBuyingPower(Account account, BigDecimal cost) {
        BigDecimal available = buyingPower(account);
        if (cost.compareTo(available) > 0) {
            throw AlpacaError.forbidden("insufficient buying power")
                    .with("buying_power", text(available))
                    .with("cost_basis", text(cost));
        }
    }

    JsonObject account(Account account, boolean mayTrade) {
        BigDecimal longValue =
                sum(account, position -> position.combined().value().max(BigInteger.ZERO));
        BigDecimal shortValue =
                sum(account, position -> position.combined().value().min(BigInteger.ZERO));
        BigDecimal dayProfit = sum(account, position -> position.valuation().dayProfit());
        BigDecimal cash = dollars(
                assets.dollar().map(dollar -> account.balance(dollar).total()).orElse(0L));
        BigDecimal equity = cash.add(longValue).add(shortValue);
        Optional<MarginStatus> margin = margin(account);
        String buyingPower = text(buyingPower(account));
        BigDecimal unlent =
                margin.map(status -> dollars(Math.max(0, status.buyingPower()))).orElse(available(account));
        return new JsonObject()
                .put("id", AlpacaIds.of(AlpacaIds.Kind.ACCOUNT, account.id()))
                .put("account_number", String.valueOf(account.id()))
                .put("status", status(account))
                .put("crypto_status", "INACTIVE")
                .put("options_approved_level", 0)
                .put("options_trading_level", 0)
                .put("options_buying_power", "0")
                .put("currency", StockAssets.CURRENCY)
                .put("cash", text(cash))
                .put("equity", text(equity))
                .put("portfolio_value", text(equity))
                .put("last_equity", text(equity.subtract(dayProfit)))
                .put("long_market_value", text(longValue))
                .put("short_market_value", text(shortValue))
                .put("position_market_value", text(longValue.subtract(shortValue)))
                .put("multiplier", text(multiplier(account)))
                .put("buying_power", buyingPower)
                .put("regt_buying_power", buyingPower)
                .put("effective_buying_power", buyingPower)
                .put("non_marginable_buying_power", text(unlent))
                .put(
                        "initial_margin",
                        text(dollars(margin.map(MarginStatus::initialMargin).orElse(0L))))
                .put(
                        "maintenance_margin",
                        text(dollars(margin.map(MarginStatus::maintenanceMargin).orElse(0L))))
                .put("accrued_fees", "0")
                .put("shorting_enabled", margin.isPresent())
                .put("trading_blocked", !mayTrade)
                .put("transfers_blocked", account.isFrozen())
                .put("account_blocked", account.isKilled())
                .put("trade_suspended_by_user", false)
                .put("created_at", AlpacaValues.time(account.kycMicros()));
    }

    JsonObject configuration(Account account) {
        return JsonObject.of(
                "fractional_trading",
                true,
                "max_margin_multiplier",
                text(multiplier(account)),
                "no_shorting",
                margin(account).isEmpty(),
                "suspend_trade",
                false,
                "trade_confirm_email",
                "none",
                "ptp_no_exception_entry",
                false,
                // Alpaca has removed these two, but alpaca-py 0.43.2 requires them.
                "dtbp_check",
                "entry",
                "pdt_check",
                "entry",
                "max_options_trading_level",
                0);
    }

    /** @param held the shares that open orders would close, of 0 or more */
    JsonObject position(Account account, ListedInstrument stock, BigDecimal held) {
        Position.Shares shares = account.position(stock).combined();
        BigDecimal quantity = quantity(account, stock);
        BigDecimal cost = dollars(stock, shares.cost());
        BigDecimal value = dollars(stock, shares.value());
        BigDecimal price = StockAssets.lastPrice(stock);
        BigDecimal close = stock.tick().times(stock.previousClose());
        BigDecimal ofDay = dollars(stock, account.position(stock).valuation().dayProfit());
        BigDecimal free = quantity.abs().subtract(held).max(BigDecimal.ZERO);
        return new JsonObject()
                .put("asset_id", StockAssets.id(stock))
                .put("symbol", stock.symbol())
                .put("exchange", StockAssets.EXCHANGE)
                .put("asset_class", StockAssets.CLASS)
                .put("asset_marginable", assets.isMarginable(stock))
                .put("side", quantity.signum() < 0 ? "short" : "long")
                .put("qty", text(quantity))
                .put("qty_available", text(quantity.signum() < 0 ? free.negate() : free))
                .put("avg_entry_price", text(ratio(cost.abs(), quantity)))
                .put("cost_basis", text(cost))
                .put("market_value", text(value))
                .put("unrealized_pl", text(value.subtract(cost)))
                .put("unrealized_plpc", text(ratio(value.subtract(cost), cost)))
                .put("unrealized_intraday_pl", text(ofDay))
                .put("unrealized_intraday_plpc", text(ratio(ofDay, value.subtract(ofDay))))
                .put("current_price", text(price))
                .put("lastday_price", text(close))
                .put("change_today", text(ratio(price.subtract(close), close)));
    }

    /** The sum of an amount over all positions. */
    private BigDecimal sum(Account account, Function<Position, BigInteger> amount) {
        return assets.of(account)
                .map(stock -> dollars(stock, amount.apply(account.position(stock))))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private static String status(Account account) {
        return account.isClosed() ? "ACCOUNT_CLOSED" : AccountTrader.isActive(account) ? "ACTIVE" : "INACTIVE";
    }

    /** How much of the stock with the lowest initial margin one dollar of equity buys. */
    private BigDecimal multiplier(Account account) {
        int lowest = margin(account).stream()
                .flatMap(_ -> assets.all())
                .mapToInt(stock -> Math.max(1, stock.marginTerms().initialBps()))
                .min()
                .orElse(StockAssets.WHOLE_BPS);
        return BigDecimal.valueOf(StockAssets.WHOLE_BPS).divide(BigDecimal.valueOf(lowest), 4, RoundingMode.DOWN);
    }

    private Optional<MarginStatus> margin(Account account) {
        return venue.margin(account)
                .filter(margin ->
                        !venue.isPrefunded() && margin.asset().symbol().equals(StockAssets.CURRENCY));
    }

    private BigDecimal available(Account account) {
        return dollars(assets.dollar()
                .map(dollar -> Math.max(0, account.balance(dollar).available()))
                .orElse(0L));
    }

    private BigDecimal dollars(long units) {
        return BigDecimal.valueOf(units, assets.dollar().map(Asset::decimals).orElse(0));
    }

    private static BigDecimal dollars(ListedInstrument stock, BigInteger units) {
        return new BigDecimal(units, stock.quote().decimals());
    }
}
