package dev.bourse.fix.order;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.envelope.CommandBatchEncoder;
import dev.bourse.exchange.envelope.MessageHeaderEncoder;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.order.OrderKey;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.Store;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.session.Messages;
import dev.bourse.exchange.session.SequencedExchange;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.exchange.state.ExchangeTrade;
import dev.bourse.exchange.state.MatchedTrades;
import dev.bourse.fix.FixText;
import dev.bourse.fix.message.FixBody;
import dev.bourse.fix.message.FixFrames;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.snapshot.ByteSnapshot;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.platform.request.Call;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import quickfix.FieldMap;
import quickfix.FieldNotFound;
import quickfix.Group;
import quickfix.Message;
import quickfix.SessionID;

/** A session of account 1 with the real sequencer and core. The test decides when it stores, sends, reads and dies. */
final class SimulatedFixSession implements OrderClient, SequencedExchange.Listener {
    static final long LIFETIME_MILLIS = 30_000;
    private static final int STREAM = 7;
    private static final String LIMIT_BUY = "55=ACME|40=2|54=1|";

    /** The messages that were stored, and the commands that were ever sent. */
    final List<String> delivered = new ArrayList<>();

    /** The reports that could leave before they were stored. */
    final List<String> ahead = new ArrayList<>();

    final List<List<byte[]>> commands = new ArrayList<>();
    final List<UnsafeBuffer> outputs = new ArrayList<>();
    boolean micros;
    long nowMillis = 1_700_000_000_000L;
    OrderReporter reporter = new OrderReporter(this, STREAM, false);

    private final FixFrames frames = new FixFrames(new SessionID("FIX.4.4", "BOURSE", "CLIENT"));
    private final UnsafeBuffer command = new UnsafeBuffer(new byte[CommandWriter.LONGEST]);
    private final CommandWriter writer = new CommandWriter(command);
    private final List<String> unstored = new ArrayList<>();
    private final List<byte[]> journal = new ArrayList<>();
    private SequencedExchange exchange = new SequencedExchange(16, this);
    private ReportRouter router = new ReportRouter(0);
    private ReadModel model = newModel();
    private long reported;
    private long sequence;
    private boolean checkpointDue;
    private boolean held;

    SimulatedFixSession() {
        exchange.beginTerm(1, 1, nowMillis * 1_000);
        operate(writer.declareMarket(0, true));
        operate(writer.addAsset(0, 1, 2, "USD"));
        operate(writer.addAsset(0, 2, 0, "ACME"));
        operate(writer.lengthOf(writer.instrument(0, 1, 2, 1, "ACME").takerFeeBps(10)));
        operate(writer.changePhase(0, 1, Phase.CONTINUOUS));
        for (int account = 1; account <= 2; account++) {
            operate(writer.openAccount(0, account));
            operate(writer.changeKyc(0, account, Kyc.VERIFIED));
            operate(writer.deposit(0, account, account, 100_000_000, 1));
        }
        reporter.begin();
        reporter.follow(router);
        store(true);
    }

    /** Takes a message with the fields of a limit order to buy, unless it has others. */
    void receive(String fields) {
        Message message = new Message();
        String usual = switch (fields.split("\\|", 2)[0]) {
            case "35=q", "35=AF" -> "";
            case "35=F", "35=H" -> "55=ACME|54=1|";
            default -> LIMIT_BUY;
        };
        fill(message.getHeader(), message, usual + fields);
        handle(message);
    }

    /** Takes a NewOrderList of such orders. */
    void receiveList(String fields, String... orders) {
        Message message = new Message();
        fill(message.getHeader(), message, "35=E|68=" + orders.length + "|" + fields);
        for (String order : orders) {
            Group entry = new Group(73, 11);
            fill(message.getHeader(), entry, LIMIT_BUY + order.replace("35=D|", ""));
            message.addGroup(entry);
        }
        handle(message);
    }

    private static void fill(FieldMap header, FieldMap body, String fields) {
        for (String field : fields.split("\\|", -1)) {
            String[] parts = field.split("=", 2);
            int tag = Integer.parseInt(parts[0]);
            (Set.of(35, 52, 56, 97, 122, 1128).contains(tag) ? header : body).setString(tag, parts[1]);
        }
    }

    private void handle(Message message) {
        try {
            new OrderMessages(this, reporter).handle(message.getHeader().getString(35), message, nowMillis);
        } catch (FieldNotFound missing) {
            throw new AssertionError(missing);
        }
    }

    void store(boolean checkpoint) {
        boolean whole = checkpoint || checkpointDue;
        checkpointDue = false;
        if (whole) {
            journal.clear();
        }
        journal.add(whole ? reporter.checkpoint() : reporter.newRequests());
        reported = reporter.reported();
        held = false;
        delivered.addAll(unstored);
        unstored.clear();
        reporter.requests().onStored(reporter.requests().saved());
    }

    /** Replaces the stored state of the session's orders. */
    void storeInstead(byte[] checkpoint) {
        store(/* checkpoint= */ true);
        journal.set(0, checkpoint);
    }

