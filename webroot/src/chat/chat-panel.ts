import { html, nothing, render } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { repeat } from 'lit/directives/repeat.js';
import { randomId, type ChatMessage, type ChatRoom } from '../../../clients/typescript/src/bourse.ts';
import { signInButtons } from '../account/sign-in-dialog.ts';
import { trading } from '../account/trading.ts';
import { formatMinute, formatRecent } from '../format/time.ts';
import { iconButton } from '../kit/controls.ts';
import { stored } from '../kit/storage.ts';
import type { Value } from '../kit/value.ts';
import type { Panel } from '../workspace/panel.ts';
import './chat.css';
import { describeChange, extended, splitAtSymbols, unreadIn } from './conversation.ts';
import { openMembers, openNewRoom, submitted } from './room-dialogs.ts';
import { watchRooms, type RoomList } from './room-list.ts';

const FLOOR = 'floor';
/** The log follows new messages if it is scrolled to within this many pixels of its end. */
const NEAR_END = 24;

const { chat } = trading.bourse;
const read = stored<Readonly<Record<string, number>>>('chat-read', {});

/** A text that the server has not confirmed. It keeps its id, so that a second attempt cannot double it. */
interface Unsent {
  readonly id: string;
  readonly room: string;
  readonly text: string;
  error?: string | undefined;
}

export function mount(panel: Panel): void {
  const view = new ChatView(panel, panel.setting('room', FLOOR));
  panel.whileVisible((until) => watchRooms((list) => view.take(list), until));
}

class ChatView {
  private list: RoomList = { user: '', connection: 'ready' };
  private log: { readonly room?: string | undefined; messages: readonly ChatMessage[] } = { messages: [] };
  private readonly unsent = new Set<Unsent>();
  /** Texts go one after the other, so that they keep their order. */
  private sending = Promise.resolve();
  private follows = true;

  constructor(
    private readonly panel: Panel,
    private readonly chosen: Value<string>,
  ) {}

  take(list: RoomList): void {
    if (list.user !== this.list.user) {
      this.unsent.clear();
      this.log = { messages: [] };
    }
    if (list.connection !== this.list.connection) {
      this.panel.connection(list.connection);
    }
    this.list = list;
    this.refresh();
  }

  private get room(): ChatRoom | undefined {
    const { rooms } = this.list;
    return rooms?.find(({ id }) => id === this.chosen.value) ?? rooms?.find(({ id }) => id === FLOOR);
  }

  private choose(id: string): void {
    this.chosen.set(id);
    this.refresh();
  }

  private refresh(): void {
    const { room } = this;
    if (room?.id !== this.log.room) {
      this.log = { room: room?.id, messages: [] };
      this.follows = true;
    }
    this.draw();
    void this.load(room?.sequence ?? 0).then(() => this.draw());
  }

  /** Loads the messages up to a sequence. After a failure, the next list of rooms causes another attempt. */
  private async load(sequence: number): Promise<void> {
    const { log } = this;
    const known = log.messages.at(-1)?.sequence ?? 0;
    if (log.room !== undefined && sequence > known) {
      const loaded = await chat.messages(log.room, known).catch(() => []);
      log.messages = extended(log.messages, loaded);
      const others = (this.list.rooms ?? []).map(({ id }) => [id, read.value[id] ?? 0]);
      read.set({ ...Object.fromEntries(others), [log.room]: log.messages.at(-1)?.sequence ?? 0 });
    }
  }

  private async create(): Promise<void> {
    const room = await openNewRoom();
    if (room !== undefined) {
      // Add the room without waiting for the server's list, or the next message would go to the previous room.
      this.list = { ...this.list, rooms: [...(this.list.rooms ?? []).filter(({ id }) => id !== room.id), room] };
      this.choose(room.id);
    }
  }

  private send(text: Unsent): void {
    text.error = undefined;
    this.unsent.add(text);
    this.follows = true;
    this.draw();
    this.sending = this.sending.then(async () => {
      try {
        if (this.unsent.has(text)) {
          await this.load((await chat.send(text.room, text.text, text.id)).sequence);
          this.unsent.delete(text);
        }
      } catch (error) {
        text.error = (error as Error).message;
      }
      this.draw();
    });
  }

