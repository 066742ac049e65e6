package dev.bourse.data.feed;

import dev.bourse.data.vendor.NdjsonBody;
import io.vertx.core.Future;
import io.vertx.core.Promise;

/**
 * Processes the lines of one HTTP body. Waits while a partition has no room or a new symbol is being added. Runs on the
 * context of the data verticle.
 */
final class BodyIntake {
    private final LiveFeed feed;
    private final NdjsonBody body;
    private final Promise<Boolean> done = Promise.promise();
    private final Runnable onRoom = this::resume;
    private Future<?> adding = Future.succeededFuture();

    private BodyIntake(LiveFeed feed, NdjsonBody body) {
        this.feed = feed;
        this.body = body;
    }

    /**
     * Processes a body.
     *
     * @param timeoutMillis maximum time to process the body, 0 for no limit
     * @return true if all lines were processed, false after the timeout
     */
    static Future<Boolean> take(LiveFeed feed, NdjsonBody body, long timeoutMillis) {
        BodyIntake intake = new BodyIntake(feed, body);
        if (timeoutMillis > 0) {
            RequestTimeout.watch(
                    feed.context(),
                    timeoutMillis,
                    intake.done.future(),
                    () -> !intake.adding.isComplete(),
                    () -> intake.finish(false));
        }
        intake.proceed(true);
        return intake.done.future();
    }

    private void resume() {
        proceed(true);
    }

    private void proceed(boolean mayAddFirst) {
        if (done.future().isComplete()) {
            return;
        }
        feed.refresh();
        boolean mayAdd = feed.context().instruments().mayAdd();
        switch (body.proceed(mayAdd, mayAdd && mayAddFirst)) {
            case DONE -> finish(true);
            case NO_ROOM -> feed.whenRoom(onRoom);
            case NEW_SYMBOL -> {
                adding = feed.context().instruments().addAll(body::newSymbols);
                adding.onComplete(added -> proceed(added.succeeded()));
            }
        }
    }

    private void finish(boolean all) {
        feed.forget(onRoom);
        done.tryComplete(all);
    }
}
