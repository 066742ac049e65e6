import { formatCompact, formatScaled } from '../format/number.ts';
import { formatClock } from '../format/time.ts';
import { translucent, type Palette } from '../kit/theme.ts';
import type { InstrumentMarket } from '../market/instrument-market.ts';
import { Backdrop } from './backdrop.ts';
import { Heat } from './heat.ts';
import { Inks } from './inks.ts';
import * as layers from './layers.ts';
import type { Trail } from './trail.ts';
import { rangeOf, steady, TIME_AXIS, Viewport, type PriceRange } from './viewport.ts';

export interface Look {
  /** Seconds across the map. A younger market is stretched. */
  readonly span: number;
  readonly candles: boolean;
  readonly trades: boolean;
  /** From -4 to 4. Two steps double it. */
  readonly brightness: number;
}

export const SHORTEST_SPAN = 30;

/** Lays out and draws the heat map of one trail. */
export class Picture {
  readonly backdrop = new Backdrop();
  /** The geometry of the last drawing. */
  view: Viewport | undefined;
  cursor: { readonly x: number; readonly y: number } | undefined;
  /** The second at the right edge while the user looks at the past. */
  end: number | undefined;

  private readonly heat = new Heat();
  private inks: Inks | undefined;
  private range: PriceRange | undefined;

  constructor(
    private readonly trail: Trail,
    public market: InstrumentMarket,
  ) {}

  /** Moves the right edge to a second. At the present, the map follows the market again. */
  scrollTo(second: number): void {
    const end = Math.max(Math.round(second), this.trail.first + (this.view?.columns ?? 0));
    this.end = end > this.trail.now ? undefined : end;
  }

  /** Describes the cell under the cursor. */
  readout(): string {
    const { view, cursor } = this;
    if (view === undefined || cursor === undefined) {
      return '';
    }
    const { scale } = this.market;
    const [second, price] = [view.secondAt(cursor.x), view.priceAt(cursor.y)];
    const trades = this.trail.trading(second, second + 1, 1).get(second);
    const size = (units = 0): string => formatCompact(units, scale.size);
    const resting = size(this.heat.size(second - view.seconds.from, view.rowOf(price)));
    const traded = `bought ${size(trades?.buy.size)} · sold ${size(trades?.sell.size)}`;
    return `${formatClock(second * 1_000)} · ${resting} at ${formatScaled(price, scale.price)} · ${traded}`;
  }

  draw(context: CanvasRenderingContext2D, width: number, height: number, colours: Palette, look: Look): void {
    const { trail, heat } = this;
    const { scale, tick } = this.market;
    const to = this.end !== undefined && this.end > trail.first ? this.end : trail.now + 1;
    const from = to - Math.max(SHORTEST_SPAN, Math.min(look.span, to - trail.first));
    const wanted = rangeOf(trail, from, to, tick) ?? this.range;
    if (wanted === undefined) {
      return;
    }
    this.range = steady(this.range, wanted);
    const axis = width - 12 - 7 * formatScaled(Math.round(this.range.high), scale.price).length;
    const mapWidth = Math.max(1, axis - Math.round(Math.min(84, width / 11)));
    const mapHeight = Math.max(1, height - TIME_AXIS - Math.round(Math.max(30, Math.min(64, height / 10))));
    const view = new Viewport({ from, to }, this.range, tick, mapWidth, mapHeight);
    this.view = view;
    this.inks = this.inks?.colours === colours ? this.inks : new Inks(colours);
    heat.fill(trail, view, 2 ** (look.brightness / 2));
    context.textBaseline = 'middle';
    const scene = { context, colours, inks: this.inks, view, trail, heat, scale, axis, width, height };
    this.drawMap(scene, look);
    this.drawFrame(scene);
  }

  private drawMap(scene: layers.Scene, look: Look): void {
    const { context, view, inks } = scene;
    this.backdrop.paint(this.heat, inks.shades, view);
    context.save();
    context.rect(0, 0, scene.axis, view.height);
    context.clip();
    context.imageSmoothingQuality = 'medium';
    layers.drawProfile(scene);
    layers.drawQuotes(scene);
    if (look.candles) {
      layers.drawCandles(scene);
    }
    if (look.trades) {
      layers.drawBubbles(scene);
    }
    context.restore();
  }

  private drawFrame(scene: layers.Scene): void {
    const { context, colours, view, height } = scene;
    const { last } = this.market;
    layers.drawVolume(scene);
    layers.drawAxes(scene, last);
    if (last !== undefined) {
      layers.drawPrice(scene, last, colours.accent);
    }
    if (this.cursor !== undefined) {
      layers.drawPrice(scene, view.priceAt(this.cursor.y), colours.text);
      context.fillStyle = translucent(colours.text, 0.4);
      context.fillRect(Math.round(Math.min(this.cursor.x, view.width)), 0, 1, height - TIME_AXIS);
    }
    layers.drawScale(scene);
  }
}
