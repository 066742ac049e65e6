/**
 * Manages FIX connections and sessions on the gateway's context. Incoming messages pass through the QuickFIX/J session
 * layer. Commands and responses are released once they are stored in the session's journal.
 */
@NullMarked
package dev.bourse.fix.session;

import org.jspecify.annotations.NullMarked;
