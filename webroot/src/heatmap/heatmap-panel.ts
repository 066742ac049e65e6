import './heatmap.css';
import { html, nothing, render } from 'lit';
import { trading } from '../account/trading.ts';
import { Surface } from '../kit/canvas.ts';
import { ARROWS, segments } from '../kit/controls.ts';
import type { Value } from '../kit/value.ts';
import { poll } from '../kit/schedule.ts';
import type { InstrumentMarket, Print } from '../market/instrument-market.ts';
import { followProfile } from '../market/follow-profile.ts';
import { followMarket } from '../market/market-panel.ts';
import { decimalText } from '../market/scaled.ts';
import type { VolumeProfile } from '../market/volume-profile.ts';
import { feed } from '../shell/services.ts';
import type { Panel } from '../workspace/panel.ts';
import { ownFills, ownLines, type OwnLine } from './own-lines.ts';
import { ownTags } from './own-tags.ts';
import { LONGEST_SPAN, Picture, SHORTEST_SPAN, type Extras, type HeatmapSettings } from './picture.ts';
import { Recording } from './recording.ts';
import { secondOf } from './trail.ts';

const SPANS = [1, 3, 10, 30].map((minutes) => ({ value: minutes * 60, label: `${minutes}m` }));
/** Milliseconds between two drawings. A column is a second, so more drawings would show little more. */
const REDRAW = 250;
const ZOOM = 1.2;
const FIRST_LOOK: HeatmapSettings = {
  span: 180,
  candles: false,
  trades: true,
  delta: true,
  profile: true,
  brightness: 0,
};
const LAYERS = [
  ['trades', 'Trades', 'Trades as bubbles'],
  ['candles', 'Candles', 'Candles'],
  ['delta', 'Delta', 'Cumulative delta: buy volume minus sell volume in the visible range'],
  ['profile', 'Profile', 'Today’s volume by price'],
] as const;
/** Further orders are shown only in the panel Orders. */
const MAX_LINES = 30;

export function mount(panel: Panel): void {
  const heatmap = new HeatmapPanel(panel);
  panel.whileShowing((symbol, until) => heatmap.start(symbol, until));
  followMarket(panel, (market, fresh) => heatmap.add(market, fresh));
}

/** The resting orders of the last minutes as colours, with the trades and the user's own orders over them. */
class HeatmapPanel {
  /** A layout of an earlier release lacks the newer layers. */
  private readonly saved: Value<Partial<HeatmapSettings>>;
  private readonly surface: Surface;
  private shown = AbortSignal.abort();
  private recording: Recording | undefined;
  private picture: Picture | undefined;
  private profile: VolumeProfile | undefined;
  private lines: readonly OwnLine[] = [];
  /** The place and the right edge at the start of a drag. */
  private grip: { readonly x: number; readonly end: number } | undefined;

  constructor(private readonly panel: Panel) {
    this.saved = panel.setting<Partial<HeatmapSettings>>('look', FIRST_LOOK);
    this.surface = new Surface(
      'Order book heat map. Arrow keys move the cursor, Enter selects a price, and Page Up scrolls back in time.',
      (...canvas) => {
        this.picture?.draw(...canvas, this.look, this.extras(this.picture.market));
        this.render();
      },
      panel.closed,
    );
    this.saved.watch(this.surface.invalidate, panel.closed);
    this.listen(this.surface.canvas);
    panel.hotkey({ key: '+', label: 'Zoom in', run: () => this.zoom(1 / ZOOM) });
    panel.hotkey({ key: '-', label: 'Zoom out', run: () => this.zoom(ZOOM) });
    panel.hotkey({ key: 'PageUp', label: 'Earlier', run: () => this.scroll(-0.5) });
    panel.hotkey({ key: 'PageDown', label: 'Later', run: () => this.scroll(0.5) });
    panel.hotkey({ key: 'Home', label: 'Start of recording', run: () => this.scroll(-Infinity) });
    panel.hotkey({ key: 'End', label: 'Back to live', run: () => this.scroll(Infinity) });
    this.render();
  }

  private get look(): HeatmapSettings {
    return { ...FIRST_LOOK, ...this.saved.value };
  }

  start(symbol: string, until: AbortSignal): void {
    this.profile = followProfile(symbol, this.surface.invalidate, until);
    this.shown = until;
    this.recording = this.picture = undefined;
    const redraw = (): void => {
      this.recording?.trail.advance(secondOf(feed.time));
      this.surface.invalidate();
    };
    poll(REDRAW, redraw, until);
  }

  add(market: InstrumentMarket, fresh: readonly Print[]): void {
    const { shown } = this;
    if (['loading', 'stale', 'disconnected'].includes(market.state)) {
      // The picture is frozen. The next recording loads what was missed.
      this.recording = undefined;
    } else if (this.picture !== undefined && this.recording?.fits(market)) {
      this.recording.add(market, fresh);
      this.picture.market = market;
    } else {
      this.recording = new Recording(market, feed.time);
      this.recording
        .loadPast(trading.bourse, shown)
        .catch((error: unknown) => shown.aborted || console.warn('past books:', error));
      this.picture = new Picture(this.recording.trail, market);
    }
  }

  private extras(market: InstrumentMarket): Extras {
    const { account } = trading;
    const { symbol } = market;
    this.lines = ownLines(market, account.position(symbol), account.ordersOf(symbol)).slice(0, MAX_LINES);
    return {
      volumes: this.profile?.volumes ?? new Map(),
      lines: this.lines,
      fills: ownFills(market, account.fillsOf(symbol)),
    };
  }