    /** Puts the exchange into the state that release 0.3.0 had after its version switch. */
    void awaitImport(boolean hadSessions) {
        operate(writer.declareStore(0, Store.FIX, hadSessions ? 7 : 0, 0, 0, /* replace= */ false));
        List<Long> numbers = new ArrayList<>();
        exchange.transfer(new Snapshot(false) {
            @Override
            public long number(String name, long value) {
                numbers.add(name.equals("import of FIX sessions is due") ? 1 : value);
                return value;
            }
        });
        Iterator<Long> stored = numbers.iterator();
        exchange.transfer(new Snapshot(true) {
            @Override
            public long number(String name, long value) {
                return stored.next();
            }
        });
    }

    void sendCommands(BooleanSupplier arrives) {
        reporter.requests().send(nowMillis, LIFETIME_MILLIS, sent -> {
            if (arrives.getAsBoolean()) {
                apply(sent);
            }
            return commands.add(sent);
        });
    }

    void readOutputs(int max) {
        for (int read = 0; read < max && router.number() < outputs.size(); read++) {
            router.onOutput(outputs.get((int) router.number()), 0);
        }
    }

    /** Loses all that is not stored. Another process continues. */
    void die() {
        unstored.clear();
        int stream = STREAM + model.timelines().current().number() - 1;
        reporter = new OrderReporter(this, stream, false);
        reporter.resume(journal.getFirst(), journal.subList(1, journal.size()), reported, 0);
        if (reporter.isOfOtherTimeline()) {
            reporter.changeTimeline();
            checkpointDue = true;
        }
        router = new ReportRouter(0);
        reporter.follow(router);
    }

    /** Returns the action that puts the exchange back to this moment, on a new timeline. */
    Runnable backUpExchange() {
        ByteSnapshot snapshot = ByteSnapshot.saving(ByteOrder.LITTLE_ENDIAN);
        exchange.transfer(snapshot);
        List<UnsafeBuffer> kept = List.copyOf(outputs);
        long keptSequence = sequence;
        return () -> {
            int timeline = model.timelines().current().number() + 1;
            exchange = new SequencedExchange(16, this);
            exchange.transfer(ByteSnapshot.loading(snapshot.toByteArray(), ByteOrder.LITTLE_ENDIAN));
            sequence = keptSequence;
            outputs.clear();
            outputs.addAll(kept);
            model = newModel();
            kept.forEach(output -> model.onOutput(output, 0, output.capacity()));
            exchange.beginTerm(timeline, timeline, nowMillis * 1_000);
        };
    }

    /** Returns the action that puts the session's journal back to this moment. */
    Runnable backUpJournal() {
        List<byte[]> kept = List.copyOf(journal);
        long keptReported = reported;
        return () -> {
            journal.clear();
            journal.addAll(kept);
            reported = keptReported;
        };
    }

    private static ReadModel newModel() {
        return new ReadModel(new ReadModel.Bounds(1_000, 1_000), event -> {});
    }

    void restartExchangeFromSnapshot() {
        EntryBytes snapshot = new EntryBytes(model().version());
        exchange.transfer(snapshot);
        exchange = new SequencedExchange(16, this);
        exchange.transfer(new EntryBytes(snapshot.written()));
    }

    /** Does all that is due, and returns the new messages. */
    List<String> settle() {
        int before = delivered.size();
        store(false);
        sendCommands(() -> true);
        readOutputs(Integer.MAX_VALUE);
        store(false);
        return List.copyOf(delivered.subList(before, delivered.size()));
    }

    /** Account 2 sells at 100 to the orders in the book. */
    void sell(long quantity) {
        sell(quantity, 10_000);
    }

    void sell(long quantity, long ticks) {
        take(Side.SELL, quantity, ticks);
    }

    /** Account 2 buys with what its sales have brought. */
    void buy(long quantity, long ticks) {
        take(Side.BUY, quantity, ticks);
    }

    private void take(Side side, long quantity, long ticks) {
        writer.place(0, 2, 1)
                .side(side)
                .orderType(OrderType.LIMIT)
                .timeInForce(TimeInForce.IOC)
                .price(ticks)
                .quantity(quantity);
        operate(CommandWriter.PLACE);
    }

    /** Account 1 may sell short, and account 2 bids 100 for 10. */
    void prepareShortSale() {
        operate(writer.deposit(0, 0, 2, 100, 1));
        operate(writer.setPriceBands(0, 1, CommandWriter.KEEP_INT, CommandWriter.KEEP_INT, 10_000));
        operate(writer.setCreditLimit(0, 1, 1, 100_000_000));
        operate(writer.deposit(0, 2, 1, 100_000_000, 2));
        writer.place(0, 2, 1).side(Side.BUY).price(10_000).quantity(10);
        operate(CommandWriter.PLACE);
    }

