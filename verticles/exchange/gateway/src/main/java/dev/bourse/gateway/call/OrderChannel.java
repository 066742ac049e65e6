package dev.bourse.gateway.call;

import dev.bourse.exchange.order.EncodedOrder;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.gateway.port.CommandListener;
import dev.bourse.gateway.port.Exchange;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;
import org.jspecify.annotations.Nullable;

/**
 * Sends orders and cancels within the limits of an {@link ExchangeService}, but with reusable {@link Slot}s instead of
 * futures. Responses return to the context in batches. Runs on that context.
 */
public final class OrderChannel {
    private final Context context;
    private final Exchange exchange;
    private final CommandLimit window;
    private final LongConsumer answered;
    private final ManyToOneConcurrentArrayQueue<Slot> completed;
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final Handler<Void> drain = _ -> drain();
    private boolean unflushed;

    /** Gets the outcome of a slot's command on the context. The slot is free again from then on. */
    public interface Receiver {
        /** The exchange has accepted the command, whose last output has this sequence. */
        void confirmed(long orderId, long sequence);

        /** Any other outcome, as {@link ExchangeService#submit} returns it. */
        void completed(Future<CommittedAnswer> outcome);
    }

    OrderChannel(Context context, Exchange exchange, CommandLimit window, int capacity, LongConsumer answered) {
        this.context = context;
        this.exchange = exchange;
        this.window = window;
        this.answered = answered;
        completed = new ManyToOneConcurrentArrayQueue<>(capacity);
    }

    /** Creates a slot, which carries one command at a time. */
    public Slot newSlot(Receiver receiver) {
        return new Slot(receiver);
    }

    /** Ends a batch of commands. */
    public void flush() {
        if (unflushed) {
            unflushed = false;
            exchange.flush();
        }
    }

    private void drain() {
        scheduled.set(false);
        for (Slot slot = completed.poll(); slot != null; slot = completed.poll()) {
            window.add(-1);
            slot.deliver();
        }
    }

    /** Carries a command to the exchange, and its outcome back from the thread that receives it. */
    public final class Slot implements CommandListener {
        private final Receiver receiver;
        private long orderId;
        private long sequence;
        private @Nullable Future<CommittedAnswer> outcome;

        private Slot(Receiver receiver) {
            this.receiver = receiver;
        }

        /**
         * Sends a command with the next {@link #flush}. The caller checks {@link ExchangeService#requireCurrent} first.
         *
         * @throws Problem if too many commands are in flight
         */
        public void send(EncodedOrder command, boolean cancels) {
            if (!window.hasRoom(cancels)) {
                throw window.overload();
            }
            window.add(1);
            unflushed = true;
            exchange.send(command, this);
        }

        @Override
        public boolean onConfirmed(long order, long lastOutput) {
            orderId = order;
            complete(lastOutput, null);
            return true;
        }

        @Override
        public void onAnswer(CommittedAnswer answer) {
            complete(answer.lastOutput(), Future.succeededFuture(answer));
        }

        @Override
        public void onFailure(Throwable cause) {
            complete(0, Future.failedFuture(cause));
        }

        private void complete(long lastOutput, @Nullable Future<CommittedAnswer> result) {
            sequence = lastOutput;
            outcome = result;
            completed.add(this);
            if (!scheduled.getAndSet(true)) {
                context.runOnContext(drain);
            }
        }

        private void deliver() {
            answered.accept(sequence);
            if (outcome == null) {
                receiver.confirmed(orderId, sequence);
            } else {
                receiver.completed(outcome.recover(cause -> Future.failedFuture(window.problem(cause))));
            }
        }
    }
}
