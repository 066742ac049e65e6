import { totalWeight, treemap, type Tile } from './treemap.ts';

export interface Stock {
  readonly symbol: string;
  readonly sector: string;
  readonly weight: number;
  /** Since the previous close, as a fraction. */
  readonly change: number;
}

export interface SectorMap {
  /** The strips above the sectors that are high enough for one. */
  readonly titles: readonly Tile<string>[];
  readonly tiles: readonly Tile<Stock>[];
}

const TITLE_HEIGHT = 17;
const MARGIN = 1.5;
const SCALES = [0.0025, 0.005, 0.01, 0.02, 0.03, 0.05];
const WIDEST_SCALE = 0.1;

/** Returns the change with the strongest colour. At most a fifth of the stocks exceed it, so a calm day has colour too. */
export function fullChange(stocks: readonly Stock[]): number {
  const beyond = (limit: number): number => stocks.filter(({ change }) => Math.abs(change) > limit).length;
  return SCALES.find((limit) => beyond(limit) <= stocks.length / 5) ?? WIDEST_SCALE;
}

/** Gives each sector a box, and divides it among its stocks. */
export function arrange(stocks: readonly Stock[], width: number, height: number): SectorMap {
  const sectors = [...new Set(stocks.map(({ sector }) => sector))].map((name) => {
    const members = stocks.filter(({ sector }) => sector === name);
    return { name, members, weight: totalWeight(members) };
  });
  const titles: Tile<string>[] = [];
  const tiles = treemap(sectors, { x: 0, y: 0, width, height }).flatMap(({ item, ...box }) => {
    const hasTitle = sectors.length > 1 && box.height > 2 * TITLE_HEIGHT;
    const top = hasTitle ? TITLE_HEIGHT : 0;
    if (hasTitle) {
      titles.push({ ...box, height: top, item: item.name });
    }
    return treemap(item.members, {
      x: box.x + MARGIN,
      y: box.y + top,
      width: box.width - 2 * MARGIN,
      height: box.height - top,
    });
  });
  return { titles, tiles };
}
