import type { ChatMessage, ChatRoom } from '../../../clients/typescript/src/bourse.ts';

/** Number of messages that the server keeps for a room. */
const KEPT = 200;
const MENTION = /(?<![\w$])\$([A-Z^](?:[\w./:-]*\w)?)/;

/** Adds the messages that are newer than the known ones. Answers can overlap. */
export function extended(known: readonly ChatMessage[], loaded: readonly ChatMessage[]): readonly ChatMessage[] {
  const newest = known.at(-1)?.sequence ?? 0;
  return [...known, ...loaded.filter(({ sequence }) => sequence > newest)].slice(-KEPT);
}

/** Splits a text at mentions such as `$AERO01`. The parts at odd indexes are symbols. */
export function splitAtSymbols(text: string): readonly string[] {
  return text.split(MENTION);
}

/** Describes a change of the members, after the name of the user who made it. */
export function describeChange({ user, kind, text: member }: ChatMessage): string {
  if (user === member) {
    return kind === 'added' ? 'created the room' : 'left';
  }
  return `${kind} ${member}`;
}

/** @param read the sequence up to which each room was read */
export function unreadIn(room: ChatRoom, read: Readonly<Record<string, number>>): number {
  return Math.min(KEPT, Math.max(0, room.sequence - (read[room.id] ?? 0)));
}
