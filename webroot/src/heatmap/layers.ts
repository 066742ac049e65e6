import { formatCompact, formatScaled } from '../format/number.ts';
import { formatClock } from '../format/time.ts';
import { translucent, type Palette } from '../kit/theme.ts';
import type { Scale } from '../market/instrument-market.ts';
import type { Heat } from './heat.ts';
import type { Inks } from './inks.ts';
import { AGGRESSORS, type Trail } from './trail.ts';
import { TIME_AXIS, type Viewport } from './viewport.ts';

/* The layers of the picture. The map starts at the origin. The newest book is to its right, and the volume below it. */

export interface Scene {
  readonly context: CanvasRenderingContext2D;
  readonly colours: Palette;
  readonly inks: Inks;
  readonly view: Viewport;
  readonly trail: Trail;
  readonly heat: Heat;
  readonly scale: Scale;
  /** Left edge of the price axis. */
  readonly axis: number;
  readonly width: number;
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

/** Rising candles are hollow and falling ones filled. They have no colour, which belongs to the bubbles. */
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
export function drawBubbles({ context, inks, view, trail }: Scene): void {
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
    context.drawImage(inks.bubbles[side], x - radius, y - radius, 2 * radius, 2 * radius);
  }
}

/** The book of the last column as bars. */
export function drawProfile({ context, colours, view, trail, heat, scale, axis }: Scene): void {
  const sizes = Array.from({ length: view.rows }, (_, row) => heat.size(view.columns - 1, row));
  const largest = Math.max(...sizes);
  const firstBid = view.rowOf(trail.book(view.seconds.to - 1)?.bid ?? -Infinity);
  const room = axis - view.width - 4;
  let freeFrom = 6;
  context.textAlign = 'left';
  sizes.forEach((size, row) => {
    const [top, bottom] = [Math.round(view.rowY(row)), Math.round(view.rowY(row + 1))];
    context.fillStyle = translucent(row >= firstBid ? colours.up : colours.down, 0.45);
    context.fillRect(view.width + 2, top, Math.ceil((room * size) / largest), bottom - top - 1);
  });
  context.fillStyle = colours.text;
  sizes.forEach((size, row) => {
    // A thin bar would strike out its label.
    const y = view.rowY(1) - view.rowY(0) < 10 ? view.rowY(row) - 6 : view.rowY(row + 0.5);
    if (size > largest / 2 && room > 40 && y >= freeFrom && y < view.height - 6) {
      context.fillText(formatCompact(size, scale.size), view.width + 6, y);
      freeFrom = y + 12;
    }
  });
}

/** Buyers' volume above a line and sellers' volume below it. */
export function drawVolume({ context, colours, view, trail, height }: Scene): void {
  const step = view.timeStep(BUBBLE_WIDTH);
  const bars = [...trail.trading(view.seconds.from, view.seconds.to, step)];
  const half = (height - TIME_AXIS - view.height) / 2;
  const middle = Math.round(view.height + half);
  const unit = (half - 3) / Math.max(1, ...bars.map(([, { buy, sell }]) => Math.max(buy.size, sell.size)));
  for (const [side, colour, way, label] of [
    ['buy', colours.up, -1, 'Bought'],
    ['sell', colours.down, 1, 'Sold'],
  ] as const) {
    context.fillStyle = translucent(colour, 0.75);
    for (const [start, trades] of bars) {
      const [left, right] = [Math.round(view.x(start)), Math.min(view.width, Math.round(view.x(start + step)))];
      context.fillRect(left, middle, right - left - 1, way * Math.ceil(trades[side].size * unit));
    }
    context.fillStyle = colours.quiet;
    context.textAlign = 'left';
    context.fillText(label, view.width + 6, middle + way * 7);
  }
}

/** Leaves out the price that the tag at `tagged` would cover. */
export function drawAxes({ context, colours, view, scale, axis, width, height }: Scene, tagged = Infinity): void {
  context.fillStyle = colours.border;
  context.fillRect(view.width, 0, 1, height - TIME_AXIS);
  context.fillRect(0, view.height, width, 1);
  context.fillRect(0, height - TIME_AXIS, width, 1);
  context.fillStyle = colours.quiet;
  context.textAlign = 'left';
  const step = view.priceStep(32);
  for (let price = Math.ceil(view.prices.low / step) * step; price < view.prices.high; price += step) {
    const y = view.y(price);
    if (y > 7 && y < view.height - 7 && Math.abs(y - view.y(tagged)) > 14) {
      context.fillText(formatScaled(price, scale.price), axis + 6, y);
    }
  }
  context.textAlign = 'center';
  const seconds = view.timeStep(90);
  for (let second = Math.ceil(view.secondAt(44) / seconds) * seconds; second < view.seconds.to; second += seconds) {
    context.fillText(formatClock(second * 1_000), view.x(second), height - TIME_AXIS / 2 + 1);
  }
}

/** A line at a price, with a tag on the axis. */
export function drawPrice({ context, colours, view, scale, axis, width }: Scene, price: number, colour: string): void {
  const y = Math.round(view.y(price));
  if (y >= 0 && y <= view.height) {
    context.fillStyle = translucent(colour, 0.4);
    context.fillRect(0, y, axis, 1);
    context.fillStyle = colour;
    context.fillRect(axis, y - 8, width - axis, 17);
    context.fillStyle = colours.panel;
    context.textAlign = 'left';
    context.fillText(formatScaled(price, scale.price), axis + 6, y + 1);
  }
}

/** The scale of the colours with three sizes. */
export function drawScale({ context, colours, inks, heat, scale }: Scene): void {
  const [left, top, length] = [14, 14, 140];
  context.fillStyle = translucent(colours.panel, 0.85);
  context.beginPath();
  context.roundRect(left - 6, top - 6, length + 12, 30, 4);
  context.fill();
  context.drawImage(inks.scale, left, top, length, 5);
  context.fillStyle = colours.quiet;
  context.textAlign = 'center';
  for (const share of [0.15, 0.5, 0.85]) {
    const size = Math.round(Number(heat.sizeAt(share).toPrecision(2)));
    context.fillText(formatCompact(size, scale.size), left + share * length, top + 15);
  }
}
