/* Places for tags and marks, so that none covers a candle or another one. All measures are pixels. */

/** A tag in the lane beside the candles. */
export interface Row {
  /** The preferred position of its middle. */
  readonly y: number;
  readonly height: number;
  /** A heavy row pushes its neighbours aside, and hardly moves itself. */
  readonly weight: number;
}

export interface Box {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

/** The highest and the lowest point of the candles between two places, if there are any. */
export type Extent = (left: number, right: number) => readonly [top: number, bottom: number] | undefined;

const GAP = 2;

/**
 * Returns the top of each row. Rows keep the order of their prices, and move as little as possible. Together they must
 * not be higher than the lane.
 */
export function stack(rows: readonly Row[], laneHeight: number): number[] {
  // Rows that touch form a block, which is centred on the preferred positions of its rows.
  const blocks: { members: number[]; height: number; weight: number; top: number }[] = [];
  for (const [index, { y, height, weight }] of [...rows.entries()].sort(([, upper], [, lower]) => upper.y - lower.y)) {
    let block = { members: [index], height, weight, top: clamp(y - height / 2, 0, laneHeight - height) };
    for (let above = blocks.at(-1); above && above.top + above.height > block.top; above = blocks.at(-1)) {
      const both = { height: above.height + block.height, weight: above.weight + block.weight };
      const top = (above.top * above.weight + (block.top - above.height) * block.weight) / both.weight;
      block = { ...both, members: [...above.members, ...block.members], top: clamp(top, 0, laneHeight - both.height) };
      blocks.pop();
    }
    blocks.push(block);
  }
  const tops: number[] = [];
  for (const block of blocks) {
    let top = Math.round(block.top);
    for (const index of block.members) {
      tops[index] = top;
      top += (rows[index] as Row).height;
    }
  }
  return tops;
}

/** The space that the candles leave free. Each item that is placed uses up a part of it. */
export class FreeSpace {
  private readonly taken: Box[] = [];

  constructor(
    private readonly area: Box,
    private readonly extent: Extent,
  ) {}

  /** Takes the nearest free place above (-1) or below (1) the candles, with its middle at `x`. */
  beside(x: number, width: number, height: number, way: 1 | -1): Box | undefined {
    const left = Math.round(x - width / 2);
    const [top, bottom] = this.extent(left, left + width) ?? [];
    return top === undefined || bottom === undefined
      ? undefined
      : this.take(
          { left, top: way > 0 ? Math.ceil(bottom) + GAP : Math.floor(top) - GAP - height, width, height },
          way,
        );
  }

  /** Takes the first free place from a box upwards (-1) or downwards (1). */
  take(wanted: Box, way: 1 | -1): Box | undefined {
    const { left, width, height } = wanted;
    const [top, bottom] = this.extent(left, left + width) ?? [];
    const candles =
      top === undefined || bottom === undefined
        ? []
        : [{ left, width, top: top - GAP, height: bottom - top + 2 * GAP }];
    const obstacles = [...candles, ...this.taken.filter((other) => other.left < left + width && left < rightOf(other))];
    let box = wanted;
    while (contains(this.area, box)) {
      const hit = obstacles.find((other) => other.top < bottomOf(box) && box.top < bottomOf(other));
      if (hit === undefined) {
        this.taken.push(box);
        return box;
      }
      box = { ...box, top: way > 0 ? Math.ceil(bottomOf(hit)) : Math.floor(hit.top) - height };
    }
    return undefined;
  }
}

function contains(outer: Box, inner: Box): boolean {
  return (
    inner.left >= outer.left &&
    inner.top >= outer.top &&
    rightOf(inner) <= rightOf(outer) &&
    bottomOf(inner) <= bottomOf(outer)
  );
}

function rightOf({ left, width }: Box): number {
  return left + width;
}

function bottomOf({ top, height }: Box): number {
  return top + height;
}

function clamp(value: number, min: number, max: number): number {
  return Math.max(min, Math.min(max, value));
}
