import type { InstrumentMarket, Print } from '../market/instrument-market.ts';

export type Trades = Pick<InstrumentMarket, 'symbol' | 'trades' | 'scale'>;

/** The part of an instrument's trades that time and sales shows. */
export class Tape {
  /** Smaller trades are hidden. It is not scaled. */
  minimum = 0;
  /** Trades that have arrived since the pause began. */
  waiting = 0;
  private live: Trades = { symbol: '', trades: [], scale: { price: 0, size: 0 } };
  private frozen: Trades | undefined;
  private offset = 0;

  get isPaused(): boolean {
    return this.frozen !== undefined;
  }

  get scale(): Trades['scale'] {
    return (this.frozen ?? this.live).scale;
  }

  update({ symbol, trades, scale }: Trades, fresh: readonly Print[]): void {
    if (symbol !== this.live.symbol) {
      this.resume();
    }
    this.live = { symbol, trades, scale };
    this.waiting += this.isPaused ? this.largeEnough({ ...this.live, trades: fresh }).length : 0;
  }

  pause(): void {
    this.frozen ??= this.live;
  }

  resume(): void {
    this.frozen = undefined;
    this.offset = this.waiting = 0;
  }

  /** Scrolling to older trades pauses the list, so that they do not move. */
  scroll(rows: number): void {
    this.offset = Math.max(0, this.offset + rows);
    if (this.offset > 0) {
      this.pause();
    }
  }

  /** Returns the trades for a number of rows, newest first. */
  page(rows: number): readonly Print[] {
    const all = this.largeEnough(this.frozen ?? this.live);
    this.offset = Math.max(0, Math.min(this.offset, all.length - rows));
    return all.slice(this.offset, this.offset + rows);
  }

  private largeEnough({ trades, scale }: Trades): readonly Print[] {
    const unit = 10 ** scale.size;
    return this.minimum > 0 ? trades.filter(({ size }) => size / unit >= this.minimum) : trades;
  }
}
