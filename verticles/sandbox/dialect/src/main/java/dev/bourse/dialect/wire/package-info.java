/**
 * Describes the messages between a bot and a venue independently of the protocol. The sandbox uses these types to
 * decide where to inject faults, and the crash test uses them to assess the bot.
 */
@NullMarked
package dev.bourse.dialect.wire;

import org.jspecify.annotations.NullMarked;
