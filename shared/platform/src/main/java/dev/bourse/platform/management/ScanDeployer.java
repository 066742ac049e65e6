package dev.bourse.platform.management;

import dev.bourse.platform.survey.SurveyQuery.DeployScan;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.Shareable;

/** Lets a gateway reach the classification group of this process, even from outside the cluster. Thread-safe. */
@FunctionalInterface
public interface ScanDeployer extends Shareable {

    /** Validates and stores a scan. */
    Future<DeployScan.Answer> deploy(DeployScan request);

    /** Registers the group of a process. */
    static void register(Vertx process, ScanDeployer group) {
        groupsOf(process).put("classification", group);
    }

    /** Asks a process, which may have no classification group. */
    static Future<DeployScan.Answer> ask(Vertx process, DeployScan request) {
        return groupsOf(process)
                .getOrDefault("classification", any -> Future.succeededFuture(DeployScan.Answer.NONE))
                .deploy(request);
    }

    private static LocalMap<String, ScanDeployer> groupsOf(Vertx process) {
        return process.sharedData().getLocalMap(ScanDeployer.class.getName());
    }
}
