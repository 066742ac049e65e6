import { formatCompact } from '../format/number.ts';
import { formatClock } from '../format/time.ts';
import { drawArea, type Corner } from '../kit/area.ts';
import { translucent, type Palette } from '../kit/theme.ts';
import type { Scale } from '../market/instrument-market.ts';
import type { PriceText } from '../market/price-text.ts';
import type { Heat } from './heat.ts';
import type { Sprites } from './sprites.ts';
import type { OwnFill, OwnLine } from './own-lines.ts';
import { AGGRESSORS, type Trail } from './trail.ts';
import { TIME_AXIS, type Viewport } from './viewport.ts';

/* The layers of the picture. The map starts at the origin. The book and the profile are to its right, and panes below. */

export interface Scene {
  readonly context: CanvasRenderingContext2D;
  readonly colours: Palette;
  readonly sprites: Sprites;
  readonly view: Viewport;
  readonly trail: Trail;
  readonly heat: Heat;
  readonly scale: Scale;
  readonly priceText: PriceText;
  /** Left edge of the volume profile. Without one, it is that of the axis. */
  readonly profile: number;
  /** Left edge of the price axis. */
  readonly axis: number;
  readonly width: number;
  readonly height: number;
}

/** A strip below the map. */
export interface Pane {
  readonly top: number;
  readonly height: number;
}

/** Smallest widths in pixels. They bound the number of shapes. */
const CANDLE_WIDTH = 24;
const BUBBLE_WIDTH = 11;

/** The best bid and ask as steps. */
export function drawQuotes({ context, colours, view, trail }: Scene): void {
  for (const [side, colour] of [
    ['bid', colours.up],
    ['ask', colours.down],
  ] as const) {
    context.fillStyle = translucent(colour, 0.8);
    let since = view.seconds.from;
    for (let second = since + 1; second <= view.seconds.to; second++) {
      const [price, next] = [trail.book(since)?.[side], trail.book(second)?.[side]];
      if (next !== price || second === view.seconds.to) {
        if (price !== undefined) {
          const [left, right, y] = [Math.round(view.x(since)), Math.round(view.x(second)), Math.round(view.y(price))];
          context.fillRect(left, y, right - left, 1);
          context.fillRect(right, y, 1, Math.round(view.y(next ?? price)) - y);
        }
        since = second;
      }
    }
  }
}

/**
 * Rising candles are hollow and falling ones filled. They are not coloured, because colour is reserved for the bubbles.
 */
export function drawCandles({ context, colours, view, trail }: Scene): void {
  const step = view.timeStep(CANDLE_WIDTH);
  for (const [start, { open, high, low, close }] of trail.trading(view.seconds.from, view.seconds.to, step)) {
    const x = Math.round(view.x(start + step / 2));
    const top = Math.round(view.y(Math.max(open, close)));
    const height = Math.round(view.y(Math.min(open, close))) - top + 1;
    context.fillStyle = colours.text;
    context.fillRect(x, view.y(high), 1, view.y(low) - view.y(high));
    context.fillRect(x - 3, top, 7, height);
    if (close > open && height > 2) {
      context.fillStyle = colours.panel;
      context.fillRect(x - 2, top + 1, 5, height - 2);
    }
  }
}

/** The area of a bubble is the traded size, and its centre the average price. Small ones are in front. */
export function drawBubbles({ context, sprites, view, trail }: Scene): void {
  const step = view.timeStep(BUBBLE_WIDTH);
  const bubbles = [...trail.trading(view.seconds.from, view.seconds.to, step)]
    .flatMap(([start, trades]) => AGGRESSORS.map((side) => ({ start, side, flow: trades[side] })))
    .filter(({ flow }) => flow.size > 0)
    .sort((left, right) => right.flow.size - left.flow.size);
  const widest = Math.min(26, view.height / 16, view.width / 20);
  const full = Math.max(bubbles[0]?.flow.size ?? 0, 20 * (bubbles[bubbles.length >> 1]?.flow.size ?? 0));
  for (const { start, side, flow } of bubbles) {
    const radius = Math.max(1.5, widest * Math.sqrt(flow.size / full));
    const [x, y] = [view.x(start + step / 2), view.y(flow.value / flow.size)];
    context.drawImage(sprites.bubbles[side], x - radius, y - radius, 2 * radius, 2 * radius);
  }
}

