import { formatCompact } from '../format/number.ts';
import { formatClock } from '../format/time.ts';
import { translucent, type Palette } from '../kit/theme.ts';
import type { InstrumentMarket } from '../market/instrument-market.ts';
import { priceText } from '../market/price-text.ts';
import { Backdrop } from './backdrop.ts';
import { Heat } from './heat.ts';
import { Sprites } from './sprites.ts';
import * as layers from './layers.ts';
import type { OwnFill, OwnLine } from './own-lines.ts';
import type { Trail } from './trail.ts';
import { rangeOf, steady, TIME_AXIS, Viewport, type PriceRange } from './viewport.ts';

export interface HeatmapSettings {
  /** Seconds across the map. A younger market is stretched. */
  readonly span: number;
  readonly candles: boolean;
  readonly trades: boolean;
  readonly delta: boolean;
  readonly profile: boolean;
  /** From -4 to 4. Two steps double it. */
  readonly brightness: number;
}

/** What the picture shows beside its trail. */
export interface Extras {
  /** The volume of the day by price. */
  readonly volumes: ReadonlyMap<number, number>;
  readonly lines: readonly OwnLine[];
  readonly fills: readonly OwnFill[];
}

export const SHORTEST_SPAN = 30;
export const LONGEST_SPAN = 1_800;

/** Lays out and draws the heat map of one trail. */
export class Picture {
  readonly backdrop = new Backdrop();
  /** The geometry of the last drawing. */
  view: Viewport | undefined;
  cursor: { readonly x: number; readonly y: number } | undefined;
  /** The second at the right edge while the user looks at the past. */
  end: number | undefined;

  private readonly heat = new Heat();
  private sprites: Sprites | undefined;
  private range: PriceRange | undefined;
  private delta: readonly number[] = [];
  private volumes: Extras['volumes'] = new Map();

  constructor(
    private readonly trail: Trail,
    public market: InstrumentMarket,
  ) {}

  /** Moves the right edge to a second. At the present, the map follows the market again. */
  scrollTo(second: number): void {
    const end = Math.max(Math.round(second), this.trail.first + (this.view?.columns ?? 0));
    this.end = end > this.trail.now ? undefined : end;
  }

  /** Moves the map by a part of its width. A negative one goes into the past. */
  scrollBy(widths: number): void {
    if (this.view !== undefined) {
      const seconds = widths * this.view.columns;
      this.scrollTo((this.end ?? this.trail.now + 1) + Math.sign(seconds) * Math.max(1, Math.abs(seconds)));
    }
  }

  /** Whether the map shows the oldest data that there is, after the user has scrolled. */
  get isAtStart(): boolean {
    return this.end !== undefined && (this.view?.seconds.from ?? Infinity) <= this.trail.first;
  }

  /** The sizes at a low and at a high place of the scale of colours, to two digits. */
  legend(): readonly string[] {
    return [0.15, 0.85].map((share) =>
      formatCompact(Math.round(Number(this.heat.sizeAt(share).toPrecision(2))), this.market.scale.size),
    );
  }

  /** Describes the cell under the cursor. */
  readout(): string {
    const { view, cursor, market } = this;
    if (view === undefined || cursor === undefined) {
      return '';
    }
    const [second, price] = [view.secondAt(cursor.x), view.priceAt(cursor.y)];
    const column = second - view.seconds.from;
    const trades = this.trail.trading(second, second + 1, 1).get(second);
    const size = (units = 0): string => formatCompact(units, market.scale.size);
    const volume = [...this.volumes].reduce(
      (sum, [at, units]) => sum + (view.rowOf(at) === view.rowOf(price) ? units : 0),
      0,
    );
    return [
      formatClock(second * 1_000),
      `${size(this.heat.size(column, view.rowOf(price)))} at ${priceText(market, [price])(price)}`,
      `bought ${size(trades?.buy.size)}`,
      `sold ${size(trades?.sell.size)}`,
      this.delta.length > 0 && `delta ${layers.deltaText(this.delta[column] ?? 0, market.scale)}`,
      this.volumes.size > 0 && `volume at price ${size(volume)}`,
    ]
      .filter(Boolean)
      .join(' · ');
  }

  draw(
    context: CanvasRenderingContext2D,
    width: number,
    height: number,
    colours: Palette,
    look: HeatmapSettings,
    extras: Extras,
  ): void {
    const { trail, heat, market } = this;
    const { first } = trail;
    const to = this.end !== undefined && this.end > first ? this.end : trail.now + 1;
    const from = to - Math.max(SHORTEST_SPAN, Math.min(look.span, to - first));
    const wanted = rangeOf(trail, from, to, market.tick) ?? this.range;
    if (wanted === undefined) {
      return;
    }
    this.range = steady(this.range, wanted);
    this.delta = look.delta ? trail.cumulativeDelta(from, to) : [];
    this.volumes = look.profile ? extras.volumes : new Map();
    const text = priceText(market, [market.last ?? 0, market.tick]);
    const axis = width - 12 - 7 * text(Math.round(this.range.high)).length;
    const column = Math.round(Math.min(72, width / 12));
    const profile = look.profile && market.isListed ? axis - column : axis;
    const pane = Math.round(Math.max(32, Math.min(96, height / 11)));
    const mapHeight = Math.max(1, height - TIME_AXIS - (look.delta ? 2 : 1) * pane);
    const view = new Viewport({ from, to }, this.range, market.tick, Math.max(1, profile - column), mapHeight);
    this.view = view;
    this.sprites = this.sprites?.colours === colours ? this.sprites : new Sprites(colours);
    heat.fill(trail, view, 2 ** (look.brightness / 2));
    context.textBaseline = 'middle';
    const { scale } = market;
    const scene = {
      context,
      colours,
      sprites: this.sprites,
      view,
      trail,
      heat,
      scale,
      priceText: text,
      profile,
      axis,
      width,
      height,
    };
    this.drawMap(scene, look, extras);
    layers.drawVolume(scene, { top: mapHeight, height: pane });
    if (look.delta) {
      layers.drawDelta(scene, { top: mapHeight + pane, height: pane }, this.delta);
    }
    this.drawFrame(scene);
  }

  private drawMap(scene: layers.Scene, look: HeatmapSettings, { lines, fills }: Extras): void {
    const { context, view, sprites } = scene;
    this.backdrop.paint(this.heat, sprites.shades, view);
    context.save();
    context.rect(0, 0, scene.axis, view.height);
    context.clip();
    context.imageSmoothingQuality = 'medium';
    layers.drawBook(scene);
    if (this.volumes.size > 0) {
      layers.drawProfile(scene, this.volumes);
    }
    layers.drawOwnLines(scene, lines);
    layers.drawQuotes(scene);
    if (look.candles) {
      layers.drawCandles(scene);
    }
    if (look.trades) {
      layers.drawBubbles(scene);
    }
    layers.drawFills(scene, fills);
    context.restore();
  }

  private drawFrame(scene: layers.Scene): void {
    const { context, colours, view, height } = scene;
    const { last } = this.market;
    layers.drawAxes(
      scene,
      [last, this.cursor && view.priceAt(this.cursor.y)].filter((price) => price !== undefined),
    );
    if (last !== undefined) {
      layers.drawPrice(scene, last, colours.accent);
    }
    if (this.cursor !== undefined) {
      layers.drawPrice(scene, view.priceAt(this.cursor.y), colours.text);
      context.fillStyle = translucent(colours.text, 0.4);
      context.fillRect(Math.round(Math.min(this.cursor.x, view.width)), 0, 1, height - TIME_AXIS);
    }
  }
}
