package dev.bourse.sandbox.control;

import dev.bourse.platform.http.ApiRequest;
import dev.bourse.platform.http.Operations;
import dev.bourse.platform.http.Reply;
import dev.bourse.sandbox.fault.ProgramLog;
import dev.bourse.sandbox.scenario.SandboxTrader;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;

/** Shows what the program of a trader does, and what it has earned. */
record ProgramCalls(SandboxControl sandbox, String token) {
    void addTo(Operations operations) {
        operations.put("program", this::program);
    }

    private Future<Reply> program(ApiRequest request) {
        String trader = request.required("trader");
        return sandbox.front()
                .programLog(trader, request.whole("after", 0))
                .compose(log -> sandbox.profit(trader).map(profits -> Reply.ok(document(log, profits))));
    }

    private JsonObject document(ProgramLog.Update log, Map<String, BigDecimal> profits) {
        JsonObject amounts = new JsonObject();
        profits.forEach((currency, profit) -> amounts.put(currency, profit.toPlainString()));
        return new JsonObject()
                .put("changes", log.changes())
                .put("requests", log.requests())
                .put("profit", amounts)
                .put("rows", log.rows().stream().map(this::document).toList());
    }

    private JsonObject document(ProgramLog.Row row) {
        ProgramLog.Activity activity = row.activity();
        return new JsonObject()
                .put("id", row.id())
                .put("topic", row.topic().name().toLowerCase(Locale.ROOT))
                .put("time", activity.micros())
                .put("text", masked(activity.text()))
                .put("symbol", masked(activity.symbol()))
                .put("call", masked(activity.call()))
                .put("outcome", activity.outcome())
                .put("message", masked(activity.message()))
                .put("times", Math.max(1, row.times()));
    }

    /** A program can put a credential into any field by mistake, and an error repeats it. */
    private String masked(String text) {
        String masked = text.replace(token, "***");
        for (SandboxTrader trader : sandbox.traders()) {
            masked = masked.replace(trader.secret(), "***").replace(trader.key(), "***");
        }
        return sandbox.front().keys().mask(masked);
    }
}
