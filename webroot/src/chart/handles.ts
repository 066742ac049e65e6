import { html, nothing, render } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { formatDecimal } from '../format/number.ts';
import { ARROWS, iconButton } from '../kit/controls.ts';
import { make } from '../kit/dom.ts';
import type { CandleChart, Point } from './candles.ts';
import { spread, type Anchor, type Figure } from './figure.ts';
import { Overlay } from './overlay.ts';

const TAG_HEIGHT = 24;
const LEGEND_HEIGHT = 22;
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

/** Lets the user draw, move and remove lines, with the pointer or the keyboard. Each anchor is a slider. */
export class Handles {
  readonly element = make('div', 'chart-handles');

  private readonly overlay: Overlay;
  private figures: readonly Figure[] = [];
  /** Places of anchors that are being moved, by the key of their handle. */
  private readonly moved = new Map<string, Anchor>();
  /** Handles that wait for the result of a move. */
  private readonly sent = new Set<string>();
  private dragStart: Point | undefined;
  private sketch: Sketch | undefined;

  constructor(private readonly chart: CandleChart) {
    this.overlay = new Overlay(
      chart,
      () => this.lines(),
      () => this.render(),
    );
    chart.attach(this.overlay);
  }

  show(figures: readonly Figure[]): void {
    this.figures = figures;
    this.overlay.redraw();
  }

  /** Lets the user place a horizontal line with one click, or a trend line with two. */
  startSketch(points: Sketch['points'], done: Sketch['done']): void {
    this.sketch = { points, fixed: [], done };
    this.render();
    this.element.querySelector<HTMLElement>('.chart-sketch')?.focus();
  }

  private handlesOf(figure: Figure): Handle[] {
    return figure.anchors.map((anchor, index) => {
      const key = `${figure.key}/${index}`;
      return { key, figure, index, anchor: this.moved.get(key) ?? anchor };
    });
  }

  private lines(): readonly Figure[] {
    const lines = this.figures.map((figure) => ({
      ...figure,
      anchors: this.handlesOf(figure).map(({ anchor }) => anchor),
    }));
    const { fixed = [], loose } = this.sketch ?? {};
    return loose
      ? [...lines, { key: '', label: '', tone: 'accent', isDashed: true, anchors: [...fixed, loose] }]
      : lines;
  }

  private render(): void {
    const { width, height } = this.chart.size;
    const handles = this.figures.flatMap((figure) => this.handlesOf(figure));
    const tags = handles.filter(({ anchor }) => anchor.time === undefined);
    const rows = spread(
      tags.map(({ anchor }) => this.chart.pointOf(anchor).y),
      TAG_HEIGHT,
      LEGEND_HEIGHT + TAG_HEIGHT / 2,
      height - TAG_HEIGHT / 2,
    );
    const template = (handle: Handle): unknown => {
      const { x, y } = this.chart.pointOf(handle.anchor);
      const row = rows[tags.indexOf(handle)];
      const text = `${y < 0 ? '↑ ' : y > height ? '↓ ' : ''}${handle.figure.label} at ${formatDecimal(handle.anchor.price)}`;
      return row === undefined
        ? this.handle(handle, 'end', { x, y }, '')
        : this.handle(handle, 'tag', { x: 0, y: row }, text);
    };
    Object.assign(this.element.style, { width: `${width}px`, height: `${height}px` });
    render([repeat(handles, ({ key }) => key, template), this.sketch && this.sketchPad(this.sketch)], this.element);
  }

  private handle(handle: Handle, shape: 'end' | 'tag', { x, y }: Point, text: string): unknown {
    const { label, tone, move, removal } = handle.figure;
    const slider = html`<span
      role="slider"
      tabindex="0"
      aria-orientation="vertical"
      aria-label=${label}
      aria-valuenow=${handle.anchor.price}
      aria-valuetext=${handle.anchor.price}
      title="Drag, or use the arrow keys and Enter"
      @pointerdown=${(event: PointerEvent) => this.grab(event)}
      @pointermove=${(event: PointerEvent) => this.drag(handle, event)}
      @pointerup=${() => this.dragStart && this.commit(handle)}
      @pointercancel=${() => this.revert(handle)}
      @blur=${() => this.preview(handle, undefined)}
      @keydown=${(event: KeyboardEvent) => this.pressed(handle, event)}
      >${text}</span
    >`;
    return html`<div
      class="chart-${shape}"
      ?data-moved=${this.moved.has(handle.key)}
      .style=${`color:var(--${tone});translate:${Math.round(x)}px ${Math.round(y)}px`}
    >
      ${move ? slider : html`<span>${text}</span>`}
      ${removal ? iconButton('close', `${removal.verb} ${label.toLowerCase()}`, () => this.remove(handle)) : nothing}
    </div>`;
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
    const from = this.moved.get(handle.key) ?? handle.anchor;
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
    this.overlay.redraw();
  }

  private revert(handle: Handle): void {
    this.dragStart = undefined;
    this.preview(handle, undefined);
  }

  private async commit(handle: Handle): Promise<void> {
    const { key, figure, index } = handle;
    const [from, to] = [figure.anchors[index], this.moved.get(key)];
    this.dragStart = undefined;
    if (to !== undefined && !this.sent.has(key) && (to.price !== from?.price || to.time !== from.time)) {
      this.sent.add(key);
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
      this.overlay.redraw();
    };
    const end = (): void => {
      this.sketch = undefined;
      this.overlay.redraw();
    };
    const place = (event: MouseEvent): void => {
      const { width, height } = this.chart.size;
      const byKeyboard = { x: (width * (sketch.fixed.length + 1)) / 3, y: height / 2 };
      if (sketch.fixed.push(at(event.detail === 0 ? byKeyboard : this.pointOf(event))) === sketch.points) {
        sketch.done(sketch.fixed);
        end();
        this.chart.element.focus();
      }
      this.overlay.redraw();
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
