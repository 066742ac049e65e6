package dev.bourse.data;

import dev.bourse.data.feed.Feed;
import dev.bourse.data.generator.GeneratedUniverse;
import dev.bourse.data.universe.UniverseFile;
import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.StartFailure;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds the instruments of the universe file to the cluster, or generated ones for the generator. Existing instruments
 * stay unchanged. Those that only an earlier list had are removed.
 */
final class UniverseSeed {
    private static final Logger LOG = LoggerFactory.getLogger(UniverseSeed.class);

    private final Node node;
    private final DataOptions options;
    private final RejectionFile rejections;

    UniverseSeed(Node node, DataOptions options, RejectionFile rejections) {
        this.rejections = rejections;
        this.node = node;
        this.options = options;
    }

    /**
     * Adds the instruments of the list.
     *
     * @param before the symbols of the earlier list, to remove those that the new one does not have
     * @return the symbols of the list, or the earlier ones if there is no list now
     */
    Future<Set<String>> seed(Set<String> before) {
        Optional<Path> file = options.instruments().universe();
        if (file.isPresent()) {
            return node.vertx().executeBlocking(() -> read(file.get())).compose(drafts -> replace(before, drafts));
        }
        boolean generates = options.feeds().stream().anyMatch(Feed::needsInstruments);
        return generates
                ? replace(
                        before,
                        GeneratedUniverse.instruments(options.instruments().generated()))
                : Future.succeededFuture(before);
    }

    private List<InstrumentDraft> read(Path file) {
        try {
            UniverseFile universe = UniverseFile.read(file, rejections.of("universe"));
            LOG.info(
                    "{}: read {} instruments from {} lines, rejected {}",
                    file,
                    universe.instruments().size(),
                    universe.report().records(),
                    universe.report().rejected());
            if (universe.instruments().isEmpty()) {
                throw new StartFailure(
                        file + " has no instruments, set a file with symbol,tick_size,... with --data.universe");
            }
            return universe.instruments();
        } catch (IOException unreadable) {
            throw new StartFailure(file + " cannot be read, set a universe file with --data.universe", unreadable);
        }
    }

    private Future<Set<String>> replace(Set<String> before, List<InstrumentDraft> drafts) {
        Set<String> symbols = drafts.stream().map(InstrumentDraft::symbol).collect(Collectors.toSet());
        Set<String> gone = new HashSet<>(before);
        gone.removeAll(symbols);
        Future<?> added = node.instruments().addAll(drafts);
        return added.compose(all -> {
                    if (gone.isEmpty()) {
                        return Future.succeededFuture();
                    }
                    LOG.info("removing {} instruments that are no longer in the list", gone.size());
                    return node.instruments().removeAll(gone);
                })
                .map(symbols);
    }
}