  private scroll(widths: number): void {
    this.picture?.scrollBy(widths);
    this.surface.invalidate();
  }

  private listen(canvas: HTMLCanvasElement): void {
    canvas.tabIndex = 0;
    canvas.dataset['autofocus'] = '';
    canvas.addEventListener('pointerdown', ({ offsetX, pointerId }) => {
      canvas.setPointerCapture(pointerId);
      this.grip = { x: offsetX, end: this.picture?.view?.seconds.to ?? 0 };
    });
    canvas.addEventListener('pointermove', ({ offsetX: x, offsetY: y }) => {
      const view = this.picture?.view;
      if (view !== undefined && this.grip !== undefined) {
        this.picture?.scrollTo(this.grip.end + ((this.grip.x - x) / view.width) * view.columns);
      }
      this.point({ x, y });
    });
    canvas.addEventListener('lostpointercapture', () => (this.grip = undefined));
    canvas.addEventListener('pointerleave', () => this.point(undefined));
    canvas.addEventListener('blur', () => this.point(undefined));
    canvas.addEventListener('dblclick', () => this.pick());
    canvas.addEventListener('keydown', (event) => this.pressed(event));
    const wheeled = (event: WheelEvent): void => {
      event.preventDefault();
      const { deltaX, deltaY, shiftKey } = event;
      if (shiftKey || Math.abs(deltaX) > Math.abs(deltaY)) {
        this.scroll((deltaX || deltaY) / this.surface.width);
      } else {
        this.zoom(ZOOM ** (deltaY / 100));
      }
    };
    canvas.addEventListener('wheel', wheeled, { passive: false });
  }

  private pressed(event: KeyboardEvent): void {
    const { picture } = this;
    const arrow = ARROWS[event.key];
    if (event.key === 'Enter') {
      this.pick();
    } else if (arrow !== undefined && picture?.view !== undefined && !event.altKey) {
      event.preventDefault();
      const { view, market } = picture;
      const steps = event.shiftKey ? 10 : 1;
      const from = picture.cursor ?? { x: view.width, y: market.last === undefined ? 0 : view.y(market.last) };
      const x = view.x(view.secondAt(from.x) + 0.5 + arrow[0] * steps);
      if (x < 0 || x > view.width) {
        picture.scrollTo(view.seconds.to + arrow[0] * steps);
      }
      this.point({ x, y: view.y(view.priceAt(from.y) + arrow[1] * steps * view.rowStep) });
    }
  }

  private point(at: Picture['cursor']): void {
    if (this.picture?.view !== undefined) {
      this.picture.cursor = at && { x: Math.max(0, at.x), y: Math.max(0, Math.min(at.y, this.picture.view.height)) };
      this.surface.invalidate();
    }
  }

  private pick(): void {
    const { view, cursor, market } = this.picture ?? {};
    if (view && cursor && market) {
      this.panel.pick({ price: decimalText(view.priceAt(cursor.y), market.scale.price) });
    }
  }

  private zoom(factor: number): void {
    const shown = this.picture?.view?.columns ?? this.look.span;
    this.change({ span: Math.max(SHORTEST_SPAN, Math.min(LONGEST_SPAN, Math.round(shown * factor))) });
  }

  private change(part: Partial<HeatmapSettings>): void {
    this.saved.set({ ...this.look, ...part });
  }

  private render(): void {
    const { picture, look } = this;
    const toggle = ([layer, label, title]: (typeof LAYERS)[number]): unknown =>
      html`<button
        type="button"
        class="button ghost"
        title=${title}
        aria-pressed=${look[layer]}
        @click=${() => this.change({ [layer]: !look[layer] })}
      >
        ${label}
      </button>`;
    const slid = (event: Event): void => this.change({ brightness: (event.target as HTMLInputElement).valueAsNumber });
    const readout = picture?.readout();
    const [few, many] = picture?.view === undefined ? [] : picture.legend();
    const goBack = (): void => {
      this.scroll(Infinity);
      this.surface.canvas.focus();
    };
    const past = html`<div class="heatmap-past" .style=${`top:${picture?.view?.height ?? 0}px`}>
      ${picture?.isAtStart ? html`<span role="status">Start of recording</span>` : nothing}
      <button type="button" class="pill" title="Back to live (End)" @click=${goBack}>Back to live</button>
    </div>`;
    render(
      html`<div class="toolbar heatmap-tools">
          ${segments({ label: 'Time range', options: SPANS, value: look.span, change: (span) => this.change({ span }) })}
          ${LAYERS.map(toggle)}
          <span class="heatmap-legend number">
            <span>${few}</span>
            <input
              type="range"
              min="-4"
              max="4"
              title="Colour scale for resting size. Drag to adjust brightness"
              aria-label="Brightness"
              .value=${String(look.brightness)}
              @input=${slid}
            />
            <span>${many}</span>
          </span>
        </div>
        <div class="heatmap-stage">
          ${picture?.backdrop.element} ${this.surface.element} ${picture?.view && ownTags(this.lines, picture.view)}
          <output class="heatmap-readout number" data-testid="readout" ?hidden=${!readout}>${readout}</output>
          ${picture?.end === undefined ? nothing : past}
        </div>`,
      this.panel.root,
    );
  }
}
