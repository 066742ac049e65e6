import type { SignalPart, SignalTuple } from './wire.ts';

/** The newest signals. They arrive by REST and in frames, and duplicates are dropped. */
export class SignalLog {
  /** Number of signals that the server left out. */
  skipped = 0;
  /** Number of signals since the page was opened. */
  taken = 0;

  private readonly known = new Set<string>();
  private readonly signals: SignalPart[] = [];

  constructor(private readonly capacity: number = 1_000) {}

  /** Oldest first. */
  all(): readonly SignalPart[] {
    return this.signals;
  }

  /** Adds signals in any order. Returns the number of new ones. */
  add(signals: readonly SignalPart[], skipped = 0): number {
    this.skipped += skipped;
    let added = 0;
    let ordered = true;
    for (const signal of signals) {
      const key = keyOf(signal);
      if (this.known.has(key)) {
        continue;
      }
      this.known.add(key);
      const newest = this.signals.at(-1);
      ordered &&= newest === undefined || newest.time <= signal.time;
      this.signals.push(signal);
      added++;
    }
    if (!ordered) {
      this.signals.sort((left, right) => left.time - right.time);
    }
    this.taken += added;
    this.trim();
    return added;
  }

  private trim(): void {
    const excess = this.signals.length - this.capacity;
    if (excess > 0) {
      for (const signal of this.signals.splice(0, excess)) {
        this.known.delete(keyOf(signal));
      }
    }
  }
}

/** Names the values of a signal in a frame. */
export function signalOf(tuple: SignalTuple): SignalPart {
  const [sequence, time, symbol, engine, version, name, reason, price, priceDecimals, neutral = false] = tuple;
  const signal = { sequence, time, symbol, engine, version, class: name, reason, neutral };
  return price === null ? signal : { ...signal, price, priceDecimals };
}

/** Identifies a signal by the same fields as its ID in the API. A bar close repeats the last tick's sequence. */
export function keyOf(signal: SignalPart): string {
  return `${signal.symbol}|${signal.engine}|${signal.version}|${signal.sequence}|${signal.time}|${signal.class}`;
}
