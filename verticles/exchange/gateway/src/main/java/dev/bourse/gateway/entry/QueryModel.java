package dev.bourse.gateway.entry;

import dev.bourse.exchange.follow.ModelStart;
import dev.bourse.gateway.model.ReadModel;
import io.vertx.core.Future;
import java.util.List;

/** The full model, as order entry sees it. Thread-safe. */
@FunctionalInterface
public interface QueryModel {
    /** Runs a query. Completes on any thread, within the timeout of a command. */
    Future<byte[]> fetch(Query query);

    /** Fetches the reference data from which a member model starts. Blocks, and throws if that fails. */
    default ModelStart start() {
        byte[] saved = fetch(new ReferenceData()).await();
        ReadModel copy = ReadModel.notifying(new ReadModel.Bounds(1, 1).ofMembers(), _ -> {});
        copy.loadReferenceData(saved);
        return new ModelStart(
                ModelStart.Kind.SNAPSHOT,
                copy.applied(),
                0,
                fresh -> ((ReadModel) fresh).loadReferenceData(saved),
                copy.timelines());
    }

    /** What order entry can ask for. */
    sealed interface Query {}

    /** The result is that of {@link ReadModel#saveReferenceData}. */
    record ReferenceData() implements Query {}

    /** The result is that of {@code MemberState.save}, and includes at least the output {@code from}. */
    record States(List<Integer> members, long from) implements Query {}

    /** The result is a page of a member's events, from the one above {@code after} to {@code upTo} at most. */
    record Events(int member, long after, long upTo, boolean balances) implements Query {}
}
