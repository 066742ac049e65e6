package dev.bourse.web.stream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.instrument.SymbolPattern;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.SignalBatch;
import dev.bourse.platform.flow.ClientConnection;
import dev.bourse.platform.http.FormulaFilter;
import dev.bourse.web.StateBatches;
import dev.bourse.web.market.ConflatingBuffer;
import dev.bourse.web.market.InstrumentTable;
import dev.bourse.web.market.MarketView;
import dev.bourse.web.market.SignalLog;
import dev.bourse.web.stream.Subscriber.Channel;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A program gets the topics that it names, and a slow one needs no memory. */
class SubscriberTest implements ClientConnection {
    private final MarketView market = new MarketView();
    private final SignalLog log = new SignalLog();
    private final ConflatingBuffer updates = new ConflatingBuffer();
    private final RetainedSignals signals = RetainedSignalsTest.loaded(4_000_000, 0);
    private final Subscriber subscriber =
            new Subscriber(this, market, signals, () -> FormulaFilter.SHOW_ALL, missed -> {});
    private String cursor = "";
    private long batches;
    private final List<String> received = new ArrayList<>();
    private boolean full;

    @Test
    void patternsSelectEachInstrumentOnceEvenIfItAppearsLater() {
        list(3);
        tick(1, 0, 1, 2);
        subscriber.subscribe(Channel.STATES, new SymbolPattern("*1"));
        subscriber.subscribe(Channel.STATES, new SymbolPattern("S0000?"));
        assertThat(round(10)).containsExactly("S00000 1", "S00001 1", "S00002 1");

        subscriber.unsubscribe(Channel.STATES, new SymbolPattern("S0000?"));
        assertThat(round(10)).isEmpty();

        list(12);
        tick(2, 0, 1, 10, 11);
        assertThat(round(10)).containsExactly("S00001 2", "S00011 2");

        list(3);
        assertThat(round(10)).isEmpty();
    }

    @Test
    void aPlainSymbolSelectsItsInstrumentUntilItIsTakenBack() {
        list(3);
        subscriber.subscribe(Channel.STATES, new SymbolPattern("S00001"));
        tick(1, 0, 1, 2);
        assertThat(round(10)).containsExactly("S00001 1");

        subscriber.unsubscribe(Channel.STATES, new SymbolPattern("S00001"));
        tick(2, 0, 1, 2);
        assertThat(round(10)).isEmpty();
    }

    @Test
    void aSlowClientGetsTheNewestStateOfEachInstrumentInTurn() {
        list(3);
        subscriber.subscribe(Channel.STATES, new SymbolPattern("*"));
        tick(1, 0, 1, 2);
        assertThat(round(2)).containsExactly("S00000 1", "S00001 1");

        full = true;
        tick(2, 0, 1, 2);
        assertThat(round(2)).isEmpty();

        full = false;
        tick(3, 0, 1, 2);
        assertThat(round(2)).containsExactly("S00002 3", "S00000 3");
    }

    @Test
    void aSlowClientGetsEverySignalOfABurst() {
        signal(1);
        subscribeToSignals();
        IntStream.range(0, 10_000).forEach(index -> signal(index % 2));
        full = true;
        assertThat(round(0)).isEmpty();
        full = false;

        assertThat(IntStream.range(0, 11)
                        .mapToObj(each -> round(0))
                        .flatMap(List::stream)
                        .toList())
                .isEqualTo(IntStream.range(0, 5_000)
                        .mapToObj(index -> "S00001 " + (3 + 2 * index))
                        .toList());
    }

    @Test
    void aQuietSubscriptionLearnsItsCursor() {
        subscribeToSignals();
        signal(0);
        assertThat(round(0)).isEmpty();
        subscriber.sendCursor();

        assertThat(cursor).isEqualTo(signals.open("latest").toString());
    }

    @Test
    void anExpiredCursorEndsTheSubscriptionWithAnError() {
        subscribeToSignals();
        batches++;
        signal(1);

        assertThat(round(0)).containsExactly("no-longer-kept");
        assertThat(subscriber.subscriptions()).isEmpty();
    }

    @Test
    void aTickAndABarCloseInTheSameMillisecondAreDifferentSignals() {
        list(1);
        Signal tick = StateBatches.signal(0, 7, "UP");
        Signal close = StateBatches.signal(0, 7, "DOWN");
        updates.signals(List.of(tick, close, tick, close));
        updates.drainTo(market, log);

        assertThat(log.newest(10, any -> true)).containsExactly(close, tick);
    }

    @Test
    void newsComesOnceIfOneOfItsInstrumentsMatches() {
        subscriber.subscribe(Channel.NEWS, new SymbolPattern("BANK*"));
        subscriber.sendNews(List.of("ACME"), "{}");
        subscriber.sendNews(List.of("ACME", "BANK1", "BANK2"), "{\"symbol\":\"banks\",\"sequence\":1}");
        full = true;
        subscriber.sendNews(List.of("BANK1"), "{}");
        full = false;

        assertThat(round(0)).containsExactly("banks 1", "missed news 1");
    }

    private void list(int instruments) {
        updates.setInstruments(InstrumentTable.of(StateBatches.universe(instruments)), market, log);
    }

    private void tick(long sequence, int... instruments) {
        for (int instrument : instruments) {
            updates.live(
                    new StateBatches()
                            .state(instrument, sequence, sequence, 100)
                            .batch(),
                    0);
        }
        updates.drainTo(market, log);
    }

    private void subscribeToSignals() {
        subscriber.openSignals(Optional.empty(), Optional.of("range"));
        subscriber.subscribe(Channel.SIGNALS, new SymbolPattern("*1"));
    }

    private void signal(int instrument) {
        batches++;
        signals.add(new SignalBatch(
                new BatchHeader(0, 1, batches, 0, 0, batches),
                List.of(StateBatches.signal(instrument, batches, "UP"))));
    }

    private List<String> round(int states) {
        subscriber.sendMissedNews();
        subscriber.sendSignals(new StreamDocuments(), 1_000);
        subscriber.sendStates(new StreamDocuments(), states);
        List<String> taken = List.copyOf(received);
        received.clear();
        return taken;
    }

    @Override
    public boolean isFull() {
        return full;
    }

    @Override
    public void send(String text) {
        JsonObject message = new JsonObject(text);
        String channel = message.getString("channel", message.getString("type"));
        if (message.getValue(channel) instanceof JsonArray items) {
            items.stream()
                    .map(JsonObject.class::cast)
                    .forEach(item -> received.add(item.getString("symbol") + " " + item.getLong("sequence")));
        } else if (channel.equals("cursor")) {
            cursor = message.getString("cursor");
        } else if (channel.equals("problem")) {
            received.add(message.getJsonObject("problem").getString("code"));
        } else {
            received.add("missed " + channel + " " + message.getLong(channel));
        }
    }
}
