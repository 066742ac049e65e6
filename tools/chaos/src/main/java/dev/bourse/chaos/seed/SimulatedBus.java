package dev.bourse.chaos.seed;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageCodec;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A model of the clustered event bus. It promises little: messages from one process to another keep their order and
 * arrive at most once. Other processes learn of a consumer some time after it has come or gone, so they also send to
 * dead ones.
 */
public final class SimulatedBus {
    private static final DeliveryOptions DEFAULTS = new DeliveryOptions();
    private static final MultiMap NO_HEADERS = MultiMap.caseInsensitiveMultiMap();

    private final World world;
    private final Map<String, List<Subscription<?>>> subscriptions = new HashMap<>();
    private final Set<SimulatedProcess> hidden = new HashSet<>();
    private BiConsumer<String, Object> watcher = (address, body) -> {};

    SimulatedBus(World world) {
        this.world = world;
    }

    /** Sets whether other processes know this one's consumers. They do not while it is outside the cluster. */
    public void advertise(SimulatedProcess process, boolean known) {
        if (known) {
            hidden.remove(process);
        } else {
            hidden.add(process);
        }
    }

    /** Shows each published message to a checker, with its address, at the moment at which it is published. */
    public void watch(BiConsumer<String, Object> checker) {
        watcher = checker;
    }

    EventBus join(SimulatedProcess process, SimulatedVertx vertx) {
        process.onDeath(() -> world.after(world.millis(10, 500), () -> hidden.add(process)));
        return new Endpoint(process, vertx).api;
    }

    /** The bus of one process. The methods are called through {@link PartialStub}. */
    final class Endpoint {
        private final EventBus api = PartialStub.of(EventBus.class, this);
        private final SimulatedProcess process;
        private final SimulatedVertx vertx;

        private Endpoint(SimulatedProcess process, SimulatedVertx vertx) {
            this.process = process;
            this.vertx = vertx;
        }

        /** Bodies are passed as objects, so codecs and their checks have no effect. */
        EventBus registerDefaultCodec(Class<?> type, MessageCodec<?, ?> codec) {
            return api;
        }

        EventBus serializableChecker(Function<String, Boolean> checker) {
            return api;
        }

        EventBus clusterSerializableChecker(Function<String, Boolean> checker) {
            return api;
        }

        <T> MessageConsumer<T> consumer(String address, Handler<Message<T>> handler) {
            return PartialStub.of(MessageConsumer.class, new Subscription<>(this, address, handler));
        }

        EventBus publish(String address, Object body) {
            if (process.isAlive()) {
                watcher.accept(address, body);
            }
            for (Subscription<?> receiver : receivers(address)) {
                carry(receiver, body, DEFAULTS, null);
            }
            return api;
        }

        EventBus send(String address, Object body) {
            return send(address, body, DEFAULTS);
        }

        EventBus send(String address, Object body, DeliveryOptions options) {
            List<Subscription<?>> receivers = receivers(address);
            if (!receivers.isEmpty()) {
                carry(world.oneOf(receivers), body, options, null);
            }
            return api;
        }

        <T> Future<Message<T>> request(String address, Object body) {
            return request(address, body, DEFAULTS);
        }

        <T> Future<Message<T>> request(String address, Object body, DeliveryOptions options) {
            SimulatedVertx.Loop caller = vertx.loop();
            Promise<Message<T>> answer = caller.promise();
            List<Subscription<?>> receivers = receivers(address);
            if (receivers.isEmpty()) {
                caller.run(() -> answer.fail(new ReplyException(ReplyFailure.NO_HANDLERS, address)));
                return answer.future();
            }
            long timer = vertx.setTimer(
                    options.getSendTimeout(),
                    late -> answer.tryFail(new ReplyException(ReplyFailure.TIMEOUT, address)));
            Subscription<?> receiver = world.oneOf(receivers);
            Consumer<Object> arrival = reply -> caller.run(() -> {
                vertx.cancelTimer(timer);
                if (reply instanceof ReplyException failure) {
                    answer.tryFail(failure);
                } else {
                    answer.tryComplete(new Delivery<T>(address, reply, NO_HEADERS, null).message());
                }
            });
            carry(
                    receiver,
                    body,
                    options,
                    reply -> world.network().send(receiver.owner.process, process, () -> arrival.accept(reply)));
            return answer.future();
        }

        private List<Subscription<?>> receivers(String address) {
            List<Subscription<?>> known = new ArrayList<>(2);
            for (Subscription<?> each : subscriptions.getOrDefault(address, List.of())) {
                if (each.owner == this ? each.isRegistered() : each.isAdvertised()) {
                    known.add(each);
                }
            }
            return known;
        }

        private void carry(
                Subscription<?> receiver, Object body, DeliveryOptions options, @Nullable Consumer<Object> replies) {
            MultiMap headers = options.getHeaders() == null ? NO_HEADERS : options.getHeaders();
            Object copy = body instanceof JsonObject json ? json.copy() : body;
            world.network().send(process, receiver.owner.process, () -> receiver.take(copy, headers, replies));
        }
    }

    /** A consumer. The methods are called through {@link PartialStub}. */
    final class Subscription<T> {
        private final Endpoint owner;
        private final String address;
        private final Handler<Message<T>> handler;
        private final SimulatedVertx.Loop loop;
        private final Promise<Void> completion;
        private boolean registered = true;
        private boolean advertised;

        private Subscription(Endpoint owner, String address, Handler<Message<T>> handler) {
            this.owner = owner;
            this.address = address;
            this.handler = handler;
            loop = owner.vertx.loop();
            completion = loop.promise();
            subscriptions.computeIfAbsent(address, first -> new ArrayList<>()).add(this);
            later(() -> {
                advertised = true;
                completion.complete();
            });
        }

        String address() {
            return address;
        }

        boolean isRegistered() {
            return registered && !loop.isClosed();
        }

        Future<Void> completion() {
            return completion.future();
        }

        Future<Void> unregister() {
            registered = false;
            Promise<Void> removed = owner.vertx.loop().promise();
            later(() -> {
                subscriptions.getOrDefault(address, new ArrayList<>()).remove(this);
                removed.complete();
            });
            return removed.future();
        }

        private boolean isAdvertised() {
            return advertised && !loop.isClosed() && !hidden.contains(owner.process);
        }

        private void later(Runnable change) {
            owner.process.after(Duration.ofNanos(2 * world.network().delay()), change);
        }

        private void take(Object body, MultiMap headers, @Nullable Consumer<Object> replies) {
            loop.run(() -> {
                if (isRegistered()) {
                    handler.handle(new Delivery<T>(address, body, headers, replies).message());
                }
            });
        }
    }

    /** A message. The methods are called through {@link PartialStub}. */
    record Delivery<T>(
            String address,
            Object body,
            MultiMap headers,
            @Nullable Consumer<Object> replies) {
        Message<T> message() {
            return PartialStub.of(Message.class, this);
        }

        void reply(Object answer) {
            if (replies != null) {
                replies.accept(answer instanceof JsonObject json ? json.copy() : answer);
            }
        }

        void fail(int code, String reason) {
            reply(new ReplyException(ReplyFailure.RECIPIENT_FAILURE, code, reason));
        }
    }
}