/** The book of the last column as bars. */
export function drawBook(scene: Scene): void {
  const { colours, view, trail, heat, profile } = scene;
  const sizes = Array.from({ length: view.rows }, (_, row) => heat.size(view.columns - 1, row));
  const firstBid = view.rowOf(trail.book(view.seconds.to - 1)?.bid ?? -Infinity);
  const [bid, ask] = [translucent(colours.up, 0.45), translucent(colours.down, 0.45)];
  drawBars(scene, sizes, view.width, profile, 0.5, (row) => (row >= firstBid ? bid : ask));
}

/** The volume of the day at each price. The busiest price stands out. */
export function drawProfile(scene: Scene, volumes: ReadonlyMap<number, number>): void {
  const { colours, view, profile, axis } = scene;
  const rows = new Map<number, number>();
  volumes.forEach((size, price) => rows.set(view.rowOf(price), size + (rows.get(view.rowOf(price)) ?? 0)));
  const busiest = Math.max(...rows.values());
  const sizes = Array.from({ length: view.rows }, (_, row) => rows.get(row) ?? 0);
  const [usual, marked] = [translucent(colours.accent, 0.3), translucent(colours.accent, 0.6)];
  drawBars(scene, sizes, profile, axis, 1, (row) => (sizes[row] === busiest ? marked : usual));
}

/** A bar for each row, between two edges. Those with at least the share `labelled` of the largest show their size. */
function drawBars(
  { context, colours, view, scale }: Scene,
  sizes: readonly number[],
  left: number,
  right: number,
  labelled: number,
  colourOf: (row: number) => string,
): void {
  const largest = Math.max(1, ...sizes);
  const room = right - left - 5;
  sizes.forEach((size, row) => {
    const [top, bottom] = [Math.round(view.rowY(row)), Math.round(view.rowY(row + 1))];
    context.fillStyle = colourOf(row);
    context.fillRect(left + 1, top, Math.ceil((room * size) / largest), bottom - top - 1);
  });
  // Thin bars would strike out a label.
  const hasLabels = room > 36 && view.rowY(1) - view.rowY(0) >= 9;
  let freeFrom = 6;
  context.fillStyle = colours.text;
  context.textAlign = 'left';
  sizes.forEach((size, row) => {
    const y = view.rowY(row + 0.5);
    if (size >= largest * labelled && hasLabels && y >= freeFrom && y < view.height - 6) {
      context.fillText(formatCompact(size, scale.size), left + 5, y + 0.5);
      freeFrom = y + 12;
    }
  });
}

/** Buyers' volume above a line and sellers' volume below it. */
export function drawVolume(scene: Scene, { top, height }: Pane): void {
  const { context, colours, view, trail } = scene;
  const step = view.timeStep(BUBBLE_WIDTH);
  const bars = [...trail.trading(view.seconds.from, view.seconds.to, step)];
  const middle = Math.round(top + height / 2);
  const unit = (height / 2 - 3) / Math.max(1, ...bars.map(([, { buy, sell }]) => Math.max(buy.size, sell.size)));
  for (const [side, colour, way, label] of [
    ['buy', colours.up, -1, 'Bought'],
    ['sell', colours.down, 1, 'Sold'],
  ] as const) {
    context.fillStyle = translucent(colour, 0.7);
    for (const [start, trades] of bars) {
      const [left, right] = [Math.round(view.x(start)), Math.min(view.width, Math.round(view.x(start + step)))];
      context.fillRect(left, middle, right - left - 1, way * Math.ceil(trades[side].size * unit));
    }
    context.fillStyle = colours.quiet;
    context.textAlign = 'left';
    context.fillText(label, view.width + 6, middle + way * 7);
  }
  context.fillStyle = colours.border;
  context.fillRect(0, top, scene.width, 1);
}

