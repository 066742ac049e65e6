import type { Feed, RowSubscription } from '../connection/feed.ts';
import type { MarketWindow } from '../frame/market.ts';
import type { RowQuery } from '../frame/wire.ts';
import { covers, type Span } from './geometry.ts';

/** The rows of one search and order. While they are held, their places stay and their values go on. */
export class Ranking {
  isLoaded = false;

  private readonly live: RowSubscription;
  private held: (Span & { readonly symbols: readonly string[]; readonly rows: RowSubscription }) | undefined;

  constructor(
    private readonly feed: Pick<Feed, 'rows'>,
    private readonly query: RowQuery,
    private readonly changed: () => void,
  ) {
    this.live = feed.rows(query, () => {
      this.isLoaded = true;
      changed();
    });
  }

  get total(): number {
    return this.live.market.total;
  }

  request({ first, count }: Span): void {
    if ('offset' in this.query) {
      this.live.change({ ...this.query, offset: first, limit: count });
    }
  }

  /** Fixes the order on the screen. After scrolling to other rows, it fixes those as soon as they have arrived. */
  hold(visible: Span): void {
    if (this.held === undefined || !covers(this.held, visible)) {
      this.release();
      const { offset: first, count, columns } = this.live.market;
      if (count > 0 && covers({ first, count }, visible)) {
        const symbols = columns.symbol.slice(0, count);
        this.held = { first, count, symbols, rows: this.feed.rows({ symbols }, this.changed) };
      }
    }
  }

  release(): void {
    this.held?.rows.close();
    this.held = undefined;
  }

  close(): void {
    this.release();
    this.live.close();
  }

  symbolAt(index: number): string | undefined {
    return this.held === undefined ? this.liveSymbolAt(index) : this.held.symbols[index - this.held.first];
  }

  /** The window with the values of the rows. */
  get values(): MarketWindow {
    return this.held?.rows.market.count ? this.held.rows.market : this.live.market;
  }

  /** Returns the number of instruments that would enter the screen if the rows were released. */
  waiting({ first, count }: Span): number {
    if (this.held === undefined) {
      return 0;
    }
    const indexes = Array.from({ length: count }, (_, row) => first + row);
    const shown = new Set([undefined, ...indexes.map((index) => this.symbolAt(index))]);
    return indexes.filter((index) => !shown.has(this.liveSymbolAt(index))).length;
  }

  private liveSymbolAt(index: number): string | undefined {
    const { market } = this.live;
    return market.columns.symbol[market.placeAt(index)];
  }
}
