import { MarketWindow } from '../frame/market.ts';
import { signalOf } from '../frame/signals.ts';
import type {
  ChartPart,
  ChartQuery,
  Frame,
  RowQuery,
  ScanPart,
  ScanQuery,
  SignalPart,
  Summary,
  View,
} from '../frame/wire.ts';
import type { Cause, Phase } from './health.ts';
import type { Link, LinkListener } from './link.ts';

/** The page counts as slow if frames are left out for this time. A single pause, as for a layout, does not count. */
const SLOW_AFTER = 2_000;
/** The page no longer counts as slow after this time with all frames. */
const FAST_AFTER = 5_000;

export interface Subscription {
  close(): void;
}

export interface RowSubscription extends Subscription {
  readonly market: MarketWindow;
  /** Moves the window. Rows that stay in it keep their values. */
  change(query: RowQuery): void;
}

export interface FeedStatus {
  readonly phase: Phase;
  readonly cause: Cause;
  /** The server leaves out frames, because the page or its network is slow. */
  readonly conflated: boolean;
  /** Grows with each connection. Data that was loaded by REST may be outdated then. */
  readonly connections: number;
  /** The reason why the server rejected the view, such as too many charts. */
  readonly refusal: string | undefined;
}

type EventListener = (events: NonNullable<Frame['strongest']>) => void;
type RowListener = (market: MarketWindow, changed: number) => void;
type SignalListener = (signals: readonly SignalPart[], skipped: number) => void;

/** The analysis for all panels over one connection. Their subscriptions form the view, and frames are handed out. */
export class Feed {
  readonly link: Link;
  /** Time of the server at the last frame. */
  time = 0;

  private readonly windows = new Map<number, { query: RowQuery; market: MarketWindow; listener: RowListener }>();
  private readonly scans = new Map<number, { query: ScanQuery; listener: (part: ScanPart) => void }>();
  private readonly charts = new Map<number, { query: ChartQuery; listener: (part: ChartPart) => void }>();
  private readonly signalListeners = new Map<number, { listener: SignalListener; neutral: boolean }>();
  private readonly summaryListeners = new Map<number, (summary: Summary) => void>();
  private readonly eventListeners = new Map<number, EventListener>();
  private events: Frame['strongest'];
  private readonly statusListeners = new Map<number, (status: FeedStatus) => void>();
  private current: FeedStatus = {
    phase: 'connecting',
    cause: 'none',
    conflated: false,
    connections: 0,
    refusal: undefined,
  };
  private lastId = 0;
  private isViewDue = false;
  private refusedView = '';
  private skips = { first: -Infinity, last: -Infinity };

  constructor(connect: (listener: LinkListener) => Link) {
    this.link = connect({
      connected: () => this.report({ connections: this.link.counters.connections }),
      frame: (frame) => {
        this.handOut(frame);
        this.handOutEvents(frame);
      },
      health: ({ phase, cause }) => this.report({ phase, cause }),
      refused: ({ message }, view) => {
        this.refusedView = JSON.stringify(view);
        this.report({ refusal: message });
      },
    });
    this.viewChanged();
  }

  get view(): View {
    return {
      windows: Array.from(this.windows, ([id, { query }]) => ({ ...query, id })),
      ...(this.scans.size > 0 && { scans: Array.from(this.scans, ([id, { query }]) => ({ ...query, id })) }),
      charts: Array.from(this.charts, ([id, { query }]) => ({ ...query, id })),
      signals: this.signalListeners.size > 0,
      ...([...this.signalListeners.values()].some(({ neutral }) => neutral) && { neutral: true }),
      ...(this.eventListeners.size > 0 && { strongest: true }),
      summary: this.summaryListeners.size > 0,
    };
  }

  /** Follows up to 200 rows. The listener gets the flags of `MarketWindow.apply`. */
  rows(query: RowQuery, listener: RowListener): RowSubscription {
    const window = { query, market: new MarketWindow(), listener };
    const change = (next: RowQuery): void => {
      window.query = next;
      this.viewChanged();
    };
    return { ...this.add(this.windows, window), market: window.market, change };
  }

