package dev.bourse.gateway;

import dev.bourse.admin.call.Contexts;
import dev.bourse.gateway.binary.EventPage;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.entry.QueryModel;
import dev.bourse.gateway.model.MemberState;
import io.vertx.core.Context;
import io.vertx.core.Future;

/** Answers the queries of order entry from the full model of this process, on that model's context. */
record LocalQueryModel(Context context, ExchangeService exchange) implements QueryModel {
    @Override
    public Future<byte[]> fetch(Query query) {
        return Contexts.call(
                context,
                () -> (exchange.isCurrent() ? Future.<Void>succeededFuture() : exchange.whenCurrent())
                        .compose(_ -> answer(query)));
    }

    private Future<byte[]> answer(Query query) {
        return switch (query) {
            case ReferenceData _ -> Future.succeededFuture(exchange.model().saveReferenceData());
            case States states ->
                exchange.reached(states.from()).map(_ -> MemberState.save(exchange.model(), states.members()));
            case Events events ->
                exchange.reached(events.after() + 1)
                        .map(_ -> EventPage.read(exchange.model(), events).toBytes());
        };
    }
}
