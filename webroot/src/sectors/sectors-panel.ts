import { html, nothing, render } from 'lit';
import { nameOfCode } from '../companies.ts';
import { formatPercent, scale } from '../format/number.ts';
import type { MarketWindow } from '../frame/market.ts';
import { MAX_ROWS } from '../frame/wire.ts';
import { Surface } from '../kit/canvas.ts';
import { segments } from '../kit/controls.ts';
import { make, setText } from '../kit/dom.ts';
import { holding } from '../kit/hold.ts';
import { closeOn, poll } from '../kit/schedule.ts';
import { palette, translucent, type Palette } from '../kit/theme.ts';
import { during, Value } from '../kit/value.ts';
import { lastPrice } from '../shell/last-price.ts';
import { companies, currencies, feed, showFeedStatus, summary } from '../shell/services.ts';
import { moveCursor } from '../watchlist/geometry.ts';
import type { Panel } from '../workspace/panel.ts';
import { arrange, fullChange, type SectorMap, type Stock } from './sector-map.ts';
import { tileAt, type Tile } from './treemap.ts';
import './sectors.css';

const COLOUR_EVERY = 1_000;
/** Drawing all tiles takes half of a frame, so they are recoloured in this many batches. */
const PARTS = 4;
const ARRANGE_EVERY = 30_000;
const AREAS = ['Turnover', 'Equal'] as const;
const HINT = 'Colour shows the change since the previous close.';

/** Measuring a text takes longer than drawing it. */
const textWidths = new Map<string, number>();
palette.watch(() => textWidths.clear());

/** The most traded instruments by sector. Tiles are rearranged rarely, and never under the pointer. */
export function mount(panel: Panel): void {
  const area = panel.setting<(typeof AREAS)[number]>('area', 'Turnover');
  const wanted = panel.setting('currency', '');
  /** The map shows one currency at a time. Empty if the market has only one. */
  const currency = new Value('');
  const full = new Value(fullChange([]));
  const toolbar = make('div', 'toolbar');
  const readout = make('p', 'sectors-readout number', HINT);
  const surface = new Surface('Market by sector', draw, panel.closed);
  const isHeld = holding(surface.element);
  let stocks = new Map<string, Stock>();
  let map: SectorMap = { titles: [], tiles: [] };
  let arranged = { shape: '', at: 0 };
  let pointed: Tile<Stock> | undefined;

  const parts = Array.from({ length: PARTS }, (_, part) =>
    surface.retouch((context, _width, _height, colours) =>
      drawTiles(
        context,
        map.tiles.filter((_, place) => place % PARTS === part),
        colours,
      ),
    ),
  );
  const shape = (): string =>
    [surface.width, surface.height, area.value, currency.value, stocks.size > 0, companies.value.size].join();

  function needsArranging(): boolean {
    const placed = map.tiles.filter(({ item }) => stocks.has(item.symbol)).length;
    const isDue = feed.time - arranged.at > ARRANGE_EVERY || stocks.size > 1.1 * placed;
    return shape() !== arranged.shape || (isDue && !isHeld.value);
  }

  function draw(context: CanvasRenderingContext2D, width: number, height: number, colours: Palette): void {
    if (needsArranging()) {
      // A feed of quotes has no turnover.
      const isEqual = area.value === 'Equal' || ![...stocks.values()].some(({ weight }) => weight > 0);
      const weighed = [...stocks.values()].map((stock) => (isEqual ? { ...stock, weight: 1 } : stock));
      textWidths.clear();
      map = arrange(weighed, width, height);
      full.set(fullChange(weighed));
      arranged = { shape: shape(), at: feed.time };
    }
    context.textBaseline = 'middle';
    context.fillStyle = colours.quiet;
    map.titles.forEach(
      ({ item, x, y, width: room }) => fits(context, item, room) && context.fillText(item, x + 3, y + 10),
    );
    drawTiles(context, map.tiles, colours);
  }

  function drawTiles(context: CanvasRenderingContext2D, tiles: readonly Tile<Stock>[], colours: Palette): void {
    context.textBaseline = 'middle';
    context.textAlign = 'center';
    context.font = `500 10px ${colours.fontFamily}`;
    for (const tile of tiles) {
      const isMarked = tile === pointed || tile.item.symbol === panel.symbol.value;
      drawTile(context, tile, stocks.get(tile.item.symbol) ?? tile.item, { isMarked, full: full.value }, colours);
    }
  }

  function point(tile: Tile<Stock> | undefined): void {
    if (tile !== pointed) {
      pointed = tile;
      setText(readout, tile === undefined ? HINT : describe(stocks.get(tile.item.symbol) ?? tile.item));
      surface.invalidate();
    }
  }

  function take(market: MarketWindow): void {
    stocks = new Map(stocksOf(market).map((stock) => [stock.symbol, stock]));
    panel.status(stocks.size > 0 ? 'ready' : 'empty');
    (needsArranging() ? [surface.invalidate] : parts).forEach((plan) => plan());
  }

  function follow(code: string, until: AbortSignal): void {
    const query = { search: '', sort: 'turnover', descending: true, offset: 0, limit: MAX_ROWS } as const;
    const rows = feed.rows({ ...query, currency: code }, (market) => stocks.size === 0 && take(market));
    stocks = new Map();
    closeOn(until, rows);
    poll(COLOUR_EVERY, () => (rows.market.count > 0 ? take(rows.market) : undefined), until);
  }

  const choose = (tile: Tile<Stock> | undefined): void => tile && panel.select(tile.item.symbol);
  const { element } = surface;
  Object.assign(element, { tabIndex: 0, role: 'application', ariaLabel: 'Market map. Arrows move, Enter selects.' });
  element.classList.add('sectors-map');
  element.dataset['autofocus'] = '';
  element.addEventListener('pointermove', ({ offsetX, offsetY }) => point(tileAt(map.tiles, offsetX, offsetY)));
  element.addEventListener('pointerleave', () => point(undefined));
  element.addEventListener('click', ({ offsetX, offsetY }) => choose(tileAt(map.tiles, offsetX, offsetY)));
  element.addEventListener('keydown', ({ key }) => {
    const vertical = key.replace('Right', 'Down').replace('Left', 'Up');
    const target = moveCursor(
      vertical,
      map.tiles.findIndex((tile) => tile === pointed),
      map.tiles.length,
      10,
    );
    return key === 'Enter' ? choose(pointed) : target !== undefined && point(map.tiles[target]);
  });
  readout.ariaLive = 'polite';
  panel.root.append(toolbar, element, readout);
  for (const source of [area, full, wanted, companies]) {
    source.watch(() => {
      const options = currencies();
      currency.set(options.includes(wanted.value) ? wanted.value : (options[0] ?? ''));
      const choice = html`<select
        aria-label="Currency"
        @change=${(event: Event) => wanted.set((event.target as HTMLSelectElement).value)}
      >
        ${options.map((code) => html`<option .selected=${code === currency.value}>${code}</option>`)}
      </select>`;
      render([options.length > 0 ? choice : nothing, tools(area, full.value)], toolbar);
    }, panel.closed);
  }
  area.watch(surface.invalidate);
  panel.status('loading');
  panel.whileVisible((until) => {
    during(currency, follow, until);
    panel.symbol.watch(surface.invalidate, until);
    showFeedStatus(panel, until);
  });
}

