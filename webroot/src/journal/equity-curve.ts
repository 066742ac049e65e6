import { html, render } from 'lit';
import { profit } from '../account/profit.ts';
import { formatAmount, formatPlain } from '../format/number.ts';
import { formatClock, formatMinute, formatRecent, formatSecond } from '../format/time.ts';
import { drawArea, type Corner } from '../kit/area.ts';
import { Surface } from '../kit/canvas.ts';
import { make } from '../kit/dom.ts';
import { type Palette } from '../kit/theme.ts';
import { gridOf, type EquityPoint } from './journal.ts';

export type Measure = 'profit' | 'equity';

const MARGIN = 8;
const TIME_AXIS = 18;
const LINE_DISTANCE = 34;
const HOUR = 3_600_000;
const STEPS: Partial<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1, Home: -Infinity, End: Infinity };

/** The profit or the equity over time, against what was paid in. The pointer and the arrow keys read single points. */
export class EquityCurve {
  readonly element: HTMLElement;
  private readonly readout = make('p', 'journal-readout');
  private readonly surface: Surface;
  private points: readonly EquityPoint[] = [];
  private measure: Measure = 'profit';
  private cursor: number | undefined;
  private plotWidth = 1;

  constructor(until: AbortSignal) {
    this.surface = new Surface('Equity curve', (...canvas) => this.draw(...canvas), until);
    const { element } = this.surface;
    Object.assign(element, { tabIndex: 0, role: 'slider', ariaLabel: 'Equity curve cursor', ariaValueMin: '0' });
    element.addEventListener('pointermove', ({ offsetX }) => this.moveTo(this.nearest(offsetX)));
    element.addEventListener('pointerleave', () => this.moveTo(undefined));
    element.addEventListener('blur', () => this.moveTo(undefined));
    element.addEventListener('keydown', (event) => this.pressed(event));
    this.element = make('div', 'journal-curve', this.readout, element);
  }

  show(points: readonly EquityPoint[], measure: Measure): void {
    if (points !== this.points || measure !== this.measure) {
      this.points = points;
      this.measure = measure;
      this.moveTo(this.cursor);
    }
  }

  private pressed(event: KeyboardEvent): void {
    const step = STEPS[event.key];
    if (step !== undefined) {
      event.preventDefault();
      event.stopPropagation();
      this.moveTo((this.cursor ?? this.points.length - 1) + step);
    }
  }

  private moveTo(index: number | undefined): void {
    const last = this.points.length - 1;
    this.cursor = index === undefined ? undefined : Math.max(0, Math.min(last, index));
    const point = this.points[this.cursor ?? last];
    if (point !== undefined) {
      const time = formatSecond(point.time / 1_000);
      render(
        html`<span><span class="quiet">Equity</span> ${formatAmount(point.equity)}</span>
          <span><span class="quiet">P&amp;L</span> ${profit(point.profit)}</span>
          <span class="quiet">${this.cursor === undefined ? '' : formatMinute(point.time / 1_000)}</span>`,
        this.readout,
      );
      Object.assign(this.surface.element, {
        ariaValueMax: String(last),
        ariaValueNow: String(this.cursor ?? last),
        ariaValueText: `${time}: equity ${formatAmount(point.equity)}, P&L ${formatAmount(point.profit)}`,
      });
    }
    this.surface.invalidate();
  }

  private xOf({ time }: EquityPoint): number {
    const [first, last] = [this.points[0]!.time, this.points.at(-1)!.time];
    return MARGIN + ((time - first) / Math.max(1, last - first)) * this.plotWidth;
  }

  private nearest(x: number): number {
    const distances = this.points.map((point) => Math.abs(this.xOf(point) - x));
    return distances.indexOf(Math.min(...distances));
  }

  private draw(context: CanvasRenderingContext2D, width: number, height: number, colours: Palette): void {
    const { points, measure } = this;
    if (points.length === 0) {
      return;
    }
    // Floating point numbers only place pixels.
    const values = points.map((point) => Number(point[measure]));
    const bases = points.map((point, index) => values[index]! - Number(point.profit));
    const [min, max] = [Math.min(...values, ...bases), Math.max(...values, ...bases)];
    const padding = (max - min) * 0.08 || 1;
    const [low, high] = [min - padding, max + padding];
    const bottom = height - TIME_AXIS;
    const yOf = (value: number): number => MARGIN + ((high - value) / (high - low)) * (bottom - MARGIN);

    const grid = gridOf(low, high, Math.max(3, bottom / LINE_DISTANCE));
    const labels = grid.values.map((value) => formatPlain(value, grid.decimals));
    this.plotWidth = width - 3 * MARGIN - Math.max(0, ...labels.map((label) => context.measureText(label).width));
    context.textBaseline = 'middle';
    context.textAlign = 'right';
    grid.values.forEach((value, index) => {
      context.fillStyle = colours.grid;
      context.fillRect(MARGIN, Math.round(yOf(value)), this.plotWidth, 1);
      context.fillStyle = colours.quiet;
      context.fillText(labels[index]!, width - MARGIN, yOf(value));
    });
    this.drawTimes(context, height - TIME_AXIS / 2);

    const corners = (of: readonly number[]): Corner[] => of.map((value, at) => [this.xOf(points[at]!), yOf(value)]);
    const [line, base] = [corners(values), corners(bases)];
    drawArea(context, line, base, height, colours);
    const [x, y] = line[this.cursor ?? -1] ?? [];
    if (x !== undefined && y !== undefined) {
      context.fillStyle = colours.quiet;
      context.fillRect(Math.round(x), MARGIN, 1, bottom - MARGIN);
      context.fillStyle = colours.text;
      context.beginPath();
      context.arc(x, y, 3, 0, 2 * Math.PI);
      context.fill();
    }
  }

  private drawTimes(context: CanvasRenderingContext2D, y: number): void {
    const [first, last] = [this.points[0]!.time / 1_000, this.points.at(-1)!.time / 1_000];
    const format = (time: number): string => (last - first < HOUR ? formatClock(time) : formatRecent(time, last));
    (['left', 'center', 'right'] as const).forEach((align, index) => {
      context.textAlign = align;
      context.fillText(format(first + ((last - first) * index) / 2), MARGIN + (this.plotWidth * index) / 2, y);
    });
  }
}
