package dev.bourse.sandbox.control;

import dev.bourse.platform.http.ApiRequest;
import dev.bourse.platform.http.Operations;
import dev.bourse.platform.http.Reply;
import dev.bourse.sandbox.fault.FaultKind;
import dev.bourse.sandbox.fault.FaultScript;
import dev.bourse.sandbox.fault.TranscriptEntry;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Sets, lists and removes the faults of a trader. */
record FaultCalls(SandboxControl sandbox) {
    private static final String TRADER = "trader";

    void addTo(Operations operations) {
        operations.put("setFaults", this::set);
        List<String> kinds = FaultKind.all().stream()
                .filter(kind -> !kind.needsCrashTest())
                .map(FaultKind::wireName)
                .toList();
        operations.put("faultKinds", _ -> Future.succeededFuture(Reply.ok(JsonObject.of("kinds", kinds))));
        operations.put(
                "firedFaults",
                request -> sandbox.front()
                        .transcript(request.required(TRADER))
                        .map(transcript -> Reply.ok(JsonObject.of(
                                "fired",
                                transcript.fired().stream()
                                        .map(FaultCalls::document)
                                        .toList()))));
        operations.put(
                "clearFaults",
                request -> sandbox.front()
                        .inject(request.required(TRADER), FaultScript.NONE)
                        .map(Reply.NOTHING));
    }

    private Future<Reply> set(ApiRequest request) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>(Objects.requireNonNull(request.body()));
        String trader = String.valueOf(fields.remove(TRADER));
        FaultScript script = FaultScript.of(fields);
        return sandbox.front().inject(trader, script).map(Reply.ok(JsonObject.of("script", script.write())));
    }

    private static JsonObject document(TranscriptEntry.Fired fired) {
        return new JsonObject(fired.fault().write())
                .put("time", fired.micros())
                .put("phrase", fired.fault().phrase());
    }
}
