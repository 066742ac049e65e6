package dev.bourse.exchange.sequencer;

/**
 * The place of a snapshot in the journal.
 *
 * @param position the log position
 * @param command the number of the last command before it
 * @param output the number of the last output before it
 */
public record SnapshotPoint(long position, long command, long output) {}
