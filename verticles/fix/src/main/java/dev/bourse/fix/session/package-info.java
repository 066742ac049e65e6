/**
 * Connections and sessions of FIX, on the context of a gateway. Messages flow in through QuickFIX/J's session level.
 * Commands and answers flow out, each once it is stored in the session's journal.
 */
@NullMarked
package dev.bourse.fix.session;

import org.jspecify.annotations.NullMarked;
