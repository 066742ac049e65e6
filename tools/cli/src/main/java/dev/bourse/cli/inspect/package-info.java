/**
 * The {@code inspect} command, which replays an archived journal to a point in time. Serves the resulting order books,
 * trades, accounts and signals on loopback only.
 */
@NullMarked
package dev.bourse.cli.inspect;

import org.jspecify.annotations.NullMarked;