/** The cumulative delta as an area, in the colour of the side that leads. */
export function drawDelta(scene: Scene, { top, height }: Pane, sums: readonly number[]): void {
  const { context, colours, view, scale, width } = scene;
  const [low, high] = [Math.min(0, ...sums), Math.max(0, ...sums)];
  const y = (sum: number): number => top + 5 + (height - 9) * (high === low ? 0.5 : (high - sum) / (high - low));
  const zero = Math.round(y(0)) + 0.5;
  const line: Corner[] = [[0, zero]];
  const every = Math.ceil((2 * sums.length) / view.width);
  for (let column = (sums.length - 1) % every; column < sums.length; column += every) {
    line.push([view.x(view.seconds.from + column + 1), y(sums[column] as number)]);
  }
  const base = [0, view.width].map((x): Corner => [x, zero]);
  drawArea(context, line, base, top + height, colours);
  context.fillStyle = colours.border;
  context.fillRect(0, top, width, 1);
  const last = sums.at(-1) ?? 0;
  context.textAlign = 'left';
  context.fillStyle = colours.quiet;
  context.fillText(width - view.width > 104 ? 'Cumulative delta' : 'Cum. delta', view.width + 6, top + height / 2 - 6);
  context.fillStyle = last === 0 ? colours.text : last > 0 ? colours.up : colours.down;
  context.fillText(deltaText(last, scale), view.width + 6, top + height / 2 + 8);
}

export function deltaText(sum: number, scale: Scale): string {
  return (sum === 0 ? '' : sum > 0 ? '+' : '\u2212') + formatCompact(Math.abs(sum), scale.size);
}

/** A line for each own order and for the position. It has an edge, so that it shows on every shade. */
export function drawOwnLines({ context, colours, view, axis }: Scene, lines: readonly OwnLine[]): void {
  for (const { price, tone, isDashed } of lines) {
    const y = Math.round(view.y(price));
    context.fillStyle = translucent(colours.panel, 0.7);
    context.fillRect(0, y - 1, view.width, 3);
    context.strokeStyle = colours[tone];
    context.setLineDash(isDashed ? [5, 4] : []);
    context.beginPath();
    context.moveTo(0, y + 0.5);
    context.lineTo(axis, y + 0.5);
    context.stroke();
  }
  context.setLineDash([]);
}

/** A triangle with its tip at each own fill. That of a purchase points up. */
export function drawFills({ context, colours, view }: Scene, fills: readonly OwnFill[]): void {
  context.strokeStyle = colours.panel;
  context.fillStyle = colours.text;
  for (const { second, price, side } of fills) {
    if (second >= view.seconds.from && second < view.seconds.to) {
      const [x, y, way] = [view.x(second + 0.5), view.y(price), side === 'buy' ? 1 : -1];
      context.beginPath();
      context.moveTo(x, y);
      context.lineTo(x - 6, y + way * 10);
      context.lineTo(x + 6, y + way * 10);
      context.closePath();
      context.fill();
      context.stroke();
    }
  }
}

/** Leaves out the prices that the tags at `tagged` would cover. */
export function drawAxes(
  { context, colours, view, priceText, profile, axis, width, height }: Scene,
  tagged: readonly number[],
): void {
  context.fillStyle = colours.border;
  context.fillRect(view.width, 0, 1, height - TIME_AXIS);
  context.fillRect(profile, 0, 1, view.height);
  context.fillRect(0, height - TIME_AXIS, width, 1);
  context.fillStyle = colours.quiet;
  context.textAlign = 'left';
  const step = view.priceStep(32);
  for (let price = Math.ceil(view.prices.low / step) * step; price < view.prices.high; price += step) {
    const y = view.y(price);
    if (y > 7 && y < view.height - 7 && tagged.every((other) => Math.abs(y - view.y(other)) > 14)) {
      context.fillText(priceText(price), axis + 6, y);
    }
  }
  for (const [title, left, right] of [
    ['Book', view.width, profile],
    ['Volume', profile, axis],
  ] as const) {
    if (right - left > 44) {
      context.fillText(title, left + 6, height - TIME_AXIS / 2 + 1);
    }
  }
  context.textAlign = 'center';
  const seconds = view.timeStep(90);
  for (
    let second = Math.ceil(view.secondAt(44) / seconds) * seconds;
    view.x(second) < view.width - 24;
    second += seconds
  ) {
    context.fillText(formatClock(second * 1_000), view.x(second), height - TIME_AXIS / 2 + 1);
  }
}

/** A line at a price, with a tag on the axis. */
export function drawPrice(
  { context, colours, view, priceText, axis, width }: Scene,
  price: number,
  colour: string,
): void {
  const y = Math.round(view.y(price));
  if (y >= 0 && y <= view.height) {
    context.fillStyle = translucent(colour, 0.4);
    context.fillRect(0, y, axis, 1);
    context.fillStyle = colour;
    context.fillRect(axis, y - 8, width - axis, 17);
    context.fillStyle = colours.panel;
    context.textAlign = 'left';
    context.fillText(priceText(price), axis + 6, y + 1);
  }
}
