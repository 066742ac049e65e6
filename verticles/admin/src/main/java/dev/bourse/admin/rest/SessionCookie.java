package dev.bourse.admin.rest;

import dev.bourse.admin.identity.Sessions;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Fields;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps the refresh token of a page in a cookie that scripts cannot read. The cookie authenticates no call. It only
 * gets access tokens, and only with a header that pages of other origins cannot send.
 */
final class SessionCookie {
    static final String PATH = "/v1/session";

    /** The header with the origin of the page, which the gateway cannot see behind a proxy. */
    private static final String HEADER = "Bourse-Page";

    private static final Pattern ORIGIN = Pattern.compile("(https?)://[^/]{1,255}?(?::(\\d{1,5}))?");
    private static final String FIELD = "refreshToken";

    private final HttpServerRequest request;
    private final boolean secure;
    private final String name;

    private SessionCookie(HttpServerRequest request, boolean secure, String port) {
        this.request = request;
        this.secure = secure;
        // The prefix stops other hosts of the domain from setting the cookie. All ports of a host share their cookies.
        name = (secure ? "__Host-" : "") + "bourse-session" + port;
    }

    /** The cookie of a request, empty if the client keeps its refresh token itself. */
    static Optional<SessionCookie> of(HttpServerRequest request) {
        String page = request.getHeader(HEADER);
        if (page == null) {
            return Optional.empty();
        }
        Matcher origin = ORIGIN.matcher(page);
        if (!origin.matches()) {
            throw Problem.of(ErrorCode.INVALID_PARAMETER, HEADER + " must be an origin, but is '" + page + "'")
                    .field(HEADER)
                    .allowed("an origin such as https://bourse.example.org");
        }
        return Optional.of(new SessionCookie(
                request, origin.group(1).equals("https"), Objects.requireNonNullElse(origin.group(2), "")));
    }

    /** The body of a refresh with the token of the cookie. */
    Fields refreshBody() {
        Cookie cookie = request.getCookie(name);
        if (cookie == null || cookie.getValue().isEmpty()) {
            throw Problem.of(ErrorCode.INVALID_REFRESH_TOKEN, "The browser has no session. Log in again")
                    .field("Cookie");
        }
        return new Fields(Map.of(FIELD, cookie.getValue()));
    }

    /** Moves the refresh token from a reply into the cookie, if the reply has one. */
    Reply store(Reply reply, Authentication authentication) {
        if (!(reply.body().getValue(FIELD) instanceof String token)) {
            return reply;
        }
        Cookie cookie = cookie(authentication.reusable(token));
        if (reply.body().getBoolean("demo", false)) {
            // Without a maximum age, the browser deletes the cookie on exit. Only users with real money want that.
            cookie.setMaxAge(Sessions.DEMO_LIFETIME.toSeconds());
        }
        request.response().addCookie(cookie);
        JsonObject body = reply.body().copy();
        body.remove(FIELD);
        return new Reply(reply.status(), body);
    }

    void delete() {
        request.response().addCookie(cookie("").setMaxAge(0));
    }

    private Cookie cookie(String value) {
        return Cookie.cookie(name, value)
                .setPath(secure ? "/" : PATH)
                .setSecure(secure)
                .setHttpOnly(true)
                .setSameSite(CookieSameSite.STRICT);
    }
}
