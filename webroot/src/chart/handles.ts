import { html, nothing, render } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { profit } from '../account/profit.ts';
import { formatAmount, formatDecimal } from '../format/number.ts';
import { ARROWS, iconButton } from '../kit/controls.ts';
import { make } from '../kit/dom.ts';
import { openMenu } from '../kit/menu.ts';
import { closeOn } from '../kit/schedule.ts';
import { palette } from '../kit/theme.ts';
import { toast } from '../kit/toast.ts';
import type { CandleChart, Point } from './candles.ts';
import { KINDS, type Anchor, type Figure } from './figure.ts';
import { stack } from './layout.ts';

/** Heights as in the style sheet. */
const [TAG_HEIGHT, LAST_HEIGHT, LABEL] = [30, 18, 14];
/** The width in which a line bends towards its tag. */
const BEND = 12;
/** Pixels that the pointer must move, so that a click changes no order. */
const SLACK = 3;

interface Handle {
  readonly key: string;
  readonly figure: Figure;
  readonly index: number;
  readonly anchor: Anchor;
}

/** A line that the user is drawing. */
interface Sketch {
  readonly points: 1 | 2;
  readonly fixed: Anchor[];
  loose?: Anchor;
  done(anchors: readonly Anchor[]): void;
}

/**
 * Lets the user draw, move and remove lines, with the pointer or the keyboard. Each anchor is a slider. The tags of
 * horizontal lines lie in a lane on the price axis, where no candle can be.
 */
export class Handles {
  /** It covers the candles. */
  readonly element = make('div', 'chart-handles');
  readonly lane = make('div', 'chart-lane');

  private readonly redraw: () => void;
  private figures: readonly Figure[] = [];
  /** Places of anchors that are being moved, by the key of their handle. */
  private readonly moved = new Map<string, Anchor>();
  /** Handles that wait for the result of a move. */
  private readonly sent = new Set<string>();
  private dragStart: Point | undefined;
  private sketch: Sketch | undefined;
  /** The handle that the user has used last. It has a tag also if the lane is full. */
  private chosen = '';
  /**
   * The position of the last price. It is frozen while the pointer is on a tag, so that it does not push another tag
   * under it.
   */
  private lastY = 0;
  private isPointedAt = false;
  private laneWidth = 0;

  constructor(
    private readonly chart: CandleChart,
    private readonly last: () => string,
    until: AbortSignal,
  ) {
    this.redraw = chart.overlay((context) => this.paint(context));
    this.lane.addEventListener('pointerenter', () => (this.isPointedAt = true));
    this.lane.addEventListener('pointerleave', () => {
      this.isPointedAt = false;
      this.redraw();
    });
    // The lane does not shrink until it is empty, or the candles would shift whenever a profit gains or loses a digit.
    const observer = new ResizeObserver(([entry]) => {
      const width = entry?.contentRect.width ?? 0;
      this.laneWidth = width === 0 ? 0 : Math.max(this.laneWidth, Math.ceil(width / 2) * 2 + 4);
      chart.setLane(this.laneWidth);
    });
    observer.observe(this.lane);
    closeOn(until, () => observer.disconnect());
  }

  show(figures: readonly Figure[]): void {
    this.figures = figures;
    // A line can end while it is being moved.
    const all = figures.flatMap((figure) => [figure, ...(figure.offers ?? [])]).flatMap((each) => this.handlesOf(each));
    [...this.moved.keys()]
      .filter((moved) => !all.some(({ key }) => key === moved))
      .forEach((key) => this.moved.delete(key));
    this.redraw();
  }

  /** Lets the user place a horizontal line with one click, or a trend line with two. */
  startSketch(points: Sketch['points'], done: Sketch['done']): void {
    this.sketch = { points, fixed: [], done };
    this.renderEnds();
    this.element.querySelector<HTMLElement>('.chart-sketch')?.focus();
  }

  private handlesOf(figure: Figure): Handle[] {
    return figure.anchors.map((anchor, index) => {
      const key = `${figure.key}/${index}`;
      return { key, figure, index, anchor: this.moved.get(key) ?? anchor };
    });
  }

  /** The handles of all lines, and of the offered ones that are being dragged out. */
  private handles(): Handle[] {
    return this.figures.flatMap((figure) => [
      ...this.handlesOf(figure),
      ...(figure.offers ?? []).flatMap((offer) => this.handlesOf(offer)).filter(({ key }) => this.moved.has(key)),
    ]);
  }

