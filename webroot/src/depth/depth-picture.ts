import { formatCompact } from '../format/number.ts';
import { translucent, type Palette } from '../kit/theme.ts';
import type { InstrumentMarket, Level } from '../market/instrument-market.ts';
import { roundStep } from '../market/levels.ts';
import { priceText } from '../market/price-text.ts';
import type { DepthCurve } from './depth-curve.ts';

/* Sizes in pixels. */
export const SIZE_AXIS = 48;
const PRICE_AXIS = 20;
const PRICE_GAP = 170;
const SIZE_GAP = 110;
const HEADROOM = 1.1;

/** Draws one frame of the depth chart. */
export class DepthPicture {
  private readonly right: number;
  private readonly bottom: number;

  constructor(
    private readonly context: CanvasRenderingContext2D,
    { width, height }: { readonly width: number; readonly height: number },
    private readonly colours: Palette,
    private readonly curve: DepthCurve,
  ) {
    this.right = Math.max(1, width - SIZE_AXIS);
    this.bottom = Math.max(1, height - PRICE_AXIS);
  }

  draw(market: InstrumentMarket, marked: Level | undefined): void {
    const { context, colours, curve } = this;
    this.drawAxes(market);
    this.drawSide(curve.bids, colours.up, 0);
    this.drawSide(curve.asks, colours.down, this.right);
    if (marked !== undefined) {
      context.fillStyle = colours.text;
      context.fillRect(this.x(marked[0]), 0, 1, this.bottom);
      context.beginPath();
      context.arc(this.x(marked[0]), this.y(marked[1]), 3.5, 0, 2 * Math.PI);
      context.fill();
    }
  }

  private drawAxes(market: InstrumentMarket): void {
    const { context, colours, right, bottom } = this;
    const { low, high, maxSize } = this.curve;
    context.textBaseline = 'middle';
    for (const size of multiples(1, maxSize, roundStep((maxSize * SIZE_GAP) / bottom))) {
      context.fillStyle = colours.grid;
      context.fillRect(0, this.y(size), right, 1);
      context.fillStyle = colours.quiet;
      context.fillText(formatCompact(size, market.scale.size), right + 6, this.y(size));
    }
    context.textAlign = 'center';
    const prices = multiples(low, high, roundStep(((high - low) * PRICE_GAP) / right));
    const textOf = priceText(market, prices);
    for (const price of prices) {
      const text = textOf(price);
      context.fillStyle = colours.grid;
      context.fillRect(this.x(price), 0, 1, bottom);
      context.fillStyle = colours.quiet;
      if (this.x(price) > context.measureText(text).width / 2) {
        context.fillText(text, this.x(price), bottom + PRICE_AXIS / 2);
      }
    }
  }

  private drawSide(levels: readonly Level[], colour: string, edge: number): void {
    const { context } = this;
    let y = this.bottom;
    context.beginPath();
    for (const [price, total] of levels) {
      context.lineTo(this.x(price), y);
      y = this.y(total);
      context.lineTo(this.x(price), y);
    }
    context.lineTo(edge, y);
    context.strokeStyle = colour;
    context.lineWidth = 1.5;
    context.stroke();
    context.lineTo(edge, this.bottom);
    context.fillStyle = translucent(colour, 0.16);
    context.fill();
  }

  private x(price: number): number {
    return Math.round(((price - this.curve.low) / (this.curve.high - this.curve.low)) * this.right);
  }

  private y(size: number): number {
    return Math.round(this.bottom * (1 - size / (this.curve.maxSize * HEADROOM)));
  }
}

function multiples(from: number, to: number, step: number): readonly number[] {
  const first = Math.ceil(from / step);
  return Array.from({ length: Math.floor(to / step) - first + 1 }, (_, index) => (first + index) * step);
}
