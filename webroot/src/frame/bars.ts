import type { BarTuple } from './wire.ts';

/** The bars to draw after a merge: all, or those at these ascending indexes. */
export type BarChange = { readonly kind: 'all' } | { readonly kind: 'some'; readonly indexes: readonly number[] };

/** The bars of one instrument and period, ordered by start. A bar replaces an earlier one with the same start. */
export class BarSeries {
  private bars: BarTuple[] = [];

  get length(): number {
    return this.bars.length;
  }

  at(index: number): BarTuple | undefined {
    return this.bars.at(index);
  }

  all(): readonly BarTuple[] {
    return this.bars;
  }

  /** Drops all but the newest bars. */
  keep(count: number): void {
    this.bars = this.bars.slice(-count);
  }

  /** Adds or replaces bars in any order. */
  merge(bars: readonly BarTuple[]): BarChange {
    const wasEmpty = this.bars.length === 0;
    let inserted = false;
    const touched = new Set<number>();
    for (const bar of bars) {
      const index = this.indexOf(bar[0]);
      const present = this.bars[index];
      if (present !== undefined && present[0] === bar[0]) {
        this.bars[index] = bar;
      } else if (index === this.bars.length) {
        this.bars.push(bar);
      } else {
        this.bars.splice(index, 0, bar);
        inserted = true;
      }
      touched.add(index);
    }
    // An insertion shifts the bars after it, so the collected indexes are wrong.
    return wasEmpty || inserted
      ? { kind: 'all' }
      : { kind: 'some', indexes: [...touched].sort((left, right) => left - right) };
  }

  /**
   * Returns the index of the first bar with this start or a later one. It checks the newest bar first, which is the
   * usual case.
   */
  private indexOf(start: number): number {
    let high = this.bars.length;
    const newest = this.bars.at(-1);
    if (newest === undefined || newest[0] < start) {
      return high;
    }
    if (newest[0] === start) {
      return high - 1;
    }
    let low = 0;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.bars[middle] as BarTuple)[0] < start) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
