package dev.bourse.fix.market;

import dev.bourse.exchange.book.InstrumentDefinition;
import dev.bourse.exchange.driver.ExchangeDriver;
import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.PlaceOrderEncoder;
import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.exchange.state.ExchangeTrade;
import dev.bourse.exchange.state.MatchedTrades;
import dev.bourse.exchange.state.Timeline;
import dev.bourse.marketdata.market.MarketLimits;
import dev.bourse.marketdata.market.MarketListener;
import dev.bourse.marketdata.market.MarketModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import quickfix.ConfigError;
import quickfix.DataDictionary;
import quickfix.InvalidMessage;
import quickfix.Message;

/** A core with the instruments S1 and S2 in cents and whole shares, and one client. The model keeps four trades. */
final class SubscribedMarket implements MarketSubscriber {
    private static final DataDictionary DICTIONARY = dictionary();

    private final ExchangeDriver core = new ExchangeDriver(64, () -> 1_705_312_800_000_000L, this::onOutput);
    private final CommandWriter writer = core.writer();
    private final MarketModel model = new MarketModel(
            new MarketLimits(Map.of(), 4, 1, 1, MarketLimits.DEFAULTS.calendar()), new MarketListener() {});
    private final MarketSubscriptions subscriptions = new MarketSubscriptions(this);
    private final List<String> unread = new ArrayList<>();
    private final MatchedTrades matches = new MatchedTrades(Timeline.NONE);
    private final List<ExchangeTrade> trades = new ArrayList<>();
    private int room;
    private long clientOrderId;

    SubscribedMarket() {
        core.send(writer.addAsset(1, 1, 2, "USD"));
        core.send(writer.addAsset(1, 2, 0, "ACME"));
        for (int id = 1; id <= 2; id++) {
            list(id);
            phase(id, Phase.CONTINUOUS);
            core.send(writer.openAccount(1, id));
            core.send(writer.changeKyc(1, id, Kyc.VERIFIED));
            core.send(writer.deposit(1, id, 1, 1_000_000_000, 1));
            core.send(writer.deposit(1, id, 2, 1_000_000, 2));
        }
    }

    void list(int instrument) {
        core.send(writer.addInstrument(1, instrument, 2, 1, "S" + instrument));
    }

    void phase(int instrument, Phase phase) {
        core.send(writer.changePhase(1, instrument, phase));
    }

    void ticks(int divisor, TickTable table) {
        core.send(writer.setTicks(1, 1, divisor, table));
    }

    void amendLastTrade(int revision, long price, long quantity) {
        core.send(writer.amendTrade(1, trades.getLast(), revision, price, quantity, "a mistake"));
    }

    void act(CorporateAction.Terms terms) {
        core.send(writer.scheduleAction(1, 1, 0, terms));
    }

    void endDay() {
        core.send(writer.endDay(1));
    }

    void place(Side side, long quantity, long price) {
        place(side, quantity, price, PlaceOrderEncoder.displayQuantityNullValue());
    }

    void place(Side side, long quantity, long price, long displayed) {
        writer.place(1, side == Side.BUY ? 1 : 2, 1, ++clientOrderId)
                .side(side)
                .orderType(OrderType.LIMIT)
                .timeInForce(TimeInForce.GTC)
                .selfTradePrevention(SelfTradePrevention.NONE)
                .price(price)
                .quantity(quantity)
                .displayQuantity(displayed);
        core.send(CommandWriter.PLACE);
    }

    void reduceLastBid(long quantity) {
        writer.replace(1, 1, String.valueOf(clientOrderId)).quantity(quantity);
        core.send(CommandWriter.REPLACE);
    }

    /** Sends a request, and reads all messages. */
    List<String> request(String fields) {
        try {
            String text = ("8=FIX.4.4|9=0|" + fields + "|10=000|").replace('|', '\u0001');
            subscriptions.request(new Message(text, DICTIONARY, false), model);
        } catch (InvalidMessage invalid) {
            throw new AssertionError(invalid);
        }
        return read();
    }

    Message securityListOfFix50() {
        InstrumentDefinition first = model.instruments().iterator().next().definition();
        return SecurityFragments.of("a", List.of(first), true)
                .getFirst()
                .next(model)
                .orElseThrow();
    }

    List<String> read() {
        return read(Integer.MAX_VALUE);
    }

    List<String> read(int messages) {
        room = messages;
        subscriptions.publish(model);
        List<String> read = List.copyOf(unread);
        unread.clear();
        return read;
    }

    @Override
    public boolean usesMicros() {
        return false;
    }

    @Override
    public boolean needsUpdateTime() {
        return false;
    }

    @Override
    public boolean isFix50() {
        return false;
    }

    @Override
    public boolean isFull() {
        return unread.size() >= room;
    }

    @Override
    public void send(Message message) {
        unread.add(message.toString().replace('\u0001', '|').replaceAll("^9=\\d+\\||\\|10=\\d+\\|$", ""));
    }

    private void onOutput(DirectBuffer output, int offset, int size) {
        model.onOutput(output, offset, size);
        matches.add(output, offset).ifPresent(trades::add);
    }

    private static DataDictionary dictionary() {
        try {
            return new DataDictionary("FIX44.xml");
        } catch (ConfigError missing) {
            throw new AssertionError(missing);
        }
    }
}
