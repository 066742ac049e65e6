import { Surface } from '../kit/canvas.ts';
import { make, setText } from '../kit/dom.ts';
import type { InstrumentMarket, Level } from '../market/instrument-market.ts';
import { followMarket } from '../market/market-panel.ts';
import { priceText } from '../market/price-text.ts';
import { decimalText, sizeText } from '../market/scaled.ts';
import type { Panel } from '../workspace/panel.ts';
import { curveOf, levelNear, type DepthCurve } from './depth-curve.ts';
import { DepthPicture, SIZE_AXIS } from './depth-picture.ts';

/** The cumulative size of the book over the price. The pointer or the arrow keys read a level. */
export function mount(panel: Panel): void {
  let market: InstrumentMarket | undefined;
  let curve: DepthCurve | undefined;
  let pointed: number | undefined;
  const marked = (): Level | undefined => (curve && pointed !== undefined ? levelNear(curve, pointed) : undefined);
  const legend = make('p', 'toolbar number quiet');
  const surface: Surface = new Surface(
    'Depth chart. Use the left and right arrow keys to step through price levels.',
    (context, width, height, colours) => {
      curve = market && curveOf(market.bids, market.asks, market.tick);
      setText(legend, market && curve ? describe(curve, market, marked()) : '–');
      if (market && curve) {
        new DepthPicture(context, { width, height }, colours, curve).draw(market, marked());
      }
    },
    panel.closed,
  );
  const point = (price: number | undefined): void => {
    pointed = price;
    surface.invalidate();
  };
  const pointAt = ({ offsetX }: MouseEvent): void =>
    point(curve && curve.low + ((curve.high - curve.low) * offsetX) / (surface.width - SIZE_AXIS));
  const announcement = Object.assign(make('p', 'unseen'), { ariaLive: 'polite' });
  const step = (steps: number): void => {
    if (market && curve) {
      const best = (steps < 0 ? curve.bids : curve.asks)[0];
      point((pointed === undefined ? best : levelNear(curve, pointed, steps))?.[0]);
      setText(announcement, describe(curve, market, marked()));
    }
  };
  const pick = (): void => {
    const level = marked();
    if (market && level) {
      panel.pick({ price: decimalText(level[0], market.scale.price) });
    }
  };

  const { canvas } = surface;
  canvas.tabIndex = 0;
  canvas.toggleAttribute('data-autofocus');
  canvas.addEventListener('pointermove', pointAt);
  canvas.addEventListener('mousedown', pointAt);
  canvas.addEventListener('pointerleave', () => point(undefined));
  canvas.addEventListener('blur', () => point(undefined));
  canvas.addEventListener('click', pick);
  panel.hotkey({ key: 'ArrowLeft', label: 'Lower level', run: () => step(-1) });
  panel.hotkey({ key: 'ArrowRight', label: 'Higher level', run: () => step(1) });
  panel.hotkey({ key: 'Enter', label: 'Copy price to ticket', run: pick });
  setText(legend, '–');
  panel.root.append(legend, surface.element, announcement);
  followMarket(panel, (changed) => {
    market = changed;
    surface.invalidate();
  });
}

function describe({ bids, asks }: DepthCurve, market: InstrumentMarket, marked: Level | undefined): string {
  const total = (level: Level | undefined): string => sizeText(level?.[1] ?? 0, market.scale.size);
  if (marked === undefined) {
    return `Bids ${total(bids.at(-1))} · Asks ${total(asks.at(-1))}`;
  }
  const price = priceText(market, [marked[0]])(marked[0]);
  return bids.includes(marked) ? `Bids ${total(marked)} down to ${price}` : `Asks ${total(marked)} up to ${price}`;
}
