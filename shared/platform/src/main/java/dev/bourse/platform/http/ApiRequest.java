package dev.bourse.platform.http;

import dev.bourse.platform.flow.Quota;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A request to an operation of a contract. The getters expect values that the contract has accepted.
 *
 * @param parameters path and query parameters by name
 * @param body fields of the body, null if there is none
 * @param authorization the header {@code Authorization}, null if it is absent
 * @param quota takes the state of a rate limit for the headers of the response
 */
public record ApiRequest(
        Map<String, @Nullable Object> parameters,
        @Nullable Map<String, @Nullable Object> body,
        @Nullable String authorization,
        Consumer<Quota> quota) {

    /** Parameters alone, such as the fields of a WebSocket message. */
    public ApiRequest(Map<String, @Nullable Object> parameters) {
        this(parameters, null, null, left -> {});
    }

    /** Reads a request. Fails if a parameter is given twice or the body is not JSON. */
    static ApiRequest of(RoutingContext context) {
        return new ApiRequest(
                Requests.parameters(context),
                Requests.body(context),
                context.request().getHeader(HttpHeaders.AUTHORIZATION),
                left -> RateLimitHeaders.report(left, context.response()));
    }

    /** A parameter, empty if it was not given. */
    public Optional<String> text(String name) {
        return Optional.ofNullable(parameters.get(name)).map(String::valueOf);
    }

    /** A required parameter. */
    public String required(String name) {
        return text(name).orElseThrow();
    }

    /** A whole number, or {@code fallback} if the parameter was not given. */
    public int number(String name, int fallback) {
        return (int) whole(name, fallback);
    }

    /** A whole number, or {@code fallback} if the parameter was not given. */
    public long whole(String name, long fallback) {
        return text(name).map(Long::parseLong).orElse(fallback);
    }
}
