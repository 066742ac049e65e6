import type { Sort } from '../frame/wire.ts';

/** The columns from left to right. A narrow list keeps those with the lowest rank. Widths are in em. */
export const COLUMNS = {
  symbol: { title: 'Symbol', rank: 0, width: 5, sort: 'symbol' },
  name: { title: 'Name', rank: 1, width: 0 },
  sector: { title: 'Sector', rank: 4, width: 0 },
  last: { title: 'Last', rank: 0, width: 4.5, sort: 'last' },
  change: { title: 'Change', rank: 0, width: 5.4, sort: 'change' },
  volume: { title: 'Volume', rank: 2, width: 5, sort: 'volume' },
  range: { title: 'Range', rank: 3, width: 5.5 },
  signal: { title: 'Signal', rank: 5, width: 12 },
  time: { title: 'Time', rank: 6, width: 5.5, sort: 'time' },
} satisfies Record<string, { title: string; rank: number; width: number; sort?: Sort }>;

export type ColumnId = keyof typeof COLUMNS;
export type Widths = Partial<Record<ColumnId, number>>;

export const COLUMN_IDS = Object.keys(COLUMNS) as ColumnId[];

/** Returns the widths of the columns that fit. No text is cut: a column gets what its content needs, or is left out. */
export function fitColumns(available: number, needed: Widths): Widths {
  const widths: Widths = {};
  let left = available;
  for (const id of COLUMN_IDS.toSorted((a, b) => COLUMNS[a].rank - COLUMNS[b].rank)) {
    const width = Math.max(COLUMNS[id].width, needed[id] ?? 0);
    if (COLUMNS[id].rank === 0 || (width > 0 && width <= left)) {
      widths[id] = width;
      left -= width;
    }
  }
  return widths;
}
