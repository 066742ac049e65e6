package dev.bourse.alpaca.trading;

import dev.bourse.alpaca.protocol.AlpacaError;
import dev.bourse.alpaca.protocol.AlpacaFields;
import dev.bourse.alpaca.protocol.AlpacaRequest;
import dev.bourse.alpaca.protocol.AlpacaValues;
import dev.bourse.alpaca.protocol.CallTable.Action;
import dev.bourse.dialect.TradingVenue;
import dev.bourse.dialect.market.CandleSums;
import dev.bourse.dialect.market.PublicMarket;
import dev.bourse.dialect.market.SymbolData;
import dev.bourse.exchange.protocol.ActionKind;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.market.bar.Period;
import dev.bourse.market.calendar.Interval;
import dev.bourse.market.calendar.TradingCalendar;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The equity of an account over time. Nobody records it, so it is computed backwards from the present: the ledger has
 * what the account held at each time, and the candles have the prices.
 */
final class PortfolioHistory {
    private static final Pattern PERIOD = Pattern.compile("([1-9]\\d{0,3})([DWMA])");
    private static final Map<String, Integer> MINUTES = Map.of("1Min", 1, "5Min", 5, "15Min", 15, "1H", 60, "1D", 0);
    private static final int MAX_INTRADAY_DAYS = 31;
    private static final int MAX_YEARS = 10;
    /** The most prices that one request may look up, because all market data waits for it. */
    private static final int MAX_PRICES = 500_000;

    private static final List<Period> CANDLES = List.of(Period.MINUTE, Period.FIVE_MINUTES, Period.HOUR, Period.DAY);

    private final TradingVenue venue;
    private final StockAssets assets;
    private final Blotters blotters;

    /**
     * A time window.
     *
     * @param label its start in seconds since 1970
     * @param micros when it is valued
     * @param opens whether it is the first of its day
     */
    private record Point(long label, long micros, boolean opens) {}

    /** What the account holds of a stock now, and the splits of that stock. */
    private record Holding(int instrument, int asset, BigDecimal quantity, List<CorporateAction> splits) {}

    PortfolioHistory(TradingVenue venue, StockAssets assets, Blotters blotters) {
        this.venue = venue;
        this.assets = assets;
        this.blotters = blotters;
    }

    Action read(AlpacaRequest request) {
        AlpacaFields query = request.query();
        Interval span = span(query);
        long days = Duration.between(span.start(), span.end()).toDays();
        String timeframe = query.choice("timeframe", "1Min", "5Min", "15Min", "1H", "1D")
                .orElse(days < 7 ? "1Min" : days < 28 ? "15Min" : "1D");
        int minutes = MINUTES.getOrDefault(timeframe, 0);
        OrderTicket.rule(
                minutes == 0 || days <= MAX_INTRADAY_DAYS,
                "timeframe must be 1D for a period of more than 30 days, but is " + timeframe);
        // The market has no extended hours.
        var _ = query.flag("extended_hours");
        boolean allDay = query.choice("intraday_reporting", "market_hours", "extended_hours", "continuous")
                .orElse("")
                .equals("continuous");
        boolean resets = query.choice("pnl_reset", "no_reset", "per_day")
                        .orElse("per_day")
                        .equals("per_day")
                && minutes > 0;
        if (!query.text("cashflow_types").orElse("NONE").equals("NONE")) {
            throw AlpacaError.invalid("cashflow_types must be NONE").lacking("cashflow_types");
        }
        return blotters.reading(request, blotter -> {
            List<Point> points = points(span, minutes, allDay, blotter.ledger.knownSinceMicros());
            List<Holding> holdings = assets.of(blotter.account)
                    .map(stock -> holding(blotter.account, stock))
                    .toList();
            OrderTicket.rule(
                    (long) points.size() * holdings.size() <= MAX_PRICES,
                    "timeframe must be longer for this period, but is " + timeframe);
            Optional<Asset> dollar = assets.dollar();
            BigDecimal cash = dollar.map(asset ->
                            asset.step().times(blotter.account.balance(asset).total()))
                    .orElse(BigDecimal.ZERO);
            Replay replay = new Replay(dollar.map(Asset::id).orElse(0), cash, holdings, blotter.ledger.movements());
            return venue.readMarket(
                    (market, _) -> replay.document(market, points, resets).put("timeframe", timeframe));
        });
    }