  private draw(): void {
    const { room, panel } = this;
    if (this.list.user === '' && !this.list.isRestoring) {
      panel.status('ready');
      render(
        html`<div class="chat-invitation stack nothing">
          <p>Log in to chat with your desk.</p>
          <div class="actions">${signInButtons()}</div>
        </div>`,
        panel.root,
      );
      return;
    }
    render(room === undefined ? nothing : [this.toolbar(room), this.messages(room), this.composer(room)], panel.root);
    if (this.log.messages.length + this.unsent.size > 0) {
      panel.status('ready');
    } else if (room?.sequence === 0) {
      panel.status('empty', 'No messages yet.');
    } else {
      panel.status('loading');
    }
    const log = panel.root.querySelector('.chat-log');
    // Do not scroll while the pointer is on a button, which would move away under it.
    if (log !== null && this.follows && log.querySelector('button:hover') === null) {
      log.scrollTop = log.scrollHeight;
    }
  }

  private toolbar(room: ChatRoom): unknown {
    const { rooms = [], user } = this.list;
    const unread = (other: ChatRoom): number => (other === room ? 0 : unreadIn(other, read.value));
    const waiting = rooms.find((other) => unread(other) > 0);
    const option = (other: ChatRoom): unknown =>
      html`<option value=${other.id} .selected=${other === room}>${other.name}</option>`;
    return html`<div class="toolbar">
      <select aria-label="Room" @change=${(event: Event) => this.choose((event.target as HTMLSelectElement).value)}>
        ${repeat(rooms, ({ id }) => id, option)}
      </select>
      ${waiting && html`<button type="button" class="button ghost chat-unread" @click=${() => this.choose(waiting.id)}>${unread(waiting)} new in ${waiting.name}</button>`}
      <span class="gap"></span>
      ${
        room.id === FLOOR
          ? html`<span class="quiet">All users</span>`
          : html`<button type="button" class="button ghost" @click=${() => openMembers(room, user)}>
              Members (${room.members.length})
            </button>`
      }
      ${iconButton('plus', 'New room', () => void this.create())}
    </div>`;
  }

  private messages(room: ChatRoom): unknown {
    const scrolled = ({ target }: Event): void => {
      const { scrollHeight, scrollTop, clientHeight } = target as HTMLElement;
      this.follows = scrollHeight - scrollTop - clientHeight < NEAR_END;
    };
    return html`<div class="scroll chat-log" role="log" aria-label="Messages" tabindex="0" @scroll=${scrolled}>
      ${repeat(
        this.log.messages,
        ({ sequence }) => sequence,
        (message) => this.message(message),
      )}
      ${[...this.unsent].filter((text) => text.room === room.id).map((text) => this.pending(text))}
    </div>`;
  }

  private message(message: ChatMessage): unknown {
    const time = message.time / 1_000;
    const part = (text: string, index: number): unknown =>
      index % 2 === 0 ? text : html`<button type="button" @click=${() => this.panel.select(text)}>${text}</button>`;
    return html`<p data-testid="chat-message">
      <span class="number quiet" title=${formatMinute(time)}>${formatRecent(time, Date.now())}</span>
      <span>
        <b class=${message.user === this.list.user ? 'own' : ''}>${message.user}</b>
        ${message.kind === 'text' ? html`<bdi>${splitAtSymbols(message.text).map(part)}</bdi>` : html`<i class="quiet">${describeChange(message)}</i>`}
      </span>
    </p>`;
  }

  private pending(text: Unsent): unknown {
    const failure = html`<span class="warn" title=${text.error ?? ''}>Not confirmed.</span>
      <button type="button" @click=${() => this.send(text)}>Resend</button>`;
    return html`<p class="quiet">
      <span></span><span>${text.text} ${text.error === undefined ? nothing : failure}</span>
    </p>`;
  }

  /** Each room has an input of its own, so that a draft for a private room never goes to another one. */
  private composer(room: ChatRoom): unknown {
    const send = submitted((input) => {
      const text = input.value.trim();
      input.value = '';
      if (text !== '') {
        this.send({ id: randomId(), room: room.id, text });
      }
    });
    return keyed(
      room.id,
      html`<form class="chat-composer" @submit=${send}>
        <input aria-label="Message" placeholder="Message, or $SYMBOL" maxlength="500" autocomplete="off" />
        <button class="button">Send</button>
      </form>`,
    );
  }
}
