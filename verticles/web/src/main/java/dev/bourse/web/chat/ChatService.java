package dev.bourse.web.chat;

import dev.bourse.platform.access.AccessToken;
import dev.bourse.platform.access.SessionReader;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.api.ApiDocument;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.http.ApiRequest;
import dev.bourse.platform.http.BearerTokens;
import dev.bourse.platform.http.Operations;
import dev.bourse.platform.http.PoolPermits;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.limit.FairPool;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.platform.http.limit.TokenBuckets;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Field;
import dev.bourse.platform.request.Fields;
import dev.bourse.platform.request.Parameters;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.time.Clock;
import dev.bourse.platform.time.OnDemandTimer;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers the calls of {@code /v1/chat}. Used on the clients' context. */
public final class ChatService {
    /** The path prefix of all calls. */
    public static final String PREFIX = "/v1/chat";

    private static final Logger LOG = LoggerFactory.getLogger(ChatService.class);
    private static final long WAIT_MILLIS = 10_000;
    private static final long WAKE_MILLIS = 100;
    private static final long CLEAN_MILLIS = 10_000;
    private static final int MAX_CALLS = 10_000;
    /** Each window of a user has a call that waits for changes. */
    private static final int CALLS_OF_USER = 32;

    /** Private rooms that all users together can create. */
    private static final int MAX_ROOMS = 100;

    private final Vertx vertx;
    private final Clock clock;
    private final Chat chat;

    private final OnDemandTimer waker;
    private final Supplier<Future<SessionReader>> sessions;
    private final TokenBuckets<String> reads = new TokenBuckets<>(25, 100, MAX_CALLS);
    private final TokenBuckets<String> writes = new TokenBuckets<>(1, 20, MAX_CALLS);
    private final FairPool calls =
            new FairPool("chat requests", new FairPool.Shares(MAX_CALLS, CALLS_OF_USER, CALLS_OF_USER));

    /** Anybody can register many users, so all unverified users share one pool and one message rate limit. */
    private final FairPool callsOfUnverified =
            new FairPool("chat requests", new FairPool.Shares(MAX_CALLS, CALLS_OF_USER, CALLS_OF_USER));

    private final TokenBuckets<String> textsOfUnverified = new TokenBuckets<>(0.1, 20, 1);
    private final Counter sent;
    private final Counter failures;
    private List<WaitingCall> waiting = new ArrayList<>();

    private long wokenAtChange;

    private record WaitingCall(String user, String version, long sinceMillis, Promise<Void> woken) {}

    public ChatService(Node node, Context context, Supplier<Future<SessionReader>> sessions) {
        this.vertx = context.owner();
        this.clock = node.clock();
        this.chat = new Chat(node.chat().on(context), clock, MAX_ROOMS);

        this.waker = new OnDemandTimer(context, WAKE_MILLIS, this::wake);
        this.sessions = sessions;
        this.sent = node.telemetry().counter("chat.messages", "Chat messages acknowledged by this process");
        this.failures = node.telemetry()
                .counter("chat.failures", "Requests rejected because the chat was full or its cache was unavailable");
    }

    /** Completes when users and rooms are loaded. */
    public Future<Void> start() {
        return chat.start().onSuccess(loaded -> vertx.setPeriodic(CLEAN_MILLIS, due -> chat.clean()));
    }

    /** Registers the handlers of these calls. */
    public void addTo(Operations operations) {
        operations
                .put("chatRooms", signedIn(reads, this::rooms))
                .put("chatMessages", signedIn(reads, this::messages))
                .put("createChatRoom", signedIn(writes, this::create))
                .put("sendChatMessage", signedIn(writes, this::send))
                .put("addChatMember", signedIn(writes, this::add))
                .put("removeChatMember", signedIn(writes, this::remove));
    }

    private Future<ApiDocument> rooms(AccessToken caller, ApiRequest request) {
        String user = caller.user();
        // An unverified user must not become a member, because the name can expire and go to somebody else.
        Future<?> entering = caller.verified() ? chat.enter(user) : Future.succeededFuture();
        return entering.compose(entered ->
                        changeOf(user, request.text(Parameters.VERSION).orElse("")))
                .map(changed -> new Api.ChatRooms()
                        .version(version(user))
                        .rooms(chat.roomsOf(user).stream()
                                .map(ChatService::toJson)
                                .toList()));
    }

