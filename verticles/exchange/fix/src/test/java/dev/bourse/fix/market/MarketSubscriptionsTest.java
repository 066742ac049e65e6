package dev.bourse.fix.market;

import static dev.bourse.exchange.protocol.Side.BUY;
import static dev.bourse.exchange.protocol.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.state.CorporateAction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import quickfix.DataDictionary;
import quickfix.Message;
import quickfix.field.BeginString;
import quickfix.field.NoRelatedSym;
import quickfix.field.NoTickRules;

class MarketSubscriptionsTest {
    private static final String BOOK = "35=V|262=a|263=1|264=2|265=1|267=2|269=0|269=1|146=1|55=S1";
    private static final Pattern LEVEL =
            Pattern.compile("(?:279=(.)\\|)?269=(.)(?:\\|55=S1)?\\|270=([\\d.]+)(\\|271=\\d+\\|346=\\d+)?");

    private final SubscribedMarket market = new SubscribedMarket();

    @Test
    void aSnapshotIsFollowedByChangesWithTheDeletionsFirst() {
        market.place(BUY, 1, 100);
        market.place(BUY, 2, 101);
        assertThat(market.request(BOOK))
                .containsExactly("35=W|55=S1|262=a|268=2|269=0|270=1.01|271=2|346=1|269=0|270=1.00|271=1|346=1");

        market.place(BUY, 3, 102);

        assertThat(market.read())
                .containsExactly("35=X|262=a|268=2|279=2|269=0|55=S1|270=1.00|279=0|269=0|55=S1|270=1.02|271=3|346=1");
        assertThat(market.read()).isEmpty();
    }

    @Test
    void neitherAHiddenQuantityNorItsChangeIsVisible() {
        assertThat(market.request(BOOK.replace("265=1", "265=0"))).containsExactly("35=W|55=S1|262=a|268=0");
        market.place(BUY, 90, 100, 10);
        assertThat(market.read()).containsExactly("35=W|55=S1|262=a|268=1|269=0|270=1.00|271=10|346=1");

        market.reduceLastBid(50);
        assertThat(market.read()).isEmpty();

        market.reduceLastBid(5);
        assertThat(market.read()).singleElement().asString().contains("271=5");
    }

    @Test
    void theChangesAlwaysLeadToTheSnapshotHoweverRarelyTheClientReads() {
        SplittableRandom random = new SplittableRandom(1);
        Map<String, String> book = applied(new HashMap<>(), market.request(BOOK));
        for (int step = 0; step < 1_000; step++) {
            market.place(random.nextBoolean() ? BUY : SELL, random.nextInt(4, 12), random.nextInt(96, 105), 3);
            if (random.nextInt(4) > 0) {
                assertThat(market.read(0)).isEmpty();
            } else {
                assertThat(applied(book, market.read()))
                        .isEqualTo(applied(new HashMap<>(), market.request(BOOK.replace("a|263=1", "b|263=0"))));
            }
        }
        assertThat(book).isNotEmpty();
    }

    @Test
    void anAmendmentChangesOrDeletesItsTradeAndTheHighOfTheDay() {
        String tradesAndHigh = "35=V|262=a|263=1|264=1|265=1|267=2|269=2|269=7|146=1|55=S1";
        for (long price : new long[] {100, 105}) {
            market.place(SELL, 5, price);
            market.place(BUY, 5, price);
        }
        market.request(tradesAndHigh);

        market.amendLastTrade(0, 102, 4);
        assertThat(market.read())
                .containsExactly("35=X|262=a|268=2|279=1|269=2|278=2|55=S1|270=1.02|271=4|279=1|269=7|55=S1|270=1.02");
        market.amendLastTrade(1, 0, 0);
        assertThat(market.read())
                .containsExactly("35=X|262=a|268=2|279=2|269=2|278=2|55=S1|270=1.02|271=4|279=1|269=7|55=S1|270=1.00");
        assertThat(market.request(tradesAndHigh.replace("a|263=1", "b|263=0")))
                .singleElement()
                .asString()
                .contains("269=2|270=1.00|271=5")
                .doesNotContain("1.02");
    }

    @Test
    void aSlowClientLearnsThatItHasMissedTrades() {
        market.request("35=V|262=a|263=1|264=1|267=1|269=2|146=1|55=S1");
        market.place(SELL, 9, 100);
        market.place(BUY, 1, 100);
        assertThat(market.read())
                .containsExactly(
                        "35=X|262=a|268=1|279=0|269=2|278=1|55=S1|270=1.00|271=1|272=20240115|273=10:00:00.000");

        IntStream.range(0, 5).forEach(trade -> market.place(BUY, 1, 100));

        assertThat(market.read()).singleElement().asString().contains("814=1", "268=4");
    }

    @Test
    void aBusyBookDoesNotStarveOtherSubscriptions() {
        market.request(BOOK);
        market.request("35=e|324=a|55=S2|263=1");
        market.phase(2, Phase.HALTED);
        market.place(BUY, 1, 100);
        market.read(1);
        market.place(BUY, 1, 100);

        assertThat(market.read(1)).containsExactly("35=f|55=S2|324=a|325=Y|326=2");
    }

