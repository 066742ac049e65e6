package dev.bourse.exchange.core;

import static dev.bourse.exchange.core.TestExchange.ACME;
import static dev.bourse.exchange.core.TestExchange.ACME_USD;
import static dev.bourse.exchange.core.TestExchange.USD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.core.HostileCommands.Flood;
import dev.bourse.exchange.core.order.Exits;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.Phase;
import dev.bourse.exchange.matching.Side;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.message.OutputConsumer;
import dev.bourse.exchange.protocol.AllCancelledDecoder;
import dev.bourse.exchange.protocol.AmendTradeDecoder;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.CreditLimitSetDecoder;
import dev.bourse.exchange.protocol.DayEndedDecoder;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.exchange.protocol.OrderCancelledDecoder;
import dev.bourse.exchange.protocol.OrderOptionsSetDecoder;
import dev.bourse.exchange.protocol.OrderReplacedDecoder;
import dev.bourse.exchange.protocol.OutputListener;
import dev.bourse.exchange.protocol.PhaseChangedDecoder;
import dev.bourse.exchange.protocol.ScheduleActionDecoder;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.risk.Bounds;
import dev.bourse.exchange.state.OutputDecoder;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/**
 * Checks the table in docs/concepts/resource-limits.md. The instrument has a small budget, so that floods which are
 * cheap to test are far larger than it.
 */
class BoundsPropertyTest {
    private static final Bounds TIGHT = new Bounds(0, 100, 20, 10, 4);

    private static final int SLICES_PER_RESTART = Boolean.getBoolean("bourse.all") ? 20 : 100;
    private static final int OUTPUTS_OF_COST = 8;
    private static final int STEPS_OF_COST = 20;
    private static final int STEPS_OF_REVIEWS = 10_000;
    private static final int STEPS_OF_ENDED_ORDER = 3;
    private static final int OUTPUTS_OF_AUCTION_ORDER = 16;
    private static final int STEPS_OF_AUCTION_ORDER = 50;

    @Property(tries = 20, shrinking = ShrinkingMode.OFF)
    @Label("no hostile command exceeds its outputs or steps, crosses the book, or fills less than it must")
    void noCommandExceedsItsBound(@ForAll long seed) {
        Meter meter = new Meter(seed, TIGHT);
        for (Flood flood : Flood.values()) {
            if (!flood.hasExits()) {
                meter.commands.attack(flood);
            }
        }
        assertThat(meter.excesses).isEmpty();
    }

    @Property(tries = 6, shrinking = ShrinkingMode.OFF)
    @Label("no command exceeds its outputs or steps with exits that follow many positions")
    void noExitsExceedTheBound(@ForAll long seed) {
        Meter meter = new Meter(seed, TIGHT);
        for (Flood flood : Flood.values()) {
            if (flood.hasExits()) {
                meter.commands.attack(flood);
            }
        }
        assertThat(meter.excesses).isEmpty();
    }

    @Example
    @Label("without the budget, each flood that others can run into makes a command exceed the bound")
    void theFloodsAreHarmfulWithoutBounds() {
        for (Flood flood : Flood.values()) {
            List<String> excesses = new ArrayList<>();
            for (int seed = 0; seed < 10 && excesses.isEmpty(); seed++) {
                Meter meter = new Meter(seed, new Bounds(0, 1_000, 1_000, 100_000, 10_000));
                meter.commands.attack(flood);
                excesses = meter.excesses;
            }
            assertThat(excesses).as(flood.name()).isNotEmpty();
        }
    }

