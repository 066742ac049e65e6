package dev.bourse.platform.cluster.registry;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.market.instrument.InstrumentListener;
import dev.bourse.market.instrument.Universe;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.List;
import java.util.NoSuchElementException;

/**
 * The instruments of the cluster. Each process has an immutable copy, which follows the changes by all processes. Safe
 * for all threads.
 */
public interface InstrumentRegistry {
    /** The instruments that this process knows. */
    Universe universe();

    /** Completes on the caller's context when the universe includes all changes so far, however long that takes. */
    default Future<Void> refresh() {
        return Future.succeededFuture();
    }

    /** The instruments' names, sectors and currencies. A fixed registry has none. */
    default CompanyDirectory companies() {
        return new CompanyDirectory(SharedTexts.NONE);
    }

    /**
     * Adds an instrument with a new id. The future completes when this process's universe contains it. It fails with
     * {@link IllegalArgumentException} if the symbol is taken.
     */
    Future<Instrument> add(InstrumentDraft draft);

    /** Adds several instruments. Existing symbols stay unchanged. Returns all of them as they are in the registry. */
    Future<List<Instrument>> addAll(Collection<InstrumentDraft> drafts);

    /**
     * Removes an instrument. Its id is never reused. The future fails with {@link NoSuchElementException} if there is
     * none.
     */
    Future<Instrument> remove(String symbol);

    /** Removes several instruments. Unknown symbols are ignored. */
    default Future<Void> removeAll(Collection<String> symbols) {
        Future<Void> removed = Future.succeededFuture();
        for (String symbol : symbols) {
            removed = removed.compose(before -> remove(symbol))
                    .<Void>mapEmpty()
                    .recover(failure -> failure instanceof NoSuchElementException
                            ? Future.succeededFuture()
                            : Future.failedFuture(failure));
        }
        return removed;
    }

    /**
     * Renames the instrument with this current or former symbol. Does nothing if there is none, or if another
     * instrument has the new symbol. The future fails if the registry is fixed.
     */
    default Future<Void> rename(String from, String to) {
        return Future.failedFuture(new UnsupportedOperationException("the instruments cannot be renamed"));
    }

    /** Calls the listener after each change, with the new universe, on the context of this call. */
    void onChange(InstrumentListener listener);
}
