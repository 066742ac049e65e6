package dev.bourse.gateway.backoffice.routing;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Loses and delays calls and their answers, as if the calling gateway died or paused at that point. */
final class Faults {
    private final List<Runnable> delayed = new ArrayList<>();
    private Supplier<Fault> next = () -> Fault.NONE;

    enum Fault {
        NONE,
        LOST_CALL,
        LOST_ANSWER,
        LATE_CALL,
        LATE_ANSWER
    }

    void set(Supplier<Fault> faults) {
        next = faults;
    }

    <T> Future<T> call(Supplier<T> call) {
        Promise<T> answer = Promise.promise();
        switch (next.get()) {
            case NONE -> answer.complete(call.get());
            case LOST_CALL -> answer.fail("died before the call");
            case LOST_ANSWER -> answer.fail("died before it got " + call.get());
            case LATE_CALL -> delayed.add(() -> answer.complete(call.get()));
            case LATE_ANSWER -> {
                T result = call.get();
                delayed.add(() -> answer.complete(result));
            }
        }
        return answer.future();
    }

    /** Continues the paused gateways, the latest first. */
    void resume() {
        while (!delayed.isEmpty()) {
            delayed.removeLast().run();
        }
    }
}
