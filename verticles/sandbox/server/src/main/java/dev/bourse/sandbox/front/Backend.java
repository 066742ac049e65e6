package dev.bourse.sandbox.front;

import java.util.regex.Pattern;

/** A server behind the front: one of Bourse's own, or that of the dialect with this name. */
public record Backend(String name) {
    public static final Backend GATEWAY = new Backend("gateway");
    public static final Backend MARKETDATA = new Backend("marketdata");
    /** The group {@code web}, which also gets every path that no other server has. */
    public static final Backend PAGE = new Backend("page");

    public static final Backend FIX = new Backend("fix");
    public static final Backend BINARY = new Backend("binary");

    private static final Pattern OF_MARKETDATA = Pattern.compile("/v1/marketdata(/.*)?");
    private static final Pattern OF_PAGE = Pattern.compile("/v1/(analysis|chat|history|reports)(/.*)?");
    private static final Pattern OF_GATEWAY = Pattern.compile("/(v1|openapi\\.json)(/.*)?");

    /** The server of a path that no dialect has. */
    static Backend ofPath(String path) {
        if (OF_MARKETDATA.matcher(path).matches()) {
            return MARKETDATA;
        }
        return OF_GATEWAY.matcher(path).matches() && !OF_PAGE.matcher(path).matches() ? GATEWAY : PAGE;
    }
}