  private paint(context: CanvasRenderingContext2D): void {
    const levels = this.handles().filter(({ anchor }) => anchor.time === undefined);
    const tops = this.renderLane(levels);
    this.renderEnds();

    const { width } = this.chart.size;
    const stroke = (
      points: readonly Point[],
      { tone, isDashed }: Pick<Figure, 'tone' | 'isDashed'>,
      size = 1,
    ): void => {
      context.beginPath();
      points.forEach(({ x, y }) => context.lineTo(x, y));
      context.setLineDash(isDashed ? [5, 4] : []);
      context.lineWidth = size;
      context.strokeStyle = palette.value[tone];
      context.stroke();
    };
    const level = (anchor: Anchor, style: Pick<Figure, 'tone' | 'isDashed'>, top?: number): void => {
      const y = Math.round(this.chart.pointOf(anchor).y) + 0.5;
      const end = top === undefined ? y : top + TAG_HEIGHT / 2 + 0.5;
      if (this.isOnScreen(y)) {
        stroke(
          [
            { x: 0, y },
            { x: width - BEND, y },
            { x: width, y: end },
          ],
          style,
        );
      }
    };
    const trend = (anchors: readonly Anchor[], style: Pick<Figure, 'tone' | 'isDashed'>): void =>
      stroke(
        anchors.map((anchor) => this.chart.pointOf(anchor)),
        style,
        1.5,
      );
    levels.forEach(({ key, anchor, figure }) => level(anchor, figure, tops.get(key)));
    for (const figure of this.figures.filter(({ anchors }) => anchors.length > 1)) {
      trend(
        this.handlesOf(figure).map(({ anchor }) => anchor),
        figure,
      );
    }
    const { fixed = [], loose, points } = this.sketch ?? {};
    if (loose !== undefined) {
      const style = { tone: 'accent', isDashed: true } as const;
      points === 1 ? level(loose, style) : trend([...fixed, loose], style);
    }
  }

  private isOnScreen(y: number): boolean {
    return y >= 0 && y <= this.chart.size.height;
  }

  /** Returns the top of each tag. Tags that do not fit are in a menu at the end of the lane. */
  private renderLane(levels: readonly Handle[]): ReadonlyMap<string, number> {
    if (levels.length === 0) {
      this.isPointedAt = false;
      render(nothing, this.lane);
      return new Map();
    }
    const { width, height } = this.chart.size;
    const last = this.last();
    if (!this.isPointedAt) {
      this.lastY = this.chart.pointOf({ price: last }).y;
    }
    const room = Math.max(0, Math.floor((height - LAST_HEIGHT) / TAG_HEIGHT));
    const isFull = levels.length > room;
    const kept = new Set(isFull ? this.byImportance(levels).slice(0, Math.max(0, room - 1)) : levels);
    const tags = levels.filter((handle) => kept.has(handle));
    const ys = tags.map(({ anchor }) => this.chart.pointOf(anchor).y);
    const end = height - (isFull ? TAG_HEIGHT : 0);
    const [lastTop = 0, ...tops] = stack(
      [
        { y: this.lastY, height: LAST_HEIGHT, weight: 0.01 },
        ...tags.map(({ key }, at) => ({
          y: ys[at] as number,
          height: TAG_HEIGHT,
          weight: this.moved.has(key) ? 100 : 1,
        })),
      ],
      end,
    );
    // A label of the axis that a tag covers in part is hidden as a whole.
    const spans = [[lastTop, LAST_HEIGHT], [end, height - end], ...tops.map((top) => [top, TAG_HEIGHT])] as [
      number,
      number,
    ][];
    const covers = this.chart.labels
      .filter(
        (y) => this.isOnScreen(y) && spans.some(([top, size]) => y + LABEL / 2 > top && y - LABEL / 2 < top + size),
      )
      .map((y) => html`<i .style=${`translate:0 ${Math.round(y - LABEL / 2)}px`}></i>`);
    this.lane.style.left = `${width}px`;
    render(
      [
        covers,
        repeat(
          tags,
          ({ key }) => key,
          (handle, at) => this.tag(handle, ys[at] as number, tops[at] as number),
        ),
        html`<div class="chart-last" .style=${`translate:0 ${lastTop}px`}>${formatDecimal(last)}</div>`,
        isFull
          ? this.more(
              levels.filter((handle) => !kept.has(handle)),
              end,
            )
          : nothing,
      ],
      this.lane,
    );
    return new Map(tags.map(({ key }, at) => [key, tops[at] as number]));
  }

