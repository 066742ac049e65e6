import { translucent, type Palette } from './theme.ts';

export type Corner = readonly [x: number, y: number];

/** Draws a line and the area down to its dashed base. Both have the colour of a gain above the base, and of a loss below. */
export function drawArea(
  context: CanvasRenderingContext2D,
  line: readonly Corner[],
  base: readonly Corner[],
  height: number,
  colours: Palette,
): void {
  const [left, right] = [base[0]![0], base.at(-1)![0]];
  context.save();
  context.strokeStyle = colours.signal;
  context.setLineDash([3, 3]);
  context.stroke(pathOf(base));
  context.setLineDash([]);
  context.lineWidth = 1.5;
  context.lineJoin = 'round';
  for (const [colour, edge] of [
    [colours.down, height],
    [colours.up, 0],
  ] as const) {
    context.save();
    context.clip(pathOf([...base, [right, edge], [left, edge]]));
    context.fillStyle = translucent(colour, 0.14);
    context.fill(pathOf([...line, ...base.toReversed()]));
    context.strokeStyle = colour;
    context.stroke(pathOf(line));
    context.restore();
  }
  context.restore();
}

function pathOf(corners: readonly Corner[]): Path2D {
  const path = new Path2D();
  corners.forEach(([x, y]) => path.lineTo(x, y));
  return path;
}
