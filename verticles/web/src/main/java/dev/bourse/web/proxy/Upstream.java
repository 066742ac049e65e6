package dev.bourse.web.proxy;

import java.util.Locale;

/**
 * The groups that answer API calls, each with its path prefix. The most specific prefix counts. The Ingress in
 * {@code k8s/} uses the same table.
 */
public enum Upstream {
    /** Order books, trades and candles of the exchange. */
    MARKETDATA("/v1/marketdata", "web.marketdata"),
    /** Queries of past days. */
    HISTORY("/v1/history", "web.history"),
    /** Trade history, tax, compliance and other stored reports, and the live ones of risk and turnover. */
    REPORTING("/v1/reports", "web.reporting"),
    /** Users, accounts and orders, and all calls without a more specific prefix. */
    GATEWAY("/v1", "web.gateway");

    private final String prefix;
    private final String setting;

    Upstream(String prefix, String setting) {
        this.prefix = prefix;
        this.setting = setting;
    }

    /** The path prefix. */
    public String prefix() {
        return prefix;
    }

    /** The group's name. */
    public String group() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The setting with the address of the group. */
    public String setting() {
        return setting;
    }
}
