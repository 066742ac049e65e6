package dev.bourse.gateway.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.admin.access.Principal;
import dev.bourse.admin.call.CallsInProgress;
import dev.bourse.admin.call.Request;
import dev.bourse.admin.identity.User;
import dev.bourse.admin.identity.Users;
import dev.bourse.exchange.client.ExchangeClient;
import dev.bourse.exchange.protocol.Sides;
import dev.bourse.gateway.entry.MemberLeases;
import dev.bourse.gateway.entry.QueryModel;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.gateway.port.Exchange;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.config.MarketOptions;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Fields;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The exchange and the database answer nothing, so each call that is admitted keeps its place. */
@ExtendWith(VertxExtension.class)
class SlowExchangeTest {
    private static final int MAX_COMMANDS = 64;

    private final Users users = new Users(false);
    private final CallsInProgress calls = new CallsInProgress(users, MAX_COMMANDS, ExchangeClient.MAX_TOGETHER);

    @Test
    void aUserGetsAnEighthOfThePlacesAndAnotherOneAtTheSameAddressGetsItsOwn() {
        assertThat(admitted("eve", Call.PLACE_ORDER, Map.of())).isEqualTo(8);
        assertThat(admitted("eve", Call.PARENT_ORDERS, Map.of())).isEqualTo(64);

        assertThat(admitted("ann", Call.WITHDRAW, Map.of())).isEqualTo(8);
        assertThat(admitted("ann", Call.PARENT_ORDERS, Map.of())).isEqualTo(64);
    }

    @Test
    void eachCommandOfABatchTakesAPlaceAndARefusedBatchKeepsNone() {
        assertThat(admitted("eve", Call.ORDER_BATCH, batchOfThree("place"))).isEqualTo(2);
        assertThat(admitted("eve", Call.PLACE_ORDER, Map.of())).isEqualTo(2);
    }

    @Test
    void cancelsPassWhenManyUsersHaveTakenAllOtherPlaces() {
        for (int user = 0; user < 8; user++) {
            admitted("eve" + user, Call.PLACE_ORDER, Map.of());
        }

        assertThat(admitted("ann", Call.PLACE_ORDER, Map.of())).isZero();
        assertThat(admitted("ann", Call.CANCEL_ORDER, Map.of())).isEqualTo(8);
        assertThat(admitted("eve0", Call.ORDER_BATCH, batchOfThree("cancel"))).isEqualTo(2);
    }

    @Test
    void aCancelIsSentWhenTheWindowOfCommandsIsFull(Vertx vertx) {
        try (PrometheusTelemetry telemetry = new PrometheusTelemetry()) {
            ExchangeService exchange = silentExchange(vertx, telemetry);
            assertThat(exchange.submit(exchange.commands().tick()).isComplete()).isFalse();

            assertThat(exchange.submit(exchange.commands().tick()).failed()).isTrue();
            assertThat(exchange.submit(exchange.commands().cancelAll(1, Sides.BOTH))
                            .isComplete())
                    .isFalse();
        }
    }

    @Test
    void aUsersQueriesForMissedEventsWaitForEachOtherButNotForAColleagues(Vertx vertx) {
        try (PrometheusTelemetry telemetry = new PrometheusTelemetry()) {
            ExchangeService exchange = silentExchange(vertx, telemetry);
            List<QueryModel.Query> running = new ArrayList<>();
            MemberLeases members = new MemberLeases(
                    vertx.getOrCreateContext(),
                    exchange,
                    new AccountAccess(users, exchange),
                    query -> Future.future(_ -> running.add(query)),
                    telemetry);
            QueryModel.Events ofEve = new QueryModel.Events(1, 0, 9, false);
            QueryModel.Events ofAnn = new QueryModel.Events(1, 5, 9, false);

            members.fetchEvents("eve", ofEve);
            members.fetchEvents("eve", ofEve);
            members.fetchEvents("ann", ofAnn);

            assertThat(running).containsExactly(ofEve, ofAnn);
        }
    }

    private static ExchangeService silentExchange(Vertx vertx, PrometheusTelemetry telemetry) {
        return new ExchangeService(
                vertx.getOrCreateContext(),
                vertx,
                new Silent(),
                new ExchangeService.Limits(1, Duration.ofHours(1), new ReadModel.Bounds(1, 1)),
                telemetry);
    }

    @Test
    void ofWorkThatSharesATimerOnlyThatWhichIsStillOpenTimesOut(Vertx vertx) {
        Timeouts timeouts = new Timeouts(vertx, Duration.ofMillis(20));
        List<Promise<String>> work =
                Stream.generate(Promise::<String>promise).limit(3).toList();
        List<Integer> expired = new CopyOnWriteArrayList<>();

        vertx.getOrCreateContext().runOnContext(now -> {
            IntStream.range(0, 3)
                    .forEach(each -> timeouts.watch(work.get(each).future(), () -> {
                        expired.add(each);
                        work.get(each).complete("late");
                    }));
            work.get(1).complete("in time");
        });
        work.getLast().future().await();

        assertThat(expired).containsExactly(0, 2);
    }

    @Test
    void aGatewayStopsWaitingForAnOutputThatARestoreHasAbandoned(Vertx vertx) {
        Exchange restored = new Silent() {
            private long output = 1_000_000;

            @Override
            public Future<CommittedAnswer> submit(byte[] command) {
                return Future.succeededFuture(new CommittedAnswer(1, output--, 0, new byte[0], true));
            }
        };
        try (PrometheusTelemetry telemetry = new PrometheusTelemetry()) {
            Context context = vertx.getOrCreateContext();
            ExchangeService.Limits limits =
                    new ExchangeService.Limits(8, Duration.ofMillis(50), new ReadModel.Bounds(1, 1));
            ExchangeService exchange = new ExchangeService(context, vertx, restored, limits, telemetry);
            MarketOptions market = new MarketOptions(true, true, Optional.empty());

            context.runOnContext(now -> exchange.begin(market, Promise.promise()::future));
            exchange.declared().otherwiseEmpty().await();

            assertThat(exchange.failure()).contains("a restore discarded output");
        }
    }

    private static Map<String, Object> batchOfThree(String command) {
        return Map.of("commands", Collections.nCopies(3, Map.of(command, Map.of())));
    }

    /** How many calls a verified user can make until one is refused. */
    private long admitted(String user, Call call, Map<String, Object> body) {
        users.put(User.created(user, Role.TRADER, 0, "", false));
        Request request = new Request(
                Principal.ofSession(user, Role.TRADER, user),
                Address.parse("192.0.2.1"),
                Fields.ABSENT,
                new Fields(body));
        return Stream.generate(() -> calls.execute(call, request, Promise.<Reply>promise()::future))
                .limit(1_000)
                .takeWhile(answer -> !answer.failed())
                .count();
    }

    private static class Silent implements Exchange {
        @Override
        public Future<CommittedAnswer> submit(byte[] command) {
            return Promise.<CommittedAnswer>promise().future();
        }

        @Override
        public Future<List<CommittedAnswer>> submitTogether(List<byte[]> commands) {
            return Promise.<List<CommittedAnswer>>promise().future();
        }
    }
}
