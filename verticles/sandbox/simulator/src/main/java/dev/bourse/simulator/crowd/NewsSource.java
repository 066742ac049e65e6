package dev.bourse.simulator.crowd;

import dev.bourse.simulator.FlowCommands;
import dev.bourse.simulator.Headline;
import java.util.List;
import java.util.Optional;

/** Invents the news about one company, one sector or the whole market. Good and bad news are equally likely. */
final class NewsSource extends ActorQueue.Actor {
    /** The usual news move a stock by this fraction of its value, or by up to twice as much. */
    private static final double SMALLEST = 19e-4;
    /** Major news move it this many times as far. */
    private static final double MAJOR = 8;
    /** Once the details have been read, the value moves again by this share of the first move, in either direction. */
    private static final double SECOND_THOUGHT = 0.4;

    private static final double PROVOKED_ORDERS = 8;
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
    private static final HeadlineTemplates MAJOR_STORY = new HeadlineTemplates(
            List.of("is said to be a takeover target", "wins the largest order in its history", "settles a lawsuit"),
            List.of("warns of a loss", "recalls its main product", "loses its chief executive"));
    private static final HeadlineTemplates SECTOR = new HeadlineTemplates(
            List.of("orders rise across the sector", "costs fall across the sector"),
            List.of("orders fall across the sector", "the sector faces stricter rules"));
    private static final HeadlineTemplates MARKET = new HeadlineTemplates(
            List.of("grows faster than expected", "sees inflation ease"),
            List.of("grows slower than expected", "sees inflation rise"));

    /** Who a headline is about. */
    private record Subject(String name, List<StockCrowd> stocks) {}

    private final List<Subject> subjects;
    private final HeadlineTemplates templates;
    private final Economy economy;
    private final SeededRandom random;
    private final double rate;
    private final double size;
    private long looked;
    /** The time until the next headline, as a multiple of the mean interval. It runs down at the pace of the day. */
    private double untilNext;

    private double secondThought;
    private Subject subject;

    private NewsSource(
            List<Subject> subjects, HeadlineTemplates templates, Economy economy, String name, double perHour) {
        this.subjects = subjects;
        this.templates = templates;
        this.economy = economy;
        this.random = economy.random(name);
        this.rate = perHour / HOUR;
        this.size = templates.equals(MAJOR_STORY) ? MAJOR : templates.equals(COMPANY) ? 1 : 0.5;
        subject = subjects.getFirst();
        untilNext = 2 * (1 - Math.sqrt(random.uniform()));
    }

    static NewsSource ofCompany(StockCrowd crowd, Economy economy, CrowdMix mix) {
        CrowdStock stock = crowd.stock;
        double perHour = 1.85 * Math.min(1, stock.activity()) * mix.news();
        return new NewsSource(List.of(company(crowd)), COMPANY, economy, "news of stock " + stock.symbol(), perHour);
    }

    /** Major news, each about one of the companies whose stocks trade less than most. */
    static Optional<NewsSource> ofSmallerCompanies(List<StockCrowd> stocks, Economy economy, CrowdMix mix) {
        double[] activities = stocks.stream()
                .mapToDouble(each -> each.stock.activity())
                .sorted()
                .toArray();
        List<Subject> smaller = stocks.stream()
                .filter(each -> !each.stock.onDemand() && each.stock.activity() < activities[activities.length / 2])
                .map(NewsSource::company)
                .toList();
        double perHour = 0.04 * smaller.size() * mix.news();
        return smaller.isEmpty()
                ? Optional.empty()
                : Optional.of(new NewsSource(smaller, MAJOR_STORY, economy, "major news", perHour));
    }

    private static Subject company(StockCrowd crowd) {
        return new Subject(crowd.stock.name(), List.of(crowd));
    }

    static NewsSource ofSector(List<StockCrowd> stocks, Economy economy, CrowdMix mix) {
        String sector = stocks.getFirst().stock.sector();
        List<Subject> subjects = List.of(new Subject(sector + ":", stocks));
        return new NewsSource(subjects, SECTOR, economy, "news of sector " + sector, 0.3 * mix.news());
    }

    static NewsSource ofMarket(List<StockCrowd> stocks, Economy economy, CrowdMix mix) {
        return new NewsSource(List.of(new Subject("The economy", stocks)), MARKET, economy, "news", 0.3 * mix.news());
    }

    /** Lets the first headline come within half a minute, and returns its time. */
    long soonAfter(long now) {
        looked = now;
        untilNext = 0;
        return now + (long) random.between(20e6, 30e6);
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
        subject = subjects.get(random.below(subjects.size()));
        double share = size * random.between(SMALLEST, 2 * SMALLEST);
        move(now, commands, sign * share);
        List<String> texts = sign > 0 ? templates.good() : templates.bad();
        List<String> symbols = templates.equals(MARKET)
                ? List.of()
                : subject.stocks().stream().map(each -> each.stock.symbol()).toList();
        commands.publish(new Headline(now, symbols, subject.name() + " " + texts.get(random.below(texts.size()))));
        secondThought = random.sign(0) * SECOND_THOUGHT * share;
        return now + (long) (random.between(7e6, 13e6) / economy.speed());
    }

    private void move(long now, FlowCommands commands, double share) {
        for (StockCrowd each : subject.stocks()) {
            each.shock(now, commands, share * each.stock.beta(), size * PROVOKED_ORDERS);
        }
    }
}
