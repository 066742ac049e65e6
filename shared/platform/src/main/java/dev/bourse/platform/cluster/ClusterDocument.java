package dev.bourse.platform.cluster;

import com.hazelcast.cluster.Member;
import dev.bourse.platform.cluster.member.ClusterNames;
import dev.bourse.platform.cluster.ownership.GroupOwnership;
import dev.bourse.platform.cluster.ownership.Lease;
import dev.bourse.platform.cluster.store.ClusterStore;
import dev.bourse.platform.log.LogHead;
import dev.bourse.platform.replica.LossReport;
import dev.bourse.platform.survey.ProcessReport;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the parts of the answer to {@code GET /v1/cluster}. docs/operate/operations.md describes the fields. */
final class ClusterDocument {

    private ClusterDocument() {}

    static JsonObject self(Member member) {
        return new JsonObject()
                .put("name", attribute(member, ClusterNames.NAME))
                .put("node", attribute(member, ClusterNames.NODE))
                .put("version", attribute(member, ClusterNames.VERSION))
                .put("process", number(member, ClusterNames.PROCESS));
    }

    static JsonObject member(Member member, JsonObject report, long nowMillis) {
        JsonArray groups = new JsonArray();
        for (String group : attribute(member, ClusterNames.GROUPS).split(",")) {
            groups.add(group);
        }
        JsonObject held = new JsonObject();
        report.getJsonObject("held", new JsonObject())
                .forEach(group -> held.put(group.getKey(), ((JsonObject) group.getValue()).size()));
        return self(member)
                .put(
                        "address",
                        member.getAddress().getHost() + ":"
                                + member.getAddress().getPort())
                .put("groups", groups)
                .put("uptimeMillis", Math.max(0, nowMillis - number(member, ClusterNames.STARTED)))
                .put("silent", report.isEmpty())
                .put("held", held);
    }

    static JsonObject storage(Optional<ClusterStore> store, long losses) {
        List<JsonObject> directories = store.map(ClusterStore::disks).orElse(List.of()).stream()
                .map(disk -> JsonObject.of("member", disk.member(), "failureDomain", disk.domain()))
                .toList();
        return new JsonObject()
                .put("waiting", new JsonArray(store.map(ClusterStore::waiting).orElse(List.of())))
                .put("directories", new JsonArray(directories))
                .put("losses", losses);
    }

    static JsonObject loss(LossReport report) {
        List<JsonObject> lost = report.lost().stream()
                .map(file -> new JsonObject()
                        .put("data", file.replica().kind())
                        .put("partition", file.replica().partition())
                        .put("symbols", new JsonArray(file.symbols())))
                .toList();
        return new JsonObject()
                .put("id", report.id())
                .put("missing", new JsonArray(report.missing()))
                .put("lost", new JsonArray(lost))
                .put("uncertain", report.uncertain())
                .put("accepted", report.accepted());
    }

    /** The owners of each partition, their lag behind the log in batches, and the size of the log. */
    static JsonArray partitions(
            Map<String, Lease> leases,
            Map<String, String> names,
            List<JsonObject> reports,
            List<Optional<LogHead>> heads) {
        JsonArray partitions = new JsonArray();
        for (int partition = 0; partition < heads.size(); partition++) {
            JsonObject one = new JsonObject().put("partition", partition);
            for (String group : ClusterNames.STAGES) {
                Lease lease = leases.get(GroupOwnership.key(group, partition));
                if (lease != null) {
                    one.put(
                            group,
                            new JsonObject()
                                    .put("owner", names.getOrDefault(lease.owner(), ""))
                                    .put("epoch", lease.epoch()));
                }
            }
            heads.get(partition)
                    .ifPresent(head -> one.put(
                            "log",
                            new JsonObject()
                                    .put("last", head.last())
                                    .put("entries", head.depth())
                                    .put("bytes", head.bytes())));
            lag(one, "state", "ticks", heads.get(partition), reports, partition);
            lag(one, "classification", "states", heads.get(partition), reports, partition);
            partitions.add(one);
        }
        return partitions;
    }

    private static void lag(
            JsonObject one,
            String group,
            String stage,
            Optional<LogHead> head,
            List<JsonObject> reports,
            int partition) {
        JsonObject owner = one.getJsonObject(group);
        if (owner == null || head.isEmpty()) {
            return;
        }
        reports.stream()
                .map(report -> report.getJsonObject(stage, new JsonObject()).getLong(String.valueOf(partition)))
                .filter(sequence -> sequence != null)
                .mapToLong(Long::longValue)
                .max()
                .ifPresent(applied -> owner.put("applied", applied)
                        .put("lag", Math.max(0, head.get().last() - applied)));
    }

    /** The last failover of each group in the reports of all members. */
    static JsonObject failovers(JsonArray members, List<JsonObject> reports) {
        JsonObject last = new JsonObject();
        for (int i = 0; i < reports.size(); i++) {
            String by = members.getJsonObject(i).getString("name");
            reports.get(i).getJsonObject("failovers", new JsonObject()).forEach(entry -> {
                JsonObject failover = (JsonObject) entry.getValue();
                JsonObject known = last.getJsonObject(entry.getKey());
                if (known == null || known.getLong("at") < failover.getLong("at")) {
                    last.put(entry.getKey(), failover.copy().put("by", by));
                }
            });
        }
        return last;
    }

    /** Whether a member runs a group that owns partitions. */
    static boolean ownsPartitions(Member member) {
        return Arrays.stream(attribute(member, ClusterNames.GROUPS).split(",")).anyMatch(ClusterNames.STAGES::contains);
    }

    /** The owners and failovers in a whole document, for the console. */
    static ProcessReport.Analysis analysis(JsonObject view) {
        List<ProcessReport.Owner> owners = new ArrayList<>();
        List<ProcessReport.LastFailover> failovers = new ArrayList<>();
        for (String group : ClusterNames.STAGES) {
            view.getJsonArray("partitions").forEach(partition -> owners.add(owner(group, (JsonObject) partition)));
            JsonObject last = view.getJsonObject("failovers").getJsonObject(group);
            if (last != null) {
                failovers.add(new ProcessReport.LastFailover(
                        group,
                        last.getString("from"),
                        last.getString("by"),
                        last.getInteger("partitions"),
                        last.getLong("at") * 1_000,
                        last.getLong("durationMicros")));
            }
        }
        return new ProcessReport.Analysis(view.getBoolean("safe"), owners, failovers);
    }

    private static ProcessReport.Owner owner(String group, JsonObject partition) {
        JsonObject lease = partition.getJsonObject(group, new JsonObject());
        long logged = partition.getJsonObject("log", new JsonObject()).getLong("last", 0L);
        return new ProcessReport.Owner(
                group,
                partition.getInteger("partition"),
                lease.getString("owner", ""),
                lease.getLong("epoch", 0L),
                group.equals("data") ? logged : lease.getLong("applied", 0L),
                lease.getLong("lag", 0L));
    }

    private static String attribute(Member member, String name) {
        return Optional.ofNullable(member.getAttribute(name)).orElse("");
    }

    private static long number(Member member, String name) {
        String text = attribute(member, name);
        return text.isEmpty() ? 0 : Long.parseLong(text);
    }
}
