package dev.bourse.platform.redis;

/** There is no connection to Redis at the moment. The same call may work later. */
public final class RedisUnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    RedisUnavailableException(String message) {
        super(message);
    }
}
