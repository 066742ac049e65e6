package dev.bourse.simulator.crowd;

import dev.bourse.simulator.FlowCommands;
import dev.bourse.simulator.Headline;
import java.util.List;

/** Invents the news about one company, one sector or the whole market. Good and bad news are equally likely. */
final class NewsDesk extends Agenda.Actor {
    /** The usual moves of values, as shares of them. */
    private static final double SMALLEST = 12e-4;

    private static final double LARGEST = 30e-4;
    private static final double PROVOKED_ORDERS = 6;
    private static final double HOUR = 3_600;

    private record Wording(List<String> good, List<String> bad) {}

    private static final Wording COMPANY = new Wording(
            List.of(
                    "wins a five-year supply contract",
                    "announces a share buyback",
                    "is upgraded by analysts",
                    "raises its outlook for the year",
                    "gets approval for a new product"),
            List.of(
                    "loses a large customer",
                    "delays a product launch",
                    "is downgraded by analysts",
                    "lowers its outlook for the year",
                    "is sued over a patent"));
    private static final Wording SECTOR = new Wording(
            List.of("orders rise across the sector", "costs fall across the sector"),
            List.of("orders fall across the sector", "the sector faces stricter rules"));
    private static final Wording MARKET = new Wording(
            List.of("grows faster than expected", "sees inflation ease"),
            List.of("grows slower than expected", "sees inflation rise"));

    private final String subject;
    private final Wording wording;
    private final List<StockCrowd> stocks;
    private final Economy economy;
    private final Dice dice;
    private final double rate;
    private final double size;

    private NewsDesk(
            String subject, Wording wording, List<StockCrowd> stocks, Economy economy, Dice dice, double perHour) {
        this.subject = subject;
        this.wording = wording;
        this.stocks = stocks;
        this.economy = economy;
        this.dice = dice;
        this.rate = perHour / HOUR;
        this.size = wording.equals(COMPANY) ? 1 : 0.6;
    }

    static NewsDesk ofCompany(StockCrowd crowd, Economy economy, CrowdMix mix) {
        CrowdStock stock = crowd.stock;
        double perHour = 2.5 * Math.sqrt(Math.min(1, stock.activity())) * mix.news();
        Dice dice = economy.dice("news of stock " + stock.symbol());
        return new NewsDesk(stock.name(), COMPANY, List.of(crowd), economy, dice, perHour);
    }

    static NewsDesk ofSector(List<StockCrowd> stocks, Economy economy, CrowdMix mix) {
        String sector = stocks.getFirst().stock.sector();
        Dice dice = economy.dice("news of sector " + sector);
        return new NewsDesk(sector + ":", SECTOR, stocks, economy, dice, 0.3 * mix.news());
    }

    static NewsDesk ofMarket(List<StockCrowd> stocks, Economy economy, CrowdMix mix) {
        return new NewsDesk("The economy", MARKET, stocks, economy, economy.dice("news"), 0.3 * mix.news());
    }

    /** The next chance of news. It is drawn for the busiest time, and taken as often as the time is busy. */
    long after(long now) {
        return now + dice.delay(rate * DayShape.PEAK * economy.speed());
    }

    @Override
    long act(long now, FlowCommands commands) {
        economy.advanceTo(now);
        if (dice.uniform() * DayShape.PEAK <= economy.pace()) {
            int sign = dice.sign(0);
            double share = sign * size * dice.between(SMALLEST, LARGEST);
            stocks.forEach(each -> each.shock(now, commands, share * each.stock.beta(), size * PROVOKED_ORDERS));
            List<String> texts = sign > 0 ? wording.good() : wording.bad();
            List<String> symbols = wording.equals(MARKET)
                    ? List.of()
                    : stocks.stream().map(each -> each.stock.symbol()).toList();
            commands.publish(new Headline(now, symbols, subject + " " + texts.get(dice.below(texts.size()))));
        }
        return after(now);
    }
}
