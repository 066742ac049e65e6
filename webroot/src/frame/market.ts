import { MAX_ROWS, type InstrumentTuple, type RowTuple, type WindowPart } from './wire.ts';

/** Flags for the parts that a frame changed. */
export const TOTAL_CHANGED = 1;
export const WINDOW_CHANGED = 2;
export const ROWS_CHANGED = 4;

/**
 * Columns with a value for each row of the window. Arrays of fixed size avoid allocations for each frame. NaN means
 * unknown.
 */
class Columns {
  readonly id = new Int32Array(MAX_ROWS);
  readonly symbol: string[] = new Array<string>(MAX_ROWS).fill('');
  readonly priceDecimals = new Uint8Array(MAX_ROWS);
  readonly sizeDecimals = new Uint8Array(MAX_ROWS);
  /** Number of values that the instrument has had. 0 means no tick yet. */
  readonly version = new Uint32Array(MAX_ROWS);
  /** Direction of the last price change: -1, 0 or 1. */
  readonly direction = new Int8Array(MAX_ROWS);
  readonly time = new Float64Array(MAX_ROWS);
  readonly last = new Float64Array(MAX_ROWS);
  /** The change of the day counts from this price. On an instrument's first day it is the open. */
  readonly previousClose = new Float64Array(MAX_ROWS);
  readonly high = new Float64Array(MAX_ROWS);
  readonly low = new Float64Array(MAX_ROWS);
  readonly volume = new Float64Array(MAX_ROWS);
  readonly signal: (string | null)[] = new Array<string | null>(MAX_ROWS).fill(null);

  copy(from: Columns, source: number, target: number): void {
    this.version[target] = from.version[source] as number;
    this.direction[target] = from.direction[source] as number;
    this.time[target] = from.time[source] as number;
    this.last[target] = from.last[source] as number;
    this.previousClose[target] = from.previousClose[source] as number;
    this.high[target] = from.high[source] as number;
    this.low[target] = from.low[source] as number;
    this.volume[target] = from.volume[source] as number;
    this.signal[target] = from.signal[source] as string | null;
  }
}

/**
 * The window of at most 200 rows that the server updates, out of all instruments that match the search. Rows outside
 * the window are not stored. A place is the index in the window.
 */
export class MarketWindow {
  /** Number of instruments that match the search. */
  total = 0;
  /** Index of the first row among all matches. */
  offset = 0;
  /** Number of rows in the window. */
  count = 0;
  /** Largest number of decimals of a price in the window, for the alignment of the column. */
  priceDecimals = 0;
  columns = new Columns();

  private spare = new Columns();
  private places = new Map<number, number>();

  /** Applies parts of a frame and returns the flags of the changed parts. It ignores rows outside the window. */
  apply(window: WindowPart | undefined, rows: readonly RowTuple[] = []): number {
    let changed = 0;
    if (window !== undefined) {
      changed = WINDOW_CHANGED | (window.total === this.total ? 0 : TOTAL_CHANGED);
      this.total = window.total;
      this.move(window.offset, window.instruments);
    }
    for (const row of rows) {
      if (this.put(row)) {
        changed |= ROWS_CHANGED;
      }
    }
    return changed;
  }

  /** Returns the place of the match with this index, or -1 if it is outside the window. */
  placeAt(index: number): number {
    const place = index - this.offset;
    return place >= 0 && place < this.count ? place : -1;
  }

  /** Returns the place of an instrument, or -1 if it is outside the window. */
  placeOf(symbol: string): number {
    const place = this.columns.symbol.indexOf(symbol);
    return place < this.count ? place : -1;
  }

  /** Removes all rows. */
  clear(): void {
    this.total = 0;
    this.move(0, []);
  }

  private move(offset: number, instruments: readonly InstrumentTuple[]): void {
    const before = this.columns;
    const after = this.spare;
    const places = new Map<number, number>();
    const count = Math.min(instruments.length, MAX_ROWS);
    this.priceDecimals = 0;
    for (let place = 0; place < count; place++) {
      const [id, symbol, priceDecimals, sizeDecimals] = instruments[place] as InstrumentTuple;
      places.set(id, place);
      after.id[place] = id;
      after.symbol[place] = symbol;
      after.priceDecimals[place] = priceDecimals;
      after.sizeDecimals[place] = sizeDecimals;
      this.priceDecimals = Math.max(this.priceDecimals, priceDecimals);
      const known = this.places.get(id);
      if (known === undefined) {
        after.version[place] = 0;
        after.direction[place] = 0;
        after.signal[place] = null;
      } else {
        after.copy(before, known, place);
      }
    }
    this.columns = after;
    this.spare = before;
    this.places = places;
    this.offset = offset;
    this.count = count;
  }

  private put(row: RowTuple): boolean {
    const place = this.places.get(row[0]);
    if (place === undefined) {
      return false;
    }
    const columns = this.columns;
    const known = (columns.version[place] as number) > 0;
    const before = columns.last[place] as number;
    const last = row[2] ?? Number.NaN;
    if (!known || Number.isNaN(last)) {
      columns.direction[place] = 0;
    } else if (last !== before) {
      columns.direction[place] = last > before ? 1 : -1;
    }
    columns.time[place] = row[1];
    columns.last[place] = last;
    columns.volume[place] = row[3] ?? Number.NaN;
    if (row[4] !== undefined) {
      columns.signal[place] = row[4];
    }
    if (row[5] !== undefined) {
      columns.high[place] = row[5] ?? Number.NaN;
      columns.low[place] = row[6] ?? Number.NaN;
      columns.previousClose[place] = row[7] ?? Number.NaN;
    }
    columns.version[place] = (columns.version[place] as number) + 1;
    return true;
  }
}