    /** Account 2 offers 4 and 6 at 100, and an operator closes the short position of account 1 with them. */
    void liquidate() {
        for (long quantity : List.of(4L, 6L)) {
            writer.place(0, 2, 1).side(Side.SELL).price(10_000).quantity(quantity);
            operate(CommandWriter.PLACE);
        }
        operate(writer.liquidate(0, 1, 1, 10_000, 1));
    }

    /** Starts another session of account 1, whose reports are among those of this one. */
    void addSession(boolean dropCopy) {
        OrderReporter other = new OrderReporter(this, STREAM + 100, dropCopy);
        other.begin();
        other.follow(router);
    }

    /** Account 1 bids 100 for 5 through another API. Returns the id of the order. */
    long buyElsewhere(long clientId) {
        writer.place(0, 1, 1, clientId)
                .side(Side.BUY)
                .orderType(OrderType.LIMIT)
                .timeInForce(TimeInForce.GTC)
                .price(10_000)
                .quantity(5);
        operate(CommandWriter.PLACE);
        return model.account(1)
                .flatMap(account -> account.orderOfClient(String.valueOf(clientId)))
                .orElseThrow()
                .id();
    }

    void replaceElsewhere(String clientId, long quantity) {
        writer.replace(0, 1, clientId).quantity(quantity);
        operate(CommandWriter.REPLACE);
    }

    /** Corrects the first trade, or cancels it with 0. */
    void amendFirstTrade(int revision, long ticks, long lots) {
        MatchedTrades matches = new MatchedTrades(model.timelines().current());
        ExchangeTrade first = outputs.stream()
                .flatMap(output -> matches.add(output, 0).stream())
                .findFirst()
                .orElseThrow();
        operate(writer.amendTrade(0, first, revision, ticks, lots, "a mistake"));
    }

    void endDay() {
        operate(writer.endDay(0));
    }

    void act(CorporateAction.Terms terms) {
        operate(writer.scheduleAction(0, 1, 0, terms));
    }

    void passSeconds(int seconds) {
        nowMillis += seconds * 1_000L;
        exchange.passTime(nowMillis * 1_000);
    }

    /** Applies commands as one entry of the log. */
    void apply(List<byte[]> sent) {
        UnsafeBuffer batch = new UnsafeBuffer(new byte[8_192]);
        int end = new CommandBatchEncoder()
                .wrapAndApplyHeader(batch, 0, new MessageHeaderEncoder())
                .clientId(1)
                .firstSequence(sequence + 1)
                .answeredBelow(sequence + 1)
                .limit();
        for (byte[] each : sent) {
            batch.putBytes(end, each);
            end += each.length;
            sequence++;
        }
        assertThat(exchange.apply(batch, 0, end, 1, nowMillis * 1_000)).isTrue();
    }

    void expect(String... messages) {
        assertThat(settle()).zipSatisfy(List.of(messages), FixText::assertHas);
    }

    private void operate(int length) {
        exchange.apply(command, 0, length, nowMillis * 1_000);
    }

    @Override
    public void onAnswers(DirectBuffer buffer, int length, boolean refused) {}

    @Override
    public void onOutputs(long first, int count, DirectBuffer buffer, int length) {
        for (int at = Messages.lengthAt(buffer, 0, length);
                at < length;
                at += outputs.getLast().capacity()) {
            byte[] output = new byte[Messages.lengthAt(buffer, at, length)];
            buffer.getBytes(at, output);
            outputs.add(new UnsafeBuffer(output));
            model.onOutput(buffer, at, output.length);
        }
    }

    @Override
    public ReadModel model() {
        return model;
    }

    @Override
    public boolean usesMicros() {
        return micros;
    }

    @Override
    public TradingCalendar calendar() {
        return TradingCalendar.of(TradingCalendar.US_EQUITIES);
    }

    @Override
    public boolean isFix50() {
        return false;
    }

    @Override
    public void admit(Call call) {}

    @Override
    public void admit(Call call, int count) {}

    @Override
    public int homeAccount() {
        return 1;
    }

    @Override
    public int cancellingAccount(int named) {
        return 1;
    }

    @Override
    public int tradingAccount(int named) {
        return 1;
    }

    @Override
    public OrderKey keyLimits(ListedInstrument instrument) {
        return OrderKey.NONE;
    }

    @Override
    public boolean mayRead(int account) {
        return account == 1;
    }

    @Override
    public long connectionId() {
        return 0;
    }

    @Override
    public String nextExecId() {
        return "own-" + (delivered.size() + unstored.size());
    }

    @Override
    public void send(FixBody message) {
        holdReports();
        unstored.add(frames.frame(message, 1, nowMillis));
    }

    @Override
    public void sendDerived(FixBody report, long output) {
        unstored.add(frames.frame(report, 1, nowMillis));
        if (!held) {
            ahead.add(unstored.getLast());
        }
    }

    @Override
    public void holdReports() {
        held = true;
    }

    @Override
    public void admitStatusRequest() {}

    @Override
    public void chargeStatusReports(int count) {}
}