  private byImportance(levels: readonly Handle[]): Handle[] {
    const ranked = levels.map((handle) => {
      const { key, figure, anchor } = handle;
      const { y } = this.chart.pointOf(anchor);
      const kind = KINDS.indexOf(figure.kind);
      const isFar = kind >= KINDS.indexOf('order') && !this.isOnScreen(y);
      // The position always ranks first, because the user may be dragging one of its grips.
      const rank = key === this.chosen || this.moved.has(key) ? Math.min(kind, 0.5) : kind + (isFar ? KINDS.length : 0);
      return { handle, rank, distance: Math.abs(y - this.lastY) };
    });
    return ranked
      .sort((one, other) => one.rank - other.rank || one.distance - other.distance)
      .map(({ handle }) => handle);
  }

  private more(hidden: readonly Handle[], top: number): unknown {
    const choose = ({ key }: Handle): void => {
      this.chosen = key;
      this.renderLane(this.handles().filter(({ anchor }) => anchor.time === undefined));
      this.lane.querySelector<HTMLElement>(`[data-key="${CSS.escape(key)}"]`)?.focus();
      this.redraw();
    };
    const open = (event: Event): void =>
      openMenu(event, {
        'Show label': hidden
          .toSorted((one, other) => Number(other.anchor.price) - Number(one.anchor.price))
          .map((handle) => ({ label: textOf(handle), run: () => choose(handle) })),
      });
    return html`<button
      type="button"
      class="chart-more"
      aria-haspopup="menu"
      .style=${`translate:0 ${top}px`}
      @click=${open}
    >
      ${hidden.length} more
    </button>`;
  }

  private tag(handle: Handle, y: number, top: number): unknown {
    const { figure, anchor, key } = handle;
    const result = figure.result?.(anchor.price);
    const arrow = this.isOnScreen(y) ? '' : y < 0 ? ' ↑' : ' ↓';
    const content = html`<b>${figure.label}${arrow}</b>
      <span>${formatDecimal(anchor.price)} ${result && profit(result)}</span>`;
    const grips = figure.offers?.map(
      (offer) =>
        html`<span class="chart-grip ${offer.tone}"
          >${this.slider(this.handlesOf(offer)[0] as Handle, offer.letters, `Add ${offer.label.toLowerCase()}`)}</span
        >`,
    );
    return html`<div
      class="chart-tag"
      data-kind=${figure.kind}
      ?data-moved=${this.moved.has(key)}
      .style=${`color:var(--${figure.tone});translate:0 ${top}px`}
    >
      ${figure.move && !('letters' in figure) ? this.slider(handle, content) : html`<span>${content}</span>`} ${grips}
      ${this.remover(handle)}
    </div>`;
  }

  private renderEnds(): void {
    const { width, height } = this.chart.size;
    const ends = this.handles().filter(({ anchor }) => anchor.time !== undefined);
    const end = (handle: Handle): unknown => {
      const { x, y } = this.chart.pointOf(handle.anchor);
      return html`<div
        class="chart-end"
        ?data-moved=${this.moved.has(handle.key)}
        .style=${`color:var(--${handle.figure.tone});translate:${Math.round(x)}px ${Math.round(y)}px`}
      >
        ${this.slider(handle, nothing)} ${this.remover(handle)}
      </div>`;
    };
    Object.assign(this.element.style, { width: `${width}px`, height: `${height}px` });
    render([repeat(ends, ({ key }) => key, end), this.sketch && this.sketchPad(this.sketch)], this.element);
  }

  private slider(handle: Handle, content: unknown, label = handle.figure.label): unknown {
    const { price } = handle.anchor;
    const result = handle.figure.result?.(price);
    return html`<span
      role="slider"
      tabindex="0"
      data-key=${handle.key}
      aria-orientation="vertical"
      aria-label=${label}
      aria-valuenow=${price}
      aria-valuetext=${formatDecimal(price) + (result ? `, P&L ${formatAmount(result)}` : '')}
      title="${label}: drag, or use the arrow keys and Enter"
      @pointerdown=${(event: PointerEvent) => this.grab(event)}
      @pointermove=${(event: PointerEvent) => this.drag(handle, event)}
      @pointerup=${() => this.dragStart && this.commit(handle)}
      @pointercancel=${() => this.revert(handle)}
      @focus=${() => (this.chosen = handle.key)}
      @blur=${() => this.preview(handle, undefined)}
      @keydown=${(event: KeyboardEvent) => this.pressed(handle, event)}
      >${content}</span
    >`;
  }