    @Test
    void theEndOfTheDayDeletesTheVolumeAndSetsTheClose() {
        market.place(SELL, 2, 100);
        market.place(BUY, 2, 100);
        assertThat(market.request("35=V|262=a|263=1|264=1|267=2|269=5|269=B|146=1|55=S1"))
                .containsExactly("35=W|55=S1|262=a|268=1|269=B|271=2");

        market.endDay();

        assertThat(market.read()).containsExactly("35=X|262=a|268=2|279=0|269=5|55=S1|270=1.00|279=2|269=B|55=S1");
    }

    @Test
    void theSessionIsOpenWhileAnyInstrumentTrades() {
        assertThat(market.request("35=g|335=a|263=1")).containsExactly("35=h|325=N|335=a|336=1|340=2");
        market.phase(1, Phase.HALTED);
        assertThat(market.read()).isEmpty();
        market.phase(2, Phase.HALTED);
        assertThat(market.read()).containsExactly("35=h|325=Y|335=a|336=1|340=1");
    }

    @Test
    void anIdIsTakenUntilItsSubscriptionEnds() {
        market.request(BOOK);
        assertThat(market.request(BOOK)).singleElement().asString().contains("35=Y", "281=1");

        market.request(BOOK.replace("263=1", "263=2"));
        market.place(BUY, 1, 100);

        assertThat(market.request(BOOK)).singleElement().asString().startsWith("35=W");
    }

    @Test
    void subscriptionsAreLimited() {
        IntStream.range(0, MarketSubscriptions.MAX_STREAMS).forEach(id -> market.request(BOOK.replace("=a", "=" + id)));

        assertThat(market.request(BOOK)).singleElement().asString().contains("35=Y", "281=2");
    }

    @Test
    void aBookFollowsASplitAndAllAnswersHaveTheNewSymbol() {
        market.place(BUY, 5, 1_000);
        market.request(BOOK);

        market.act(CorporateAction.Terms.split(2, 1));
        assertThat(market.read()).singleElement().asString().contains("279=2", "270=10.00", "270=5.00|271=10");

        market.act(CorporateAction.Terms.symbolChange("NEW"));
        assertThat(market.read()).singleElement().asString().contains("35=W", "55=NEW", "270=5.00|271=10");
        assertThat(market.request("35=x|320=a|559=0|55=S1"))
                .singleElement()
                .asString()
                .contains("55=NEW");
        assertThat(market.request("35=e|324=s|263=0|55=S1"))
                .singleElement()
                .asString()
                .contains("55=NEW");
    }

    @Test
    void theStatisticsOfTheDayAreInNewSharesAfterASplit() {
        market.place(BUY, 5, 1_000);
        market.place(SELL, 5, 1_000);

        market.act(CorporateAction.Terms.split(2, 1));

        assertThat(market.request("35=V|262=a|263=0|264=1|267=3|269=4|269=7|269=B|146=1|55=S1"))
                .singleElement()
                .asString()
                .contains("269=4|270=5.00", "269=7|270=5.00", "269=B|271=10");
    }

    @Test
    void aSecurityListHasTheTickTable() throws Exception {
        market.ticks(100, new TickTable(List.of(new TickTable.Range(0, 1), new TickTable.Range(10_000, 100))));

        assertThat(market.request("35=x|320=a|559=0|55=S1"))
                .singleElement()
                .asString()
                .contains("55=S1|870=3|871=99|872=0.0001|871=99|872=0.0001 from 0|871=99|872=0.01 from 1|");
        Message list = market.securityListOfFix50();
        assertThat(list.toString().replace('\u0001', '|'))
                .contains("969=0.0001|1205=2|1206=0|1208=0.0001|1206=1|1208=0.01|");
        Message parsed = new Message();
        DataDictionary fix50 = new DataDictionary("FIX50SP2.xml");
        list.getHeader().setString(BeginString.FIELD, "FIXT.1.1");
        parsed.fromString(list.toString(), new DataDictionary("FIXT11.xml"), fix50, true);
        fix50.validate(parsed, true);
        assertThat(parsed.getGroup(1, NoRelatedSym.FIELD).getGroups(NoTickRules.FIELD))
                .hasSize(2);
    }

    @Test
    void aLongSecurityListComesInFragments() {
        IntStream.rangeClosed(3, 101).forEach(market::list);

        assertThat(market.request("35=x|320=a|559=4"))
                .satisfiesExactly(
                        first -> assertThat(first).contains("393=101|560=0|893=N|146=100"),
                        last -> assertThat(last).endsWith("893=Y|146=1|55=S101|870=1|871=99|872=0.01|15=USD|561=1"));
    }

    private static Map<String, String> applied(Map<String, String> book, List<String> messages) {
        LEVEL.matcher(String.join("|", messages)).results().forEach(entry -> {
            String level = entry.group(2) + " " + entry.group(3);
            String action = Objects.requireNonNullElse(entry.group(1), "0");
            String before = action.equals("2") ? book.remove(level) : book.put(level, entry.group(4));
            assertThat(before == null).as(entry.group()).isEqualTo(action.equals("0"));
        });
        return book;
    }
}
