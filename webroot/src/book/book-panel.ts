import { formatPercent } from '../format/number.ts';
import { CheckLine } from '../market/check-line.ts';
import type { InstrumentMarket, Level } from '../market/instrument-market.ts';
import { cumulative, middleOf, spreadOf } from '../market/levels.ts';
import { followMarket } from '../market/market-panel.ts';
import { PriceGrid, type Cell } from '../market/price-grid.ts';
import { priceText, type PriceText } from '../market/price-text.ts';
import { alignedSize, decimalText } from '../market/scaled.ts';
import type { Panel } from '../workspace/panel.ts';
import './book.css';

interface Row {
  readonly price: number | undefined;
  readonly cells: readonly Cell[];
}

/** The best levels of both sides, with the last price and the spread between them. */
export function mount(panel: Panel): void {
  let market: InstrumentMarket | undefined;
  let shown: readonly Row[] = [];
  const check = new CheckLine();
  const grid = new PriceGrid(panel, {
    label: 'Order book',
    className: 'book-grid',
    columns: ['Price', 'Size', 'Total'],
    rows: (count) => {
      shown = market === undefined ? [] : rowsOf(market, Math.floor((count - 1) / 2));
      return shown.map(({ cells }) => cells);
    },
    activate: ({ row }) => {
      const price = shown[row]?.price;
      if (market !== undefined && price !== undefined) {
        panel.pick({ price: decimalText(price, market.scale.price) });
      }
    },
  });
  panel.root.append(grid.element, check.element);
  followMarket(panel, (changed) => {
    market = changed;
    check.show(changed);
    grid.invalidate();
  });
}

function rowsOf(market: InstrumentMarket, depth: number): readonly Row[] {
  const { scale } = market;
  const [bids, asks] = [market.bids.slice(0, depth), market.asks.slice(0, depth)];
  const maxTotal = Math.max(...[bids, asks].map((levels) => cumulative(levels).at(-1)?.[1] ?? 0));
  const prices = [...bids, ...asks].map(([price]) => price);
  const text = priceText(market, [...prices, market.last ?? 0]);
  const side = (levels: readonly Level[], tone: string, bar: string): Row[] =>
    cumulative(levels).map(([price, total], index) => ({
      price,
      cells: [
        [text(price), tone],
        [alignedSize((levels[index] as Level)[1], scale.size)],
        [alignedSize(total, scale.size), bar, total / maxTotal],
      ],
    }));
  const blanks = new Array<Row>(depth - asks.length).fill({ price: undefined, cells: [] });
  return maxTotal === 0
    ? []
    : [...blanks, ...side(asks, 'down', 'ask-bar').reverse(), middleRow(market, text), ...side(bids, 'up', 'bid-bar')];
}

function middleRow({ bids, asks, last }: InstrumentMarket, text: PriceText): Row {
  const [spread, middle] = [spreadOf(bids, asks), middleOf(bids, asks)];
  const isOpen = spread !== undefined && spread > 0;
  return {
    price: last,
    cells: [
      [last === undefined ? '–' : text(last), 'book-middle book-last'],
      [isOpen ? `Spread ${text(spread)}` : '', 'book-middle book-spread'],
      [isOpen && middle ? formatPercent(spread / middle).replace('+', '') : '', 'book-middle'],
    ],
  };
}