    private Future<ApiDocument> messages(AccessToken caller, ApiRequest request) {
        return chat.read(request.required(Parameters.ROOM), caller.user(), request.whole(Parameters.AFTER, 0))
                .map(found -> new Api.ChatMessages()
                        .messages(found.stream().map(ChatMessage::toJson).toList()));
    }

    private Future<ApiDocument> create(AccessToken caller, ApiRequest request) {
        if (!caller.verified()) {
            throw Problem.of(
                    ErrorCode.NOT_ALLOWED,
                    "Private rooms need a verified account. If yours was just verified, try again in a few minutes");
        }
        var body = new Body.NewChatRoom(Fields.of(request.body()));
        return chat.create(UUID.randomUUID().toString(), wellFormed(body.name()), caller.user())
                .map(ChatService::toJson);
    }

    private Future<ApiDocument> send(AccessToken caller, ApiRequest request) {
        if (!caller.verified()) {
            textsOfUnverified.admit("all", clock.monotonicNanos(), request.quota());
        }
        var body = new Body.NewChatMessage(Fields.of(request.body()));
        var text = new ChatMessage.Content(
                caller.user(), ChatMessage.Kind.TEXT, wellFormed(body.id()), wellFormed(body.text()));
        return chat.send(request.required(Parameters.ROOM), text)
                .<ApiDocument>map(ChatMessage::toJson)
                .onSuccess(stored -> sent.increment());
    }

    private Future<ApiDocument> add(AccessToken caller, ApiRequest request) {
        return chat.add(request.required(Parameters.ROOM), request.required(Parameters.USER), caller.user())
                .map(ChatService::toJson);
    }

    private Future<ApiDocument> remove(AccessToken caller, ApiRequest request) {
        return chat.remove(request.required(Parameters.ROOM), request.required(Parameters.USER), caller.user())
                .map(ChatService::toJson);
    }

    /** Completes when the rooms of a user have another version, or after {@link #WAIT_MILLIS}. */
    private Future<Void> changeOf(String user, String version) {
        if (!version.equals(version(user))) {
            return Future.succeededFuture();
        }
        waker.wake();
        return Future.future(woken -> waiting.add(new WaitingCall(user, version, clock.monotonicMillis(), woken)));
    }

    /** Returns whether calls are still waiting. */
    private boolean wake() {
        boolean changed = wokenAtChange != chat.changes();
        wokenAtChange = chat.changes();
        long now = clock.monotonicMillis();
        List<WaitingCall> all = waiting;
        waiting = new ArrayList<>(all.size());
        for (WaitingCall call : all) {
            if (Math.abs(now - call.sinceMillis()) >= WAIT_MILLIS
                    || (changed && !call.version().equals(version(call.user())))) {
                call.woken().complete();
            } else {
                waiting.add(call);
            }
        }
        return !waiting.isEmpty();
    }

    /** A hash of the rooms and their sequences, which is the same in all processes. */
    private String version(String user) {
        long hash = 0;
        for (RoomQueue queue : chat.roomsOf(user)) {
            hash = hash * 1_000_003 + queue.room().id().hashCode() + queue.sequence();
        }
        return Long.toHexString(hash);
    }

    private Operations.Handler signedIn(
            TokenBuckets<String> rates, BiFunction<AccessToken, ApiRequest, Future<ApiDocument>> answer) {
        return request -> sessions.get()
                .compose(reader -> {
                    AccessToken caller = BearerTokens.require(reader, request.authorization(), clock.millis());
                    rates.admit(caller.user(), clock.monotonicNanos(), request.quota());
                    return PoolPermits.during(
                            caller.verified() ? calls : callsOfUnverified,
                            Party.of(caller.user()),
                            () -> answer.apply(caller, request));
                })
                .map(Reply::ok)
                .recover(failure -> Future.failedFuture(failure instanceof Problem ? failure : unavailable(failure)));
    }

    private Problem unavailable(Throwable failure) {
        failures.increment();
        LOG.warn("a chat request failed: {}", failure.toString());
        return Problem.of(ErrorCode.UNAVAILABLE, "The chat cache did not respond. Retry the request")
                .retryAfter(1);
    }

    /** The cache stores UTF-8, so an unpaired surrogate would be read back as a different text. */
    private static String wellFormed(Field field) {
        return new String(field.string().getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }

    private static Api.ChatRoom toJson(RoomQueue queue) {
        Room room = queue.room();
        return new Api.ChatRoom()
                .id(room.id())
                .name(room.name())
                .members(room.members())
                .sequence(queue.sequence());
    }
}
