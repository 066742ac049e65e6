import { bookHash } from './book-hash.ts';
import type { BookMessage, LevelText } from './types.ts';

/** A local order book maintained from stream messages. Each side is sorted best price first. */
export class LiveBook {
  /** The sequence number of the last update, or undefined until a snapshot arrives. */
  sequence: number | undefined;
  phase = '';
  tickSize = '1';
  lotSize = '1';
  auction: BookMessage['auction'];
  bids: readonly LevelText[] = [];
  asks: readonly LevelText[] = [];

  /** Applies a message. Returns false if there is a sequence gap. */
  apply(message: BookMessage): boolean {
    const isChange = message.previous !== undefined;
    if (isChange && message.previous !== this.sequence) {
      return false;
    }
    this.sequence = message.sequence;
    this.phase = message.phase;
    this.tickSize = message.tickSize ?? this.tickSize;
    this.lotSize = message.lotSize ?? this.lotSize;
    this.auction = message.auction;
    this.bids = merged(isChange ? this.bids : [], message.bids, (left, right) => isLess(right, left));
    this.asks = merged(isChange ? this.asks : [], message.asks, isLess);
    return true;
  }

  /** Returns false if the last applied message carries a hash from the core that differs from this book's hash. */
  matches({ hash }: BookMessage): boolean {
    if (hash === undefined) {
      return true;
    }
    const sides = [this.bids, this.asks].map((levels) => levels.slice(0, hash.levels));
    return bookHash(sides, this.tickSize, this.lotSize) === hash.value;
  }

  clear(): void {
    this.sequence = undefined;
    this.phase = '';
    this.auction = undefined;
    this.bids = this.asks = [];
  }
}

/** Compares prices. All prices of an instrument have the same number of decimals. */
function isLess(left: string, right: string): boolean {
  return left.length === right.length ? left < right : left.length < right.length;
}

/** Merges two lists in the same order. A change replaces the level with the same price. */
function merged(
  levels: readonly LevelText[],
  changes: readonly LevelText[],
  isBetter: (left: string, right: string) => boolean,
): readonly LevelText[] {
  const all: LevelText[] = [];
  let next = 0;
  for (const change of changes) {
    for (; next < levels.length && isBetter((levels[next] as LevelText)[0], change[0]); next++) {
      all.push(levels[next] as LevelText);
    }
    if (levels[next]?.[0] === change[0]) {
      next++;
    }
    if (Number(change[1]) > 0) {
      all.push(change);
    }
  }
  return [...all, ...levels.slice(next)];
}
