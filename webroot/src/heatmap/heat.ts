import type { Trail } from './trail.ts';
import type { Viewport } from './viewport.ts';

export const SHADES = 256;

/** The resting size in each cell of the map: a column for each second, a row for each price. It reuses its memory. */
export class Heat {
  private sizes = new Float64Array(0);
  private columns = 0;
  private rows = 0;
  /** The size that gets the middle shade. */
  private middle = 1;

  /** With a higher `brightness`, smaller sizes reach the middle shade. */
  fill(trail: Trail, view: Viewport, brightness: number): void {
    const { columns, rows } = view;
    const sizes = this.sizes.length < columns * rows ? new Float64Array(2 * columns * rows) : this.sizes.fill(0);

    for (let column = 0; column < columns; column++) {
      const levels = trail.book(view.seconds.from + column)?.levels;
      for (let at = 0; levels !== undefined && at < levels.length; at += 2) {
        const row = view.rowOf(levels[at] as number);
        if (row >= 0 && row < rows) {
          const cell = row * columns + column;
          sizes[cell] = (sizes[cell] as number) + (levels[at + 1] as number);
        }
      }
    }
    this.sizes = sizes;
    this.columns = columns;
    this.rows = rows;
    this.middle = (2.3 * usualSize(sizes.subarray(0, columns * rows))) / brightness;
  }

  size(column: number, row: number): number {
    return this.sizes[row * this.columns + column] ?? 0;
  }

  /** The scale has no upper end, so a huge order does not hide the differences among the others. */
  shade(size: number): number {
    return Math.ceil(((SHADES - 1) * size) / (size + this.middle));
  }

  /** The size at a place of the scale, from 0 to below 1. */
  sizeAt(share: number): number {
    return (this.middle * share) / (1 - share);
  }

  /** Writes one pixel for each cell. */
  paint(pixels: Uint32Array, shades: Uint32Array): void {
    for (let cell = 0; cell < this.columns * this.rows; cell++) {
      pixels[cell] = shades[this.shade(this.sizes[cell] as number)] as number;
    }
  }
}

/** A mean of the sizes above 0. It is taken over their roots, so that a few large orders do not darken all others. */
function usualSize(sizes: Float64Array): number {
  let [sum, count] = [0, 0];
  for (let cell = 0; cell < sizes.length; cell++) {
    sum += Math.sqrt(sizes[cell] as number);
    count += Math.sign(sizes[cell] as number);
  }
  return count === 0 ? 1 : (sum / count) ** 2;
}
