package dev.bourse.web.observe;

import dev.bourse.platform.api.Api;
import dev.bourse.web.scan.ScanInputs;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Fetches the inputs of scans from their owners. Used on the clients' context. */
public record ScanPoller(ScanInputs inputs, OwnerQueries owners) {

    /** Call it once a second. */
    public void poll() {
        for (ScanInputs.Subscription each : inputs.startPolls()) {
            owners.indicator(each.indicator(), each.party())
                    .onComplete(each::received, failure -> each.failed(reason(failure)));
        }
        if (inputs.needsEngines()) {
            owners.engines()
                    .map(all -> all.stream().collect(Collectors.toMap(Api.AnalysisEngine::engine, ScanPoller::members)))
                    .onComplete(inputs::setEngines, failure -> inputs.setEngines(null));
        } else {
            inputs.setEngines(null);
        }
    }

    private static String reason(Throwable failure) {
        return failure instanceof ReplyException reply && reply.failureType() == ReplyFailure.RECIPIENT_FAILURE
                ? String.valueOf(reply.getMessage())
                : "waiting for the state group";
    }

    private static ScanInputs.EngineMembers members(Api.AnalysisEngine engine) {
        List<Api.EngineClass> classes = engine.classes();
        return new ScanInputs.EngineMembers(
                classes.stream().collect(Collectors.toMap(Api.EngineClass::class_, each -> Set.copyOf(each.symbols()))),
                classes.stream()
                        .filter(Api.EngineClass::neutral)
                        .map(Api.EngineClass::class_)
                        .findFirst()
                        .orElse(""));
    }
}
