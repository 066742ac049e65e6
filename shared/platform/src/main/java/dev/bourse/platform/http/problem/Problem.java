package dev.bourse.platform.http.problem;

import org.jspecify.annotations.Nullable;

/**
 * The reason why a request is rejected, as in RFC 9457: a stable code, a sentence, and the field at fault. It has no
 * stack trace, because it is an answer and not a defect.
 */
public final class Problem extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ErrorCode code;
    private final @Nullable String field;
    private final @Nullable String allowed;
    private final long retryAfterSeconds;

    private Problem(
            ErrorCode code, String detail, @Nullable String field, @Nullable String allowed, long retryAfterSeconds) {
        super(detail, null, false, false);
        this.code = code;
        this.field = field;
        this.allowed = allowed;
        this.retryAfterSeconds = retryAfterSeconds;
    }

    /** A problem with the code's meaning as its detail. */
    public static Problem of(ErrorCode code) {
        return of(code, code.meaning());
    }

    /** @param detail a sentence that says what is wrong and what is allowed */
    public static Problem of(ErrorCode code, String detail) {
        return new Problem(code, detail, null, null, 0);
    }

    /** A copy with another code. */
    public Problem code(ErrorCode other) {
        return new Problem(other, detail(), field, allowed, retryAfterSeconds);
    }

    /** A copy with the field, parameter or header at fault. */
    public Problem field(String name) {
        return new Problem(code, detail(), name, allowed, retryAfterSeconds);
    }

    /** A copy with the allowed values, for programs. */
    public Problem allowed(String values) {
        return new Problem(code, detail(), field, values, retryAfterSeconds);
    }

    /** A copy with the time after which the client can retry. */
    public Problem retryAfter(long seconds) {
        return new Problem(code, detail(), field, allowed, seconds);
    }

    public ErrorCode code() {
        return code;
    }

    public String detail() {
        return String.valueOf(getMessage());
    }

    /** The field, parameter or header at fault, null if there is no single one. */
    public @Nullable String field() {
        return field;
    }

    /** The allowed values, null if the detail has them. */
    public @Nullable String allowed() {
        return allowed;
    }

    /** Seconds after which the client can retry, 0 if waiting does not help. */
    public long retryAfterSeconds() {
        return retryAfterSeconds;
    }
}
