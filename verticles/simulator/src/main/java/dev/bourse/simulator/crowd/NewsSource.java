package dev.bourse.simulator.crowd;

import dev.bourse.simulator.FlowCommands;
import dev.bourse.simulator.Headline;
import java.util.List;

/** Invents the news about one company, one sector or the whole market. Good and bad news are equally likely. */
final class NewsSource extends ActorQueue.Actor {
    /** The range of the usual moves, as fractions of a stock's value. */
    private static final double SMALLEST = 19e-4;

    private static final double LARGEST = 36e-4;
    /** Once the details have been read, the value moves again by this share of the first move, in either direction. */
    private static final double SECOND_THOUGHT = 0.4;

    private static final double PROVOKED_ORDERS = 10;
    private static final double HOUR = 3_600;

    private record HeadlineTemplates(List<String> good, List<String> bad) {}

    private static final HeadlineTemplates COMPANY = new HeadlineTemplates(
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
    private static final HeadlineTemplates SECTOR = new HeadlineTemplates(
            List.of("orders rise across the sector", "costs fall across the sector"),
            List.of("orders fall across the sector", "the sector faces stricter rules"));
    private static final HeadlineTemplates MARKET = new HeadlineTemplates(
            List.of("grows faster than expected", "sees inflation ease"),
            List.of("grows slower than expected", "sees inflation rise"));

    private final String subject;
    private final HeadlineTemplates templates;
    private final List<StockCrowd> stocks;
    private final Economy economy;
    private final SeededRandom random;
    private final double rate;
    private final double size;
    private long looked;
    /** The time until the next headline, as a multiple of the mean interval. It runs down at the pace of the day. */
    private double untilNext;

    private double secondThought;

    private NewsSource(
            String subject,
            HeadlineTemplates templates,
            List<StockCrowd> stocks,
            Economy economy,
            SeededRandom random,
            double perHour) {
        this.subject = subject;
        this.templates = templates;
        this.stocks = stocks;
        this.economy = economy;
        this.random = random;
        this.rate = perHour / HOUR;
        this.size = templates.equals(COMPANY) ? 1 : 0.5;
        untilNext = random.uniform();
    }

    static NewsSource ofCompany(StockCrowd crowd, Economy economy, CrowdMix mix) {
        CrowdStock stock = crowd.stock;
        double perHour = 2.0 * Math.sqrt(Math.min(1, stock.activity())) * mix.news();
        SeededRandom random = economy.random("news of stock " + stock.symbol());
        return new NewsSource(stock.name(), COMPANY, List.of(crowd), economy, random, perHour);
    }

    static NewsSource ofSector(List<StockCrowd> stocks, Economy economy, CrowdMix mix) {
        String sector = stocks.getFirst().stock.sector();
        SeededRandom random = economy.random("news of sector " + sector);
        return new NewsSource(sector + ":", SECTOR, stocks, economy, random, 0.3 * mix.news());
    }

    static NewsSource ofMarket(List<StockCrowd> stocks, Economy economy, CrowdMix mix) {
        return new NewsSource("The economy", MARKET, stocks, economy, economy.random("news"), 0.3 * mix.news());
    }

    /** Returns the time of the next check for news. */
    long after(long now) {
        looked = now;
        return now + (long) (random.between(30e6, 90e6) / economy.speed());
    }

    @Override
    long act(long now, FlowCommands commands) {
        economy.advanceTo(now);
        if (secondThought != 0) {
            move(now, commands, secondThought);
            secondThought = 0;
            return after(now);
        }
        untilNext -= rate * economy.pace() * economy.speed() * (now - looked) / 1e6;
        if (untilNext > 0) {
            return after(now);
        }
        untilNext = random.between(0, 2);
        int sign = random.sign(0);
        double share = size * random.between(SMALLEST, LARGEST);
        move(now, commands, sign * share);
        List<String> texts = sign > 0 ? templates.good() : templates.bad();
        List<String> symbols = templates.equals(MARKET)
                ? List.of()
                : stocks.stream().map(each -> each.stock.symbol()).toList();
        commands.publish(new Headline(now, symbols, subject + " " + texts.get(random.below(texts.size()))));
        secondThought = random.sign(0) * SECOND_THOUGHT * share;
        return now + (long) (random.between(7e6, 13e6) / economy.speed());
    }

    private void move(long now, FlowCommands commands, double share) {
        stocks.forEach(each -> each.shock(now, commands, share * each.stock.beta(), size * PROVOKED_ORDERS));
    }
}
