package dev.bourse.platform.management;

import dev.bourse.platform.survey.FixSessionReport;
import dev.bourse.platform.survey.SurveyQuery;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.Shareable;
import java.util.List;

/** Lets the console query the FIX group of this process, on which the platform does not depend. Thread-safe. */
@FunctionalInterface
public interface FixSurvey extends Shareable {
    /** Returns the sessions that the query selects. */
    Future<List<FixSessionReport>> answer(SurveyQuery.FixSessions query);

    /** Registers the group to answer the queries of a process. Run the result to unregister it. */
    static Runnable register(Vertx process, FixSurvey group) {
        LocalMap<String, FixSurvey> groups = groupsOf(process);
        groups.put("fix", group);
        return () -> groups.remove("fix", group);
    }

    /** Asks a process. One without a FIX group has no sessions. */
    static Future<FixSessionReport.OfProcess> ask(Vertx process, SurveyQuery.FixSessions query) {
        return groupsOf(process)
                .getOrDefault("fix", any -> Future.succeededFuture(List.of()))
                .answer(query)
                .map(FixSessionReport.OfProcess::new);
    }

    private static LocalMap<String, FixSurvey> groupsOf(Vertx process) {
        return process.sharedData().getLocalMap(FixSurvey.class.getName());
    }
}