  private remover(handle: Handle): unknown {
    const { label, removal } = handle.figure;
    return removal ? iconButton('close', `${removal.verb} ${label.toLowerCase()}`, () => this.remove(handle)) : nothing;
  }

  private grab(event: PointerEvent): void {
    if (event.button === 0) {
      (event.target as Element).setPointerCapture(event.pointerId);
      this.dragStart = this.pointOf(event);
    }
  }

  private drag(handle: Handle, event: PointerEvent): void {
    const { dragStart } = this;
    if (dragStart === undefined || event.buttons === 0) {
      return;
    }
    const point = this.pointOf(event);
    if (this.moved.has(handle.key) || Math.hypot(point.x - dragStart.x, point.y - dragStart.y) > SLACK) {
      this.preview(handle, this.chart.anchorAt(point, handle.anchor.time !== undefined));
    }
  }

  private pressed(handle: Handle, event: KeyboardEvent): void {
    const arrow = event.altKey ? undefined : ARROWS[event.key];
    const steps = event.shiftKey ? 10 : 1;
    // Do not use the handle's own anchor: it is from the last frame, so it may not reflect an `Escape` yet.
    const from = this.moved.get(handle.key) ?? (handle.figure.anchors[handle.index] as Anchor);
    const action = arrow
      ? () => this.preview(handle, this.chart.shift(from, arrow[0] * steps, arrow[1] * steps))
      : { Enter: () => this.commit(handle), Escape: () => this.revert(handle), Delete: () => this.remove(handle) }[
          event.key
        ];
    if (action !== undefined) {
      event.preventDefault();
      event.stopPropagation();
      void action();
    }
  }

  private preview({ key }: Handle, anchor: Anchor | undefined): void {
    if (this.sent.has(key)) {
      return;
    }
    if (anchor === undefined) {
      this.moved.delete(key);
    } else {
      this.moved.set(key, anchor);
    }
    this.redraw();
  }

  private revert(handle: Handle): void {
    this.dragStart = undefined;
    this.preview(handle, undefined);
  }

  private async commit(handle: Handle): Promise<void> {
    const { key, figure, index } = handle;
    const [from, to] = [figure.anchors[index], this.moved.get(key)];
    this.dragStart = undefined;
    const isOffer = 'letters' in figure;
    if (isOffer && to === undefined) {
      toast(`Drag ${figure.letters} to a price, or use the arrow keys and Enter.`);
    }
    if (to !== undefined && !this.sent.has(key) && (isOffer || to.price !== from?.price || to.time !== from.time)) {
      this.sent.add(key);
      if (isOffer) {
        // The grip vanishes when its line exists.
        this.chart.element.focus();
      }
      await figure.move?.(to, index);
      this.sent.delete(key);
    }
    this.preview(handle, undefined);
  }

  private remove({ figure }: Handle): void {
    this.chart.element.focus();
    figure.removal?.run();
  }

  private sketchPad(sketch: Sketch): unknown {
    const at = (point: Point): Anchor => this.chart.anchorAt(point, sketch.points === 2);
    const hover = (event: PointerEvent): void => {
      sketch.loose = at(this.pointOf(event));
      this.redraw();
    };
    const end = (): void => {
      this.sketch = undefined;
      this.redraw();
    };
    const place = (event: MouseEvent): void => {
      const { width, height } = this.chart.size;
      const byKeyboard = { x: (width * (sketch.fixed.length + 1)) / 3, y: height / 2 };
      if (sketch.fixed.push(at(event.detail === 0 ? byKeyboard : this.pointOf(event))) === sketch.points) {
        sketch.done(sketch.fixed);
        end();
        this.chart.element.focus();
      }
      this.redraw();
    };
    const next = sketch.points === 1 ? 'line' : sketch.fixed.length === 0 ? 'start' : 'end';
    // Safari takes the focus from a button that is pressed.
    return html`<button
      type="button"
      class="chart-sketch"
      @click=${place}
      @pointermove=${hover}
      @blur=${end}
      @mousedown=${(event: Event) => event.preventDefault()}
      @keydown=${({ key }: KeyboardEvent) => key === 'Escape' && this.chart.element.focus()}
    >
      <span class="pill">Click or press Enter to place the ${next}</span>
    </button>`;
  }

  private pointOf({ clientX, clientY }: MouseEvent): Point {
    const { left, top, height } = this.element.getBoundingClientRect();
    return { x: clientX - left, y: Math.max(0, Math.min(height, clientY - top)) };
  }
}

function textOf({ figure, anchor }: Handle): string {
  return `${figure.label} at ${formatDecimal(anchor.price)}`;
}