  /** Follows the result of a scan. Each part replaces the one before. */
  scan(query: ScanQuery, listener: (part: ScanPart) => void): Subscription {
    return this.add(this.scans, { query, listener });
  }

  /** Follows bars. The first part of each connection has `replace`. */
  chart(query: ChartQuery, listener: (part: ChartPart) => void): Subscription {
    return this.add(this.charts, { query, listener });
  }

  /** Follows new signals, also the neutral ones if asked. In a busy market, instruments with a chart are preferred. */
  signals(listener: SignalListener, neutral = false): Subscription {
    return this.add(this.signalListeners, { listener, neutral });
  }

  /** Follows the strongest signals of the market. Each list replaces the one before. */
  strongest(listener: EventListener): Subscription {
    // The server sends a list once for all listeners.
    if (this.events !== undefined) {
      listener(this.events);
    }
    return this.add(this.eventListeners, listener);
  }

  /** Follows the summary of the market, once a second. */
  summary(listener: (summary: Summary) => void): Subscription {
    return this.add(this.summaryListeners, listener);
  }

  /** Calls the listener now, and when the status changes. */
  status(listener: (status: FeedStatus) => void): Subscription {
    listener(this.current);
    return this.add(this.statusListeners, listener);
  }

  /** Ids are never used again, so a frame in flight cannot reach a later subscription. */
  private add<T>(subscribers: Map<number, T>, subscriber: T): Subscription {
    const id = ++this.lastId;
    subscribers.set(id, subscriber);
    this.viewChanged();
    return {
      close: () => {
        subscribers.delete(id);
        this.viewChanged();
      },
    };
  }

  /** Panels that change together, as for another instrument, cause one view. */
  private viewChanged(): void {
    if (!this.isViewDue) {
      this.isViewDue = true;
      queueMicrotask(() => {
        this.isViewDue = false;
        const { view } = this;
        if (this.current.refusal !== undefined && JSON.stringify(view) !== this.refusedView) {
          this.report({ refusal: undefined });
        }
        this.link.show(view);
      });
    }
  }

  private handOut({ time, skipped, windows, rows, scans, charts, signals, signalsSkipped, summary }: Frame): void {
    this.time = time;
    for (const [id, { market, listener }] of this.windows) {
      const changed = market.apply(
        windows?.find((window) => window.id === id),
        rows,
      );
      if (changed !== 0) {
        notify(listener, market, changed);
      }
    }
    for (const { id, ...part } of scans ?? []) {
      notify(this.scans.get(id)?.listener ?? (() => {}), part);
    }
    for (const { id, ...part } of charts ?? []) {
      const chart = this.charts.get(id);
      if (chart !== undefined) {
        notify(chart.listener, { ...chart.query, indicators: [], bars: [], ...part });
      }
    }
    if (signals !== undefined) {
      const all = signals.map(signalOf);
      for (const { listener, neutral } of this.signalListeners.values()) {
        notify(listener, neutral ? all : all.filter((signal) => !signal.neutral), signalsSkipped ?? 0);
      }
    }
    if (summary !== undefined) {
      this.summaryListeners.forEach((listener) => notify(listener, summary));
    }
    this.countSkips(skipped);
  }

  private handOutEvents({ strongest }: Frame): void {
    if (strongest !== undefined) {
      this.events = strongest;
      this.eventListeners.forEach((listener) => notify(listener, strongest));
    }
  }

  private countSkips(skipped: number): void {
    const isRecent = this.time - this.skips.last < FAST_AFTER;
    if (skipped > 0) {
      this.skips = { first: isRecent ? this.skips.first : this.time, last: this.time };
    }
    const conflated = isRecent && this.skips.last - this.skips.first >= SLOW_AFTER;
    if (conflated !== this.current.conflated) {
      this.report({ conflated });
    }
  }

  private report(change: Partial<FeedStatus>): void {
    this.current = { ...this.current, ...change };
    this.statusListeners.forEach((listener) => notify(listener, this.current));
  }
}

/** An error in one panel must not cost the others their part of a frame. */
function notify<A extends unknown[]>(listener: (...values: A) => void, ...values: A): void {
  try {
    listener(...values);
  } catch (error) {
    reportError(error);
  }
}
