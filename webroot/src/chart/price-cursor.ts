import { html, nothing, render } from 'lit';
import { formatDecimal } from '../format/number.ts';
import { icon } from '../kit/controls.ts';
import { make } from '../kit/dom.ts';
import type { CandleChart, Point } from './candles.ts';

/** Pixels that a finger may move in a tap. */
const SLACK = 8;

/** Shows what can be done at a price, near a point of the window. It resolves when the user has finished. */
export type Offer = (price: string, at: Point, isByTouch: boolean) => Promise<void>;

/** The plus at the price axis, from which orders and alerts start. It follows the mouse, a tap or the arrow keys. */
export class PriceCursor {
  readonly element = make('div', 'chart-cursor');

  private price: string | undefined;
  /** A tap or a key has set the price, so there is no crosshair that shows it. */
  private isHeld = false;
  private isOpen = false;
  /** Where a finger came down, if the last press was a finger's. */
  private touched: Point | undefined;

  constructor(
    private readonly chart: CandleChart,
    private readonly last: () => string,
    private readonly offer: Offer,
  ) {
    chart.overlay(() => this.price !== undefined && this.render());
    for (const element of [chart.element, this.element]) {
      element.addEventListener('pointermove', (event) => this.follow(event));
      element.addEventListener('pointerleave', (event) => this.leave(event));
      element.addEventListener('contextmenu', (event) => this.openByContext(event));
    }
    // The library stops some events on their way up.
    chart.element.addEventListener('pointerdown', (event) => this.press(event), { capture: true });
    chart.element.addEventListener('pointerup', (event) => this.release(event), { capture: true });
    chart.element.addEventListener('keydown', ({ key }) => key === 'Escape' && this.hide());
  }

  /** Moves by ticks. It starts at the last price. */
  step(ticks: number): void {
    this.touched = undefined;
    this.set(this.chart.shift({ price: this.price ?? this.last() }, 0, ticks).price, true);
  }

  hide(): void {
    this.set(undefined, false);
  }

  async open(at?: Point): Promise<void> {
    if (this.isOpen || Number(this.last()) === 0) {
      return;
    }
    const price = this.price ?? this.last();
    this.set(price, true);
    this.isOpen = true;
    const { left, bottom } = (this.element.querySelector('button') as HTMLElement).getBoundingClientRect();
    await this.offer(price, at ?? { x: left, y: bottom }, this.touched !== undefined).finally(() => {
      this.isOpen = false;
      this.hide();
    });
  }

  private follow(event: PointerEvent): void {
    if (
      event.pointerType !== 'touch' &&
      !this.isOpen &&
      (event.buttons === 0 || event.currentTarget !== this.element)
    ) {
      this.set(event.buttons === 1 ? undefined : this.priceAt(event), false);
    }
  }

  private leave({ relatedTarget }: PointerEvent): void {
    if (!this.isHeld && ![this.element, this.chart.element].some((part) => part.contains(relatedTarget as Node))) {
      this.hide();
    }
  }

  private press({ pointerType, clientX, clientY }: PointerEvent): void {
    this.touched = pointerType === 'touch' ? { x: clientX, y: clientY } : undefined;
  }

  private release(event: PointerEvent): void {
    const { touched } = this;
    if (touched !== undefined && !this.isOpen) {
      const isTap = Math.hypot(event.clientX - touched.x, event.clientY - touched.y) < SLACK;
      this.set(isTap ? this.priceAt(event) : undefined, true);
    }
  }

  /** Opens the menu on a right click or the menu key. A long touch is ignored, because it shows the crosshair. */
  private openByContext(event: MouseEvent): void {
    event.preventDefault();
    if ((event as PointerEvent).pointerType === 'touch') {
      return;
    }
    const isByKey = event.button !== 2 && !event.ctrlKey;
    if (!isByKey && !this.isOpen) {
      this.set(this.priceAt(event), true);
    }
    void this.open(isByKey ? undefined : { x: event.clientX, y: event.clientY });
  }

  private priceAt({ clientX, clientY }: MouseEvent): string | undefined {
    const { left, top } = this.chart.element.getBoundingClientRect();
    const point = { x: clientX - left, y: clientY - top };
    return point.y > this.chart.size.height ? undefined : this.chart.anchorAt(point, false).price;
  }

  private set(price: string | undefined, isHeld: boolean): void {
    if (price !== this.price || isHeld !== this.isHeld) {
      [this.price, this.isHeld] = [price, isHeld];
      this.render();
    }
  }

  private render(): void {
    const { price } = this;
    if (price === undefined) {
      render(nothing, this.element);
      return;
    }
    const { width, height } = this.chart.size;
    const y = Math.round(Math.max(12, Math.min(height - 12, this.chart.pointOf({ price }).y)));
    const shown = formatDecimal(price);
    render(
      html`<div ?data-held=${this.isHeld} .style=${`width:${width}px;translate:0 ${y}px`}>
        <button
          type="button"
          aria-haspopup="dialog"
          aria-label="Order or alert at ${shown}"
          @click=${() => this.open()}
        >
          <span aria-live=${this.isHeld ? 'polite' : 'off'}>${shown}</span>${icon('plus')}
        </button>
      </div>`,
      this.element,
    );
  }
}
