import { pauseBefore, type Clock } from '../../../clients/typescript/src/bourse.ts';
import { asFrame, type Frame, type View } from '../frame/wire.ts';
import { isSilent, next, starting, type HealthEvent, type Health } from './health.ts';
import type { Failure, OpenSocket, Socket } from './socket.ts';

const VIEW_ADDRESS = 'bourse.view';
/** Minimum interval between two views, as for the frames of the server. */
const VIEW_INTERVAL = 100;
/** The server sends up to 15 frames without acknowledgement. */
const ACKNOWLEDGE_EVERY = 10;
const CHECK_INTERVAL = 250;

/** Events of the connection. */
export interface LinkListener {
  /** A new connection is open. */
  connected(): void;
  frame(frame: Frame): void;
  health(health: Health): void;
  /** The server rejected a view. */
  refused(failure: Failure, view: View): void;
}

/** Counters of the connection. The page publishes them as `window.bourse`. */
export interface LinkCounters {
  frames: number;
  bytes: number;
  skipped: number;
  gaps: number;
  malformed: number;
  connections: number;
  viewsSent: number;
}

/**
 * The connection to the server, as in docs/reference/protocol/browser.md. It registers, sends the view, acknowledges
 * frames, detects gaps and timeouts, and reconnects after a growing pause.
 */
export class Link {
  readonly counters: LinkCounters = {
    frames: 0,
    bytes: 0,
    skipped: 0,
    gaps: 0,
    malformed: 0,
    connections: 0,
    viewsSent: 0,
  };

  health: Health;
  /** Time of the next attempt. Undefined while the page is connecting or connected. */
  retryAt: number | undefined;

  private socket: Socket | undefined;
  private client = '';
  private isOpen = false;
  private sequence = 0;
  private attempts = 0;
  private wanted: View | undefined;
  private sent = '';
  private sentAt = -Infinity;
  private cancelRetry: () => void = () => undefined;
  private cancelSend: (() => void) | undefined;

  constructor(
    private readonly open: OpenSocket,
    private readonly clock: Clock,
    private readonly random: () => number,
    private readonly newClient: () => string,
    private readonly listener: LinkListener,
  ) {
    this.health = starting(clock.now());
  }

  start(): void {
    this.attempt();
    this.check();
  }

  /** Sends the view if it has changed. */
  show(view: View): void {
    this.wanted = view;
    if (!this.isOpen || this.cancelSend !== undefined) {
      return;
    }
    const wait = this.sentAt + VIEW_INTERVAL - this.clock.now();
    if (wait <= 0) {
      this.sendView();
    } else {
      this.cancelSend = this.clock.after(wait, () => {
        this.cancelSend = undefined;
        this.sendView();
      });
    }
  }

  /** Connects at once, if a retry is planned. */
  retryNow(): void {
    if (this.retryAt !== undefined) {
      this.cancelRetry();
      this.attempt();
    }
  }

  /** Replaces the current connection, if any, so that new credentials apply. */
  reconnect(): void {
    if (this.socket !== undefined) {
      this.socket.close();
      this.attempt();
    }
  }

  private attempt(): void {
    this.retryAt = undefined;
    this.sequence = 0;
    this.isOpen = false;
    this.client = this.newClient();
    this.update({ kind: 'attempt' });
    // A closed socket can still have events. Only the newest one counts.
    const client = this.client;
    const isCurrent = (): boolean => this.client === client && this.retryAt === undefined;
    this.socket = this.open({
      opened: () => isCurrent() && this.opened(),
      message: (body) => isCurrent() && this.received(body),
      received: (bytes) => {
        this.counters.bytes += bytes;
      },
      closed: () => isCurrent() && this.drop('closed'),
    });
  }

  private opened(): void {
    this.isOpen = true;
    this.counters.connections++;
    this.sent = '';
    this.socket?.register(`frames.${this.client}`);
    this.update({ kind: 'opened' });
    this.listener.connected();
    this.sendView();
  }

  private received(body: unknown): void {
    const frame = asFrame(body);
    if (frame === undefined) {
      this.counters.malformed++;
      return;
    }
    if (frame.sequence !== this.sequence + 1) {
      this.counters.gaps++;
      this.drop('gap');
      return;
    }
    this.sequence = frame.sequence;
    this.attempts = 0;
    this.counters.frames++;
    this.counters.skipped += frame.skipped;
    this.update({ kind: 'frame', live: frame.live });
    this.listener.frame(frame);
    // The acknowledgement follows the work of the page. If the page is slow, the server therefore sends fewer frames.
    if (frame.sequence % ACKNOWLEDGE_EVERY === 0) {
      this.socket?.send(VIEW_ADDRESS, { op: 'acknowledge', client: this.client, sequence: frame.sequence });
    }
  }

  private sendView(): void {
    const view = this.wanted;
    if (view === undefined || !this.isOpen) {
      return;
    }
    const text = JSON.stringify(view);
    if (text === this.sent) {
      return;
    }
    this.sent = text;
    this.sentAt = this.clock.now();
    this.counters.viewsSent++;
    const client = this.client;
    this.socket?.send(VIEW_ADDRESS, { op: 'view', client, ...view }, (failure) => {
      if (failure !== undefined && client === this.client) {
        this.listener.refused(failure, view);
      }
    });
  }

  private drop(cause: 'closed' | 'gap' | 'silence'): void {
    const pause = pauseBefore(this.attempts++, this.random);
    this.retryAt = this.clock.now() + pause;
    this.isOpen = false;
    this.cancelSend?.();
    this.cancelSend = undefined;
    this.socket?.close();
    this.socket = undefined;
    this.cancelRetry = this.clock.after(pause, () => this.attempt());
    this.update({ kind: 'dropped', cause });
  }

  /**
   * After a pause of the page, the timer fires before the waiting frames are handled, so a late check defers to the
   * next one.
   */
  private check(waits = false): void {
    const now = this.clock.now();
    if (!waits) {
      isSilent(this.health, now) ? this.drop('silence') : this.update({ kind: 'time' });
    }
    this.clock.after(CHECK_INTERVAL, () => this.check(!waits && this.clock.now() - now > 2 * CHECK_INTERVAL));
  }

  private update(event: HealthEvent): void {
    const before = this.health;
    this.health = next(before, event, this.clock.now());
    if (before.phase !== this.health.phase || before.cause !== this.health.cause) {
      this.listener.health(this.health);
    }
  }
}
