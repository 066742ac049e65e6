package dev.bourse.fix.store;

import io.vertx.core.buffer.Buffer;

/**
 * What has changed in a session since its previous entry. It is stored as a whole or not at all.
 *
 * @param orders a checkpoint, or new requests
 * @param messages for the client, which can ask for them again
 */
public record SessionEntry(SessionPosition position, Buffer orders, Buffer messages) {}
