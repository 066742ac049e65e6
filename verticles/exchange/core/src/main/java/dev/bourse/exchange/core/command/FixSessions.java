package dev.bourse.exchange.core.command;

import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.message.SessionCommands;
import dev.bourse.exchange.protocol.ClaimSessionDecoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.ImportSessionsDecoder;
import dev.bourse.exchange.protocol.ReadSessionDecoder;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.SessionChangedEncoder;
import dev.bourse.exchange.protocol.SessionDataEncoder;
import dev.bourse.exchange.protocol.SessionResult;
import dev.bourse.exchange.protocol.WriteSessionDecoder;
import dev.bourse.exchange.risk.Shares;
import dev.bourse.market.snapshot.Snapshot;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2LongCounterMap;

/**
 * The durable state of FIX sessions, as 8-byte words that the core does not interpret. It keeps the last checkpoint of
 * each session and the entries after it. Sent messages only pass through into the outputs.
 *
 * <p>A claim gives a session a new epoch, and only that epoch can write. Memory is allocated when a session is created
 * or grows, and for a checkpoint. Not thread-safe.
 */
public final class FixSessions {
    private static final int WORDS = SessionCommands.PART_WORDS;
    /** The memory of all sessions is 256 MB, which users share in units of 32 kB. */
    private static final int UNITS = 8_192;

    private static final int UNIT_WORDS = 4_096;
    private static final int SHARE_DIVISOR = 4;
    /** The number of words that each session is charged in addition to its data. */
    private static final int SESSION_WORDS = 512;

    private static final long UNUSED_MICROS = 90L * 24 * 3_600 * 1_000_000;

    private final OutputNumbering numbering;
    private final Map<Name, Kept> byName = new LinkedHashMap<>();
    private final Int2ObjectHashMap<Kept> byId = new Int2ObjectHashMap<>();
    private final Long2LongCounterMap wordsOfOwner = new Long2LongCounterMap(0);
    private final Long2LongCounterMap sessionsOfOwner = new Long2LongCounterMap(0);
    private long used;

    /** Release 0.3.0 set this at its version switch, until it had imported the sessions from PostgreSQL. */
    private boolean importDue;

    record Name(long owner, long key) {}

    private static final class Kept {
        final Name name;
        int id;
        long epoch;
        long entryOutput;
        long usedMicros;
        int part;
        int partsOfEntry;
        /**
         * The number of words in complete entries. The words from there to {@link #end} belong to an unfinished entry.
         */
        int complete;

        int end;
        long[] words = {};

        Kept(Name name) {
            this.name = name;
        }
    }

    public FixSessions(OutputNumbering numbering) {
        this.numbering = numbering;
    }

    RejectReason endImport(ImportSessionsDecoder command) {
        if (command.doneRaw() > Flag.YES.value()) {
            return RejectReason.MALFORMED;
        }
        importDue &= command.done() == Flag.NO;
        return importDue ? refuse(SessionResult.IMPORT_DUE, 0, 0, 0) : RejectReason.NULL_VAL;
    }

    RejectReason claim(ClaimSessionDecoder command) {
        if (command.importedId() < 0) {
            return RejectReason.MALFORMED;
        }
        Name name = new Name(command.owner(), command.key());
        Kept session = byName.get(name);
        boolean awaited = importDue && (session == null || session.entryOutput == 0);
        if (awaited != (command.importedId() != 0)) {
            return refuse(awaited ? SessionResult.IMPORT_DUE : SessionResult.IMPORTED, 0, 0, 0);
        }
        if (session == null && !awaited) {
            if (sessionsOfOwner.get(name.owner()) >= command.maxSessions()) {
                return refuse(SessionResult.TOO_MANY, 0, 0, 0);
            }
            forgetUnused();
            if (!hasRoom(name)) {
                return refuse(SessionResult.FULL, 0, 0, 0);
            }
        }
        session = session == null ? create(name, command.importedId()) : session;
        resize(session, session.complete);
        session.epoch = numbering.outputNumber + 1;
        session.part = 0;
        session.partsOfEntry = 0;
        confirm(SessionResult.CLAIMED, session);
        return RejectReason.NULL_VAL;
    }

    /** A session's id also identifies its command stream, so a new session must not reuse the id of a forgotten one. */
    public static int idOf(long firstEpoch) {
        return (int) ((firstEpoch * 0x9E3779B97F4A7C15L) >>> 33);
    }

    private Kept create(Name name, int importedId) {
        Kept session = new Kept(name);
        session.id = importedId != 0 ? importedId : idOf(numbering.outputNumber + 1);
        while (session.id == 0 || byId.containsKey(session.id)) {
            session.id = (session.id + 1) & Integer.MAX_VALUE;
        }
        byName.put(name, session);
        index(session);
        return session;
    }

    private void index(Kept session) {
        byId.put(session.id, session);
        sessionsOfOwner.incrementAndGet(session.name.owner());
        charge(session, SESSION_WORDS + session.end);
    }

    private void forgetUnused() {
        Iterator<Kept> all = byName.values().iterator();
        while (used / UNIT_WORDS > UNITS / 2 && all.hasNext()) {
            Kept session = all.next();
            if (numbering.timestamp - session.usedMicros > UNUSED_MICROS) {
                all.remove();
                byId.remove(session.id);
                sessionsOfOwner.decrementAndGet(session.name.owner());
                charge(session, -SESSION_WORDS - session.end);
            }
        }
    }

