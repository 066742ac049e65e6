import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { ChatMessage } from '../../../clients/typescript/src/bourse.ts';
import { describeChange, extended, splitAtSymbols, unreadIn } from '../../src/chat/conversation.ts';
import { formatRecent } from '../../src/format/time.ts';

function message(sequence: number): ChatMessage {
  return { sequence, time: 0, user: 'ann', kind: 'text', text: 'hello' };
}

describe('a conversation', () => {
  it('has each message once if answers overlap', () => {
    assert.deepEqual(extended([1, 2].map(message), [2, 3].map(message)), [1, 2, 3].map(message));
  });

  it('finds symbols, but not amounts or the end of a sentence', () => {
    assert.deepEqual(splitAtSymbols('$5 for $BRK.B, or $AERO01.'), ['$5 for ', 'BRK.B', ', or ', 'AERO01', '.']);
  });

  it('tells leaving from being removed', () => {
    const changes = ['ann', 'bob'].map((text) => describeChange({ ...message(2), kind: 'removed', text }));
    assert.deepEqual(changes, ['left', 'removed bob']);
  });

  it('counts only unread messages that the room still has', () => {
    const room = { id: 'floor', name: 'Floor', members: [], sequence: 900 };
    assert.deepEqual([unreadIn(room, { floor: 897 }), unreadIn(room, {})], [3, 200]);
  });

  it('shows the date of messages from other days', () => {
    const time = Date.UTC(2026, 10, 21, 14, 5);
    assert.deepEqual([formatRecent(time, time), formatRecent(time, time + 86_400_000)], ['14:05', 'Nov 21']);
  });
});
