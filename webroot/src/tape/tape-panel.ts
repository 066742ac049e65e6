import { html, render } from 'lit';
import { ambiguityOf, typedNumber } from '../account/entered-number.ts';
import { formatClock } from '../format/time.ts';
import { icon } from '../kit/controls.ts';
import { make } from '../kit/dom.ts';
import type { InstrumentMarket, Print, Scale } from '../market/instrument-market.ts';
import { followMarket } from '../market/market-panel.ts';
import { PriceGrid, type Cell } from '../market/price-grid.ts';
import { priceText, type PriceText } from '../market/price-text.ts';
import { alignedSize, decimalText } from '../market/scaled.ts';
import type { Panel } from '../workspace/panel.ts';
import { Tape } from './tape.ts';
import './tape.css';

const SIDES = {
  buy: { word: 'Buy', tone: 'up', bar: 'bid-bar' },
  sell: { word: 'Sell', tone: 'down', bar: 'ask-bar' },
  auction: { word: 'Auct.', tone: 'warn', bar: '' },
  unknown: { word: '–', tone: '', bar: '' },
};

/** Time and sales: the newest trades with the side that caused them. */
export function mount(panel: Panel): void {
  const tape = new Tape();
  const minimum = panel.setting('minimum', '');
  const typed = typedNumber(minimum);
  const toolbar = make('div', 'toolbar tape-tools');
  let market: InstrumentMarket | undefined;
  let shown: readonly Print[] = [];
  const grid: PriceGrid = new PriceGrid(panel, {
    label: 'Time and sales',
    className: 'tape-grid',
    columns: ['Time', 'Price', 'Size', 'Side'],
    rows: (count) => {
      render(tools(), toolbar);
      const [top] = shown;
      shown = tape.page(count);
      grid.pushDown(shown.indexOf(top));
      const maxSize = Math.max(1, ...shown.map(({ size }) => size));
      const prices = shown.map(({ price }) => price);
      const text = market && priceText({ ...market, scale: tape.scale }, prices);
      return text ? shown.map((print) => cellsOf(print, text, tape.scale, maxSize)) : [];
    },
    activate: ({ row }) => shown[row] && panel.pick({ price: decimalText(shown[row].price, tape.scale.price) }),
    scroll: (rows) => tape.scroll(rows),
  });
  const toggle = (): void => {
    if (tape.isPaused) {
      tape.resume();
    } else {
      tape.pause();
    }
    grid.invalidate();
  };
  const tools = (): unknown =>
    html` <input
        inputmode="decimal"
        aria-label="Minimum size"
        placeholder="Min. size"
        value=${typed.value}
        aria-invalid=${ambiguityOf(typed.value) !== undefined}
        title=${ambiguityOf(typed.value) ?? ''}
        @input=${(event: Event) => typed.set((event.target as HTMLInputElement).value)}
      />
      <span class="gap quiet number">${tape.waiting > 0 ? `${tape.waiting} new` : ''}</span>
      <button type="button" class="button ghost" aria-pressed=${tape.isPaused} @click=${toggle}>
        ${icon('pause')} Pause
      </button>`;

  panel.root.append(toolbar, grid.element);
  panel.hotkey({ key: 'Space', label: 'Pause or resume', run: toggle });
  minimum.watch((text) => {
    tape.minimum = Number(text);
    grid.invalidate();
  }, panel.closed);
  followMarket(
    panel,
    (changed, fresh) => {
      market = changed;
      tape.update(changed, fresh);
      grid.invalidate();
    },
    ({ symbol, trades }) => (trades.length === 0 ? `No trades in ${symbol} yet.` : undefined),
  );
}

function cellsOf(
  { time, price, size, aggressor }: Print,
  text: PriceText,
  scale: Scale,
  maxSize: number,
): readonly Cell[] {
  const { word, tone, bar } = SIDES[aggressor ?? 'unknown'];
  return [
    [formatClock(time), 'quiet'],
    [text(price), tone],
    [alignedSize(size, scale.size), bar, size / maxSize],
    [word, tone],
  ];
}
