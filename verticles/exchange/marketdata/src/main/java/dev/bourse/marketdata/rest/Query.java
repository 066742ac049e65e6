package dev.bourse.marketdata.rest;

import dev.bourse.platform.http.ApiRequest;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Parameters;

/** The parameters of a request that conforms to the OpenAPI contract, with checks that the contract cannot express. */
record Query(ApiRequest request) {
    private static final int LEVELS_PER_REQUEST = 300;
    private static final int MAX_EXTRA_REQUESTS = 100;

    /** Rejects an empty time range, and a depth that the client may not read. */
    void check(Entitlements.Grant grant) {
        if (from() >= to()) {
            throw Problem.of(ErrorCode.INVALID_PARAMETER, "endTime " + to() + " is not after startTime " + from())
                    .field("endTime")
                    .allowed("a time after startTime");
        }
        grant.check(depth());
    }

    String symbol() {
        return request.required(Parameters.SYMBOL);
    }

    int depth() {
        return number(Parameters.DEPTH, Entitlements.PUBLIC_DEPTH);
    }

    int books() {
        return number(Parameters.LIMIT, 100);
    }

    /**
     * The cost of past books, as a number of requests. Unlike the other methods, it is safe to call before the contract
     * has checked the parameters.
     */
    int extraRequests() {
        try {
            return isHistorical()
                    ? Math.clamp((long) books() * depth() / LEVELS_PER_REQUEST, 0, MAX_EXTRA_REQUESTS)
                    : 0;
        } catch (NumberFormatException rejectedLater) {
            return 0;
        }
    }

    /** Whether the request asks for past data. */
    boolean isHistorical() {
        return request.text(Parameters.START_TIME).isPresent()
                || request.text(Parameters.END_TIME).isPresent();
    }

    long from() {
        return whole(Parameters.START_TIME, 0);
    }

    long to() {
        return whole(Parameters.END_TIME, Long.MAX_VALUE);
    }

    int number(String name, int fallback) {
        return request.number(name, fallback);
    }

    long whole(String name, long fallback) {
        return request.whole(name, fallback);
    }
}
