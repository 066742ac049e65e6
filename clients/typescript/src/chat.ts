import { pathOf, type Caller, type CallOptions } from './request.ts';
import { randomId } from './signature.ts';
import type { ChatMessage, ChatRoom, Schema } from './types.ts';

const ROOMS = '/v1/chat/rooms';

/** Chat rooms and messages for the current user. */
export class Chat {
  private readonly caller: Caller;

  constructor(caller: Caller) {
    this.caller = caller;
  }

  /** Returns the user's rooms. Pass the `version` from an earlier response to long-poll for up to 10 s. */
  rooms(version?: string, options?: CallOptions): Promise<Schema<'ChatRooms'>> {
    return this.caller.call('GET', version === undefined ? ROOMS : pathOf(ROOMS, { version }), undefined, options);
  }

  create(name: string): Promise<ChatRoom> {
    return this.caller.call('POST', ROOMS, { name });
  }

  /** Returns the messages after a sequence number, oldest first. */
  async messages(room: string, after = 0, options?: CallOptions): Promise<readonly ChatMessage[]> {
    const path = pathOf(`${inRoom(room)}/messages`, { after });
    return (await this.caller.call('GET', path, undefined, options)).messages;
  }

  /** Sends a message. `id` is an idempotency key, so it is safe to retry with the same ID after an error. */
  send(room: string, text: string, id: string = randomId()): Promise<ChatMessage> {
    return this.caller.call('POST', `${inRoom(room)}/messages`, { id, text }, { repeatable: true });
  }

  add(room: string, user: string): Promise<ChatRoom> {
    return this.caller.call('PUT', `${inRoom(room)}/members/${encodeURIComponent(user)}`, undefined, {
      repeatable: true,
    });
  }

  /** Removes a member. To leave, remove yourself. */
  remove(room: string, user: string): Promise<ChatRoom> {
    return this.caller.call('DELETE', `${inRoom(room)}/members/${encodeURIComponent(user)}`);
  }
}

function inRoom(room: string): `${typeof ROOMS}/${string}` {
  return `${ROOMS}/${encodeURIComponent(room)}`;
}
