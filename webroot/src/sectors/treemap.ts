export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export type Tile<T> = Box & { readonly item: T };

/** Divides a box into tiles whose areas match the weights, as square as possible (Bruls, Huizing and van Wijk). */
export function treemap<T extends { readonly weight: number }>(items: readonly T[], box: Box): readonly Tile<T>[] {
  const left = items.filter(({ weight }) => weight > 0).sort((a, b) => b.weight - a.weight);
  const unit = (box.width * box.height) / totalWeight(left);
  const tiles: Tile<T>[] = [];
  let { x, y, width, height } = box;
  while (left.length > 0 && width > 0 && height > 0) {
    const isColumn = width >= height;
    const thicknessOf = (strip: readonly T[]): number => (totalWeight(strip) * unit) / Math.min(width, height);
    const worstRatio = (count: number): number => {
      const square = thicknessOf(left.slice(0, count)) ** 2 / unit;
      return Math.max((left[0] as T).weight / square, square / (left[count - 1] as T).weight);
    };
    let count = 1;
    while (count < left.length && worstRatio(count + 1) <= worstRatio(count)) {
      count++;
    }
    const strip = left.splice(0, count);
    const thickness = thicknessOf(strip);
    let offset = 0;
    for (const item of strip) {
      const length = (item.weight * unit) / thickness;
      tiles.push(
        isColumn
          ? { item, x, y: y + offset, width: thickness, height: length }
          : { item, x: x + offset, y, width: length, height: thickness },
      );
      offset += length;
    }
    if (isColumn) {
      x += thickness;
      width -= thickness;
    } else {
      y += thickness;
      height -= thickness;
    }
  }
  return tiles;
}

export function totalWeight(items: readonly { readonly weight: number }[]): number {
  return items.reduce((sum, { weight }) => sum + weight, 0);
}

export function tileAt<T extends Box>(tiles: readonly T[], x: number, y: number): T | undefined {
  return tiles.find((tile) => x >= tile.x && x < tile.x + tile.width && y >= tile.y && y < tile.y + tile.height);
}
