package dev.bourse.data.feed;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;

/** Reads a body up to a size limit. */
final class LimitedBody {
    private LimitedBody() {}

    /** The body is larger than the limit. */
    static final class TooLarge extends RuntimeException {
        private static final long serialVersionUID = 1;

        TooLarge(long limit) {
            super("the body exceeds " + limit + " bytes", null, false, false);
        }
    }

    /** The whole body. Fails with {@link TooLarge} as soon as the limit is exceeded, and buffers nothing more. */
    static Future<byte[]> of(ReadStream<Buffer> stream, int limit) {
        Promise<byte[]> whole = Promise.promise();
        Buffer body = Buffer.buffer();
        stream.exceptionHandler(whole::tryFail);
        stream.endHandler(end -> whole.tryComplete(body.getBytes()));
        stream.handler(part -> {
            if (whole.future().isComplete()) {
                return;
            }
            if (body.length() + part.length() > limit) {
                whole.tryFail(new TooLarge(limit));
            } else {
                body.appendBuffer(part);
            }
        });
        return whole.future();
    }
}