    RejectReason write(WriteSessionDecoder command) {
        if (command.words() > WORDS
                || command.published() > command.words()
                || Math.max(command.checkpointRaw(), command.lastRaw()) > Flag.YES.value()) {
            return RejectReason.MALFORMED;
        }
        Kept session = byId.get(command.sessionId());
        SessionResult refusal;
        if (session == null || session.epoch != command.epoch()) {
            refusal = SessionResult.FENCED;
        } else if (command.part() - session.part <= 0) {
            return RejectReason.NULL_VAL;
        } else if (command.part() - session.part > 1) {
            refusal = SessionResult.GAP;
        } else if (mayAppend(session, command)) {
            append(session, command);
            return RejectReason.NULL_VAL;
        } else {
            refusal = SessionResult.FULL;
        }
        return refuse(refusal, command.sessionId(), command.epoch(), command.stream());
    }

    /** A checkpoint that frees memory is always accepted, and so is an import. */
    private boolean mayAppend(Kept session, WriteSessionDecoder command) {
        int entry = session.end - session.complete + command.words() - command.published();
        return hasRoom(session.name)
                || (command.checkpoint() == Flag.YES && entry <= session.complete)
                || (importDue && session.entryOutput == 0);
    }

    private boolean hasRoom(Name name) {
        return Shares.admits(wordsOfOwner.get(name.owner()) / UNIT_WORDS, used / UNIT_WORDS, UNITS, SHARE_DIVISOR);
    }

    private void append(Kept session, WriteSessionDecoder command) {
        int published = command.published();
        if (published > 0) {
            SessionDataEncoder data = beginData(session, published)
                    .published(Flag.YES)
                    .first(session.partsOfEntry == 0 ? Flag.YES : Flag.NO);
            for (int i = 0; i < published; i++) {
                data.data(i, command.data(i));
            }
            numbering.send(data);
        }
        int at = session.end;
        resize(session, at + command.words() - published);
        for (int i = published; i < command.words(); i++) {
            session.words[at++] = command.data(i);
        }
        session.part++;
        session.partsOfEntry++;
        if (command.last() == Flag.YES) {
            complete(session, command.checkpoint() == Flag.YES);
        } else if (session.partsOfEntry % SessionCommands.CONFIRMED_PARTS == 0) {
            confirm(SessionResult.RECEIVED, session);
        }
    }

    private void complete(Kept session, boolean checkpoint) {
        if (checkpoint) {
            session.words = Arrays.copyOfRange(session.words, session.complete, session.end);
            resize(session, session.words.length);
        }
        session.complete = session.end;
        session.partsOfEntry = 0;
        session.entryOutput = numbering.outputNumber + 1;
        confirm(SessionResult.STORED, session);
    }

    private void resize(Kept session, int end) {
        if (end > session.words.length) {
            session.words = Arrays.copyOf(session.words, end + end / 2);
        }
        charge(session, end - session.end);
        session.end = end;
    }

    private void charge(Kept session, int words) {
        wordsOfOwner.addAndGet(session.name.owner(), words);
        used += words;
    }

    RejectReason read(ReadSessionDecoder command) {
        Kept session = byId.get(command.sessionId());
        if (session == null || session.epoch != command.epoch()) {
            return refuse(SessionResult.FENCED, command.sessionId(), command.epoch(), 0);
        }
        if (command.from() < 0 || command.from() > session.complete) {
            return RejectReason.MALFORMED;
        }
        int end = Math.min(session.complete, command.from() + SessionCommands.PAGE_WORDS);
        for (int at = command.from(); at < end; at += WORDS) {
            int words = Math.min(WORDS, end - at);
            SessionDataEncoder data = beginData(session, words);
            for (int i = 0; i < words; i++) {
                data.data(i, session.words[at + i]);
            }
            numbering.send(data);
        }
        return RejectReason.NULL_VAL;
    }

    private SessionDataEncoder beginData(Kept session, int words) {
        return numbering.begin().sessionData().sessionId(session.id).words((short) words);
    }

    private void confirm(SessionResult result, Kept session) {
        session.usedMicros = numbering.timestamp;
        numbering.send(beginResult(result, session.id, session.epoch)
                .entryOutput(session.entryOutput)
                .part(session.part)
                .kept(session.complete));
    }

    private RejectReason refuse(SessionResult result, int id, long epoch, int stream) {
        numbering.send(beginResult(result, id, epoch).stream(stream));
        return RejectReason.NULL_VAL;
    }

    private SessionChangedEncoder beginResult(SessionResult result, int id, long epoch) {
        return numbering.begin().sessionChanged().epoch(epoch).sessionId(id).result(result);
    }

    /** Saves or loads all sessions with their words. */
    public void transfer(Snapshot snapshot) {
        if (snapshot.isLoading()) {
            byName.clear();
            byId.clear();
            wordsOfOwner.clear();
            sessionsOfOwner.clear();
            used = 0;
            importDue = false;
        }
        importDue = snapshot.flag("import of FIX sessions is due", importDue);
        snapshot.objects("FIX sessions", byName, Name.class, Kept::new, session -> transfer(snapshot, session));
    }

    private void transfer(Snapshot snapshot, Kept session) {
        session.id = snapshot.integer("id", session.id);
        session.epoch = snapshot.number("epoch", session.epoch);
        session.entryOutput = snapshot.number("output of the last entry", session.entryOutput);
        session.usedMicros = snapshot.number("last use", session.usedMicros);
        session.part = snapshot.integer("part", session.part);
        session.partsOfEntry = snapshot.count("parts of the entry", session.partsOfEntry);
        session.end = snapshot.integer("words", session.end, 0, UNITS * UNIT_WORDS);
        session.complete = snapshot.integer("words of complete entries", session.complete, 0, session.end);
        if (snapshot.isLoading()) {
            session.words = new long[session.end];
            index(session);
        }
        snapshot.numbers("word", session.words, 0, session.end);
    }
}