    @Property(tries = 3, shrinking = ShrinkingMode.OFF)
    @Label("a core that is restored in the middle of its slices continues identically, and the slices come to an end")
    void slicesSurviveARestart(@ForAll long seed) {
        HostileCommands commands = new HostileCommands(seed);
        ExchangeCore original = new ExchangeCore(16);
        ExchangeCore restored = new ExchangeCore(16);
        OutputLog expected = new OutputLog();
        OutputLog outputs = new OutputLog();
        int[] slices = {0};
        commands.setUp(TIGHT, length -> {
            original.apply(commands.buffer, 0, length, commands.now, expected);
            restored.apply(commands.buffer, 0, length, commands.now, outputs);
            if (restored.view().hasBacklog() && slices[0]++ % SLICES_PER_RESTART == 0) {
                SnapshotBytes.restore(SnapshotBytes.of(restored), restored);
            }
        });
        for (Flood flood : Flood.values()) {
            commands.attack(flood);
        }
        assertThat(slices[0]).isGreaterThan(10);
        assertThat(outputs.bytes()).isEqualTo(expected.bytes());
        assertThat(restored.stateHash()).isEqualTo(original.stateHash());

        int tick = new CommandWriter(commands.buffer).tick(1);
        for (int i = 0; i < 10_000 && original.view().hasBacklog(); i++) {
            original.apply(commands.buffer, 0, tick, commands.now, expected);
        }
        assertThat(original.view().hasBacklog()).isFalse();
    }

    @Property(tries = 40, shrinking = ShrinkingMode.OFF)
    @Label("extreme credit, margin terms, prices and quantities overflow nothing, and reviews come to rest")
    void extremeMarginOverflowsNothing(@ForAll long seed) {
        HostileCommands commands = new HostileCommands(seed);
        ExchangeCore core = new ExchangeCore(16);
        OutputConsumer reader = (buffer, offset, size) -> commands.see(buffer, offset);
        commands.setUp(TIGHT, length -> {
            core.apply(commands.buffer, 0, length, commands.now, reader);
            assertThat(Math.min(core.view().lendable(USD), core.view().lendable(ACME)))
                    .isNotNegative();
        });

        commands.borrowExtremely();

        int tick = new CommandWriter(commands.buffer).tick(1);
        for (int i = 0; i < 1_000 && core.view().nextMoment() != Long.MAX_VALUE; i++) {
            core.apply(commands.buffer, 0, tick, core.view().nextMoment(), reader);
        }
        assertThat(core.view().nextMoment()).isEqualTo(Long.MAX_VALUE);
        assertThat(core.view().violation()).isEmpty();
    }

    /** Compares the work of each command with its bound. */
    private static final class Meter implements OutputListener {
        private static final Set<CancelReason> IN_BULK = EnumSet.of(
                CancelReason.EXPIRED,
                CancelReason.END_OF_DAY,
                CancelReason.ACCOUNT,
                CancelReason.INSTRUMENT,
                CancelReason.KILL_SWITCH,
                CancelReason.DEAD_MANS_SWITCH,
                CancelReason.DISCONNECTED);

        final HostileCommands commands;
        final List<String> excesses = new ArrayList<>();

        private final ExchangeCore core = new ExchangeCore(16);
        private final OutputDecoder decoder = new OutputDecoder(this);
        private final MessageHeaderDecoder header = new MessageHeaderDecoder();
        private long number;
        /** The B of the table. */
        private int budget = TIGHT.maxTrades() + TIGHT.maxRoundOrders();

        private boolean hasMargin;
        private boolean searchedAccount;
        private int openOrders;
        private int waitingOrders;
        private int mostOrders;
        private long allowedOutputs;
        private long allowedSteps;
        private long immediateOrder;
        private long mustTrade;

        Meter(long seed, Bounds bounds) {
            commands = new HostileCommands(seed);
            commands.setUp(bounds, this::apply);
        }