function tools(area: Value<(typeof AREAS)[number]>, full: number): unknown {
  return html`<span class="quiet">Size by</span>
    ${segments({ label: 'Size by', options: AREAS, value: area.value, change: (next) => area.set(next) })}
    <span class="gap"></span>
    <small class="quiet">${formatPercent(-full)}</small>
    <i class="sectors-scale"></i>
    <small class="quiet">${formatPercent(full)}</small>`;
}

/** Once a day has begun, the stocks that still show the previous day's figures are left out. */
function stocksOf(market: MarketWindow): readonly Stock[] {
  const { columns, count } = market;
  const stocks = columns.symbol.slice(0, count).flatMap((symbol, place) => {
    const at = (column: ArrayLike<number>): number => column[place] as number;
    const last = lastPrice(market, place);
    const change = (last - at(columns.previousClose)) / Math.abs(at(columns.previousClose));
    const weight = Math.abs(last * at(columns.volume)) / scale(at(columns.priceDecimals) + at(columns.sizeDecimals));
    const sector = companies.value.get(symbol)?.sector || 'Other';
    const isStock = at(columns.version) > 0 && !symbol.startsWith('^');
    return isStock && Number.isFinite(change) ? [{ symbol, sector, weight, change, time: at(columns.time) }] : [];
  });
  const today = stocks.filter(({ time }) => time >= (summary.value?.dayStart ?? 0));
  return today.length > 0 ? today : stocks;
}

function describe({ symbol, sector, change }: Stock): string {
  return [symbol, companies.value.get(symbol)?.name, sector, formatPercent(change)].filter(Boolean).join(' · ');
}

function drawTile(
  context: CanvasRenderingContext2D,
  { x, y, width, height }: Tile<Stock>,
  { symbol, change }: Stock,
  { isMarked, full }: { readonly isMarked: boolean; readonly full: number },
  colours: Palette,
): void {
  const strength = Math.min(1, Math.abs(change) / full);
  // Only whole pixels of the screen can be cleared.
  const snap = (place: number): number => Math.round(place * devicePixelRatio) / devicePixelRatio;
  const [left, top] = [snap(x), snap(y)];
  const box = [left, top, snap(x + width) - left - 1, snap(y + height) - top - 1] as const;
  context.fillStyle = translucent(
    change > 0 ? colours.up : change < 0 ? colours.down : colours.quiet,
    0.1 + 0.45 * strength,
  );
  context.clearRect(left, top, box[2] + 1, box[3] + 1);
  context.fillRect(...box);
  context.fillStyle = context.strokeStyle = colours.text;
  if (isMarked) {
    context.strokeRect(left + 0.5, top + 0.5, box[2] - 1, box[3] - 1);
  }
  const name = nameOfCode(symbol);
  let label = name || symbol;
  for (let letters = name.length - 1; letters >= 2 && !fits(context, label, width); letters--) {
    label = `${name.slice(0, letters).trimEnd()}…`;
  }
  if (height > 14 && fits(context, label, width)) {
    const percent = formatPercent(change);
    const lines =
      height > 28 && fits(context, percent.replace(/\d/g, '0').replace(/^0/, '+0'), width)
        ? [label, ...(name && height > 42 && fits(context, symbol, width) ? [symbol] : []), percent]
        : [label];
    lines.forEach((line, row) =>
      context.fillText(line, x + width / 2, y + height / 2 + 12 * row - 6 * (lines.length - 1)),
    );
  }
}

function fits(context: CanvasRenderingContext2D, text: string, width: number): boolean {
  const needed = textWidths.get(text) ?? context.measureText(text).width + 3;
  textWidths.set(text, needed);
  return needed <= width;
}