    private Holding holding(Account account, ListedInstrument stock) {
        List<CorporateAction> splits = venue.corporateActions().stream()
                .filter(action -> action.isApplied(ActionKind.SPLIT)
                        && action.asset() == stock.base().id())
                .toList();
        return new Holding(
                stock.id(),
                stock.base().id(),
                stock.base().step().times(account.balance(stock.base()).total()),
                splits);
    }

    private Interval span(AlpacaFields query) {
        Instant now = AlpacaValues.instant(venue.marketMicros());
        Optional<Instant> start = query.time("start", MarketHours.NEW_YORK);
        Optional<Instant> end = query.time("end", MarketHours.NEW_YORK)
                .or(() -> query.date("date_end")
                        .map(date -> venue.calendar().bounds(date).end().minusSeconds(1)));
        Optional<String> given = query.text("period").map(text -> text.equals("all") ? MAX_YEARS + "A" : text);
        OrderTicket.rule(
                start.isEmpty() || end.isEmpty() || given.isEmpty(),
                "only two of start, end and period can be specified");
        Matcher period = PERIOD.matcher(given.orElse("1M"));
        OrderTicket.rule(
                period.matches(),
                "invalid period: it must be a number and D, W, M or A, but is '" + given.orElse("") + "'");
        long count = Long.parseLong(period.group(1));
        ChronoUnit unit = List.of(ChronoUnit.DAYS, ChronoUnit.WEEKS, ChronoUnit.MONTHS, ChronoUnit.YEARS)
                .get("DWMA".indexOf(period.group(2)));
        Instant last = end.or(() -> start.filter(_ -> given.isPresent())
                        .map(first -> first.atZone(MarketHours.NEW_YORK)
                                .plus(count, unit)
                                .toInstant()))
                .filter(now::isAfter)
                .orElse(now);
        Instant first = start.orElse(venue.calendar()
                .bounds(venue.calendar().dateOf(last).minus(count, unit))
                .end());
        Instant earliest =
                now.atZone(MarketHours.NEW_YORK).minusYears(MAX_YEARS).toInstant();
        return new Interval(first.isBefore(earliest) ? earliest : first, last);
    }

    /** The first point is only the base of the second. A day has its point once it has closed. */
    private List<Point> points(Interval span, int minutes, boolean allDay, long knownSinceMicros) {
        long first = Math.max(AlpacaValues.micros(span.start()), knownSinceMicros);
        long last = AlpacaValues.micros(span.end());
        long now = venue.marketMicros();
        long width = TimeUnit.MINUTES.toMicros(minutes);
        List<Point> points = new ArrayList<>(List.of(new Point(0, first, false)));
        TradingCalendar calendar = venue.calendar();
        for (LocalDate date = calendar.dateOf(span.start());
                !date.isAfter(calendar.dateOf(span.end()));
                date = date.plusDays(1)) {
            Interval hours = allDay && width > 0
                    ? calendar.bounds(date)
                    : venue.session(date).orElse(null);
            if (hours == null) {
                continue;
            }
            long open = AlpacaValues.micros(hours.start());
            long close = AlpacaValues.micros(hours.end());
            long dayEnd = AlpacaValues.micros(calendar.bounds(date).end());
            if (width == 0 && close <= now && dayEnd > first) {
                long label = date.plusDays(1).atStartOfDay(ZoneOffset.UTC).toEpochSecond();
                points.add(new Point(label, Math.min(dayEnd, now + 1), false));
            }
            for (long at = open; width > 0 && at < close && at <= last; at += width) {
                if (at + width > first) {
                    points.add(new Point(at / 1_000_000, Math.min(at + width, now + 1), at == open));
                }
            }
        }
        return points;
    }