        private void apply(int length) {
            CoreView view = core.view();
            int budgets = view.hasBacklog() ? 2 : 1;
            allowedOutputs = (long) budgets * OUTPUTS_OF_COST * budget;
            allowedSteps = (long) budgets * STEPS_OF_COST * budget;
            openOrders = view.openOrders();
            if (hasMargin) {
                allowedSteps += 2L * openOrders + (view.nextMoment() <= commands.now ? STEPS_OF_REVIEWS : 0);
            }
            waitingOrders = openOrders == 0 ? 0 : waiting(view.book(ACME_USD));
            mostOrders = Math.max(mostOrders, openOrders + budget);
            searchedAccount = false;
            int template = header.wrap(commands.buffer, 0).templateId();
            if (template == ScheduleActionDecoder.TEMPLATE_ID) {
                allowedOutputs += 2L * openOrders + 2L * commands.accounts();
                allowedSteps += (long) STEPS_OF_AUCTION_ORDER * openOrders;
            } else if (template == AmendTradeDecoder.TEMPLATE_ID) {
                allowedOutputs += waitingOrders;
                allowedSteps += (long) STEPS_OF_ENDED_ORDER * openOrders;
            }
            long outputs = core.outputNumber();
            long steps = view.steps();

            core.apply(commands.buffer, 0, length, commands.now, (buffer, offset, size) -> {
                commands.see(buffer, offset);
                decoder.decode(buffer, offset);
            });

            outputs = core.outputNumber() - outputs;
            steps = view.steps() - steps;
            if (outputs > allowedOutputs || steps > allowedSteps) {
                excesses.add("command %d of template %d has %d outputs of %d and %d steps of %d"
                        .formatted(core.commandNumber(), template, outputs, allowedOutputs, steps, allowedSteps));
            }
            if (mustTrade > 0 || (view.instrumentCount() > 0 && isCrossed(view.book(ACME_USD)))) {
                throw new AssertionError(
                        "command " + core.commandNumber() + " crossed the book or owes lots: " + mustTrade);
            }
        }

        private static int waiting(OrderBook book) {
            return book.waitingCount(Side.BUY) + book.waitingCount(Side.SELL);
        }

        private static boolean isCrossed(OrderBook book) {
            long ask = book.bestPrice(Side.SELL);
            return book.phase() == Phase.CONTINUOUS && ask != OrderBook.NO_PRICE && book.bestPrice(Side.BUY) >= ask;
        }

        @Override
        public long number() {
            return number;
        }

        @Override
        public void onHeader(long output, long timeMicros) {
            number = output;
        }

        @Override
        public void onOrderAccepted(OrderAcceptedDecoder event) {
            boolean whole = event.timeInForce() == TimeInForce.FOK || event.timeInForce() == TimeInForce.FOK_BUDGET;
            if (whole || event.minimumQuantity() > 0) {
                immediateOrder = event.orderId();
                mustTrade = whole ? event.quantity() : event.minimumQuantity();
            }
        }

        @Override
        public void onExecuted(ExecutedDecoder event) {
            mustTrade -= event.orderId() == immediateOrder ? event.quantity() : 0;
        }

        @Override
        public void onOrderCancelled(OrderCancelledDecoder event) {
            if (IN_BULK.contains(event.reason())) {
                allowedOutputs++;
                allowedSteps += STEPS_OF_ENDED_ORDER;
            } else if (event.reason() == CancelReason.EXIT_REACHED && !searchedAccount) {
                searchedAccount = true;
                allowedSteps += openOrders;
            }
        }

        @Override
        public void onOrderOptionsSet(OrderOptionsSetDecoder event) {
            if (event.reduceOnly() == Flag.YES) {
                budget = TIGHT.maxTrades() + Exits.MAX_ORDERS;
            }
        }

        @Override
        public void onAllCancelled(AllCancelledDecoder event) {
            allowedOutputs++;
            boolean searches = event.orders() > 0 && event.reason() == CancelReason.ACCOUNT;
            allowedSteps += 1 + (searches ? openOrders : 0);
        }

        /** An exit that returns is checked against the other orders of its account. */
        @Override
        public void onOrderReplaced(OrderReplacedDecoder event) {
            allowedSteps += hasMargin ? Exits.MAX_ORDERS : 0;
        }

        @Override
        public void onCreditLimitSet(CreditLimitSetDecoder event) {
            hasMargin = true;
        }

        @Override
        public void onDayEnded(DayEndedDecoder event) {
            allowedSteps += mostOrders;
        }

        @Override
        public void onPhaseChanged(PhaseChangedDecoder event) {
            if (event.phase() == dev.bourse.exchange.protocol.Phase.CONTINUOUS) {
                allowedOutputs += (long) OUTPUTS_OF_COST * budget + (long) OUTPUTS_OF_AUCTION_ORDER * openOrders;
                allowedSteps += (long) STEPS_OF_COST * budget + (long) STEPS_OF_AUCTION_ORDER * openOrders;
            } else if (Phase.of(event.phase().value()).collects()) {
                allowedOutputs += 2L * waitingOrders;
                allowedSteps += 3L * waitingOrders + 2L * openOrders;
            }
        }
    }
}