    /** A copy of the account, for the market's thread. */
    private record Replay(int dollar, BigDecimal cash, List<Holding> holdings, List<AccountLedger.Movement> movements) {
        JsonObject document(PublicMarket market, List<Point> points, boolean resets) {
            List<BigDecimal> equity = values(points, dollar, cash, _ -> BigDecimal.ONE);
            List<BigDecimal> paidIn = paidIn(market, points);
            for (Holding holding : holdings) {
                List<BigDecimal> values = values(points, holding.asset, holding.quantity, prices(market, holding));
                for (int at = 0; at < points.size(); at++) {
                    equity.set(at, equity.get(at).add(values.get(at)));
                }
            }
            List<BigDecimal> profits = new ArrayList<>();
            List<BigDecimal> shares = new ArrayList<>();
            int base = 0;
            BigDecimal invested = equity.getFirst();
            for (int at = 1; at < points.size(); at++) {
                base = resets && points.get(at).opens ? at - 1 : base;
                // A deposit is no profit.
                invested = equity.get(base).add(paidIn.get(at)).subtract(paidIn.get(base));
                profits.add(equity.get(at).subtract(invested));
                shares.add(AccountFigures.ratio(profits.getLast(), invested).setScale(6, RoundingMode.HALF_UP));
            }
            return JsonObject.of(
                    "timestamp",
                    points.stream().skip(1).map(Point::label).toList(),
                    "equity",
                    equity.subList(1, points.size()),
                    "profit_loss",
                    profits,
                    "profit_loss_pct",
                    shares,
                    "base_value",
                    equity.getFirst().signum() == 0 ? invested : equity.getFirst());
        }

        /** What has been paid in up to each point, less all that has been paid in until now. */
        private List<BigDecimal> paidIn(PublicMarket market, List<Point> points) {
            Map<Integer, LongFunction<BigDecimal>> prices = new HashMap<>();
            prices.put(dollar, _ -> BigDecimal.ONE);
            holdings.forEach(holding -> prices.put(holding.asset, prices(market, holding)));
            NavigableMap<Long, BigDecimal> before = new TreeMap<>(Map.of(Long.MAX_VALUE, BigDecimal.ZERO));
            for (AccountLedger.Movement movement : movements.reversed()) {
                LongFunction<BigDecimal> price = prices.get(movement.asset().id());
                if (movement.isTransfer() && price != null) {
                    BigDecimal value = movement.amount().multiply(price.apply(movement.micros() + 1));
                    before.put(
                            movement.micros(),
                            before.sequencedValues().getFirst().subtract(value.setScale(2, RoundingMode.HALF_UP)));
                }
            }
            return points.stream()
                    .map(point ->
                            before.tailMap(point.micros, true).sequencedValues().getFirst())
                    .toList();
        }

        /** The value of an asset just before each point, in cents. The prices are asked for from the newest on. */
        private List<BigDecimal> values(
                List<Point> points, int asset, BigDecimal present, LongFunction<BigDecimal> price) {
            List<BigDecimal> values = new ArrayList<>();
            BigDecimal quantity = present;
            int next = movements.size() - 1;
            for (Point point : points.reversed()) {
                for (; next >= 0 && movements.get(next).micros() >= point.micros; next--) {
                    AccountLedger.Movement movement = movements.get(next);
                    if (movement.asset().id() == asset) {
                        quantity = quantity.subtract(movement.amount());
                    }
                }
                BigDecimal value = quantity.signum() == 0 ? quantity : quantity.multiply(price.apply(point.micros));
                values.add(value.setScale(2, RoundingMode.HALF_UP));
            }
            return new ArrayList<>(values.reversed());
        }

        /** The last price before a time, from the shortest candles that reach back so far. */
        private static LongFunction<BigDecimal> prices(PublicMarket market, Holding holding) {
            SymbolData symbol = market.symbol(holding.instrument);
            Map<Period, CandleSums> candles = new EnumMap<>(Period.class);
            return micros -> {
                long ticks = CANDLES.stream()
                        .map(period -> candles.computeIfAbsent(period, symbol::candles))
                        .mapToLong(sums -> sums.of(micros, micros).previousClose())
                        .filter(close -> close != 0)
                        .findFirst()
                        .orElse(0);
                BigDecimal price = symbol.tick().times(ticks);
                // The candles are in the shares of today.
                for (CorporateAction split : holding.splits) {
                    if (split.timeMicros() >= micros) {
                        price = AccountFigures.ratio(
                                price.multiply(BigDecimal.valueOf(split.terms().newShares())),
                                BigDecimal.valueOf(split.terms().oldShares()));
                    }
                }
                return price;
            };
        }
    }
}
