import { briefName } from '../companies.ts';
import { formatAligned, formatBrief, formatCompact, formatPercent, wayOf, PADDED_DECIMALS } from '../format/number.ts';
import { formatClock } from '../format/time.ts';
import { directionOf, humanise, sign } from '../format/word.ts';
import type { MarketWindow } from '../frame/market.ts';
import { make, TextCell } from '../kit/dom.ts';
import { lastPrice } from '../shell/last-price.ts';
import { companies, formatFeedTime, isDaily } from '../shell/services.ts';
import { COLUMN_IDS, type ColumnId, type Widths } from './columns.ts';
import type { Ranking } from './ranking.ts';
import type { RowView } from './virtual-list.ts';

/** What a row reads from its list. */
export interface RowContext {
  readonly ranking: Ranking | undefined;
  readonly chosen: string | undefined;
  readonly cursor: number;
  readonly widths: Widths;
  /** Makes a column wide enough for a text. */
  fit(column: ColumnId, text: string): void;
}

export const NOTHING = '\u2013';

/** A row of the watchlist. It writes changed values only, and has no animation, which would paint every frame. */
export class MarketRow implements RowView {
  readonly element = make('div', 'watchlist-row');

  private readonly cells = Object.fromEntries(COLUMN_IDS.map((id) => [id, cell(id)])) as Record<ColumnId, TextCell>;
  private readonly marker = make('i', '');
  private widths: Widths = {};
  private symbol: string | undefined;
  private stamp = '';

  constructor(
    id: string,
    private readonly list: RowContext,
  ) {
    this.element.id = id;
    this.element.role = 'row';
    this.element.dataset['testid'] = 'market-row';
    this.cells.range.element.append(make('span', '', this.marker));
  }

  bind(index: number): void {
    const { ranking, chosen, cursor, widths } = this.list;
    const symbol = ranking?.symbolAt(index) ?? '';
    if (widths !== this.widths && COLUMN_IDS.some((id) => id in widths !== id in this.widths)) {
      this.symbol = undefined;
      this.element.replaceChildren(...COLUMN_IDS.filter((id) => id in widths).map((id) => this.cells[id].element));
    }
    this.widths = widths;
    const place = ranking?.values.placeOf(symbol) ?? -1;
    const hasValues = ranking !== undefined && (ranking.values.columns.version[place] ?? 0) > 0;
    if (symbol !== this.symbol) {
      this.showInstrument(symbol, hasValues);
    }
    if (hasValues) {
      this.showValues(ranking.values, place);
    }
    setAttribute(this.element, 'aria-rowindex', String(index + 2));
    setAttribute(this.element, 'aria-selected', String(symbol === chosen));
    this.element.classList.toggle('cursor', index === cursor);
  }

  private showInstrument(symbol: string, hasValues: boolean): void {
    const company = companies.value.get(symbol);
    this.symbol = symbol;
    this.stamp = '';
    this.element.dataset['symbol'] = symbol;
    this.element.title = [company?.name, company?.sector, company?.currency].filter(Boolean).join(' · ');
    if (!hasValues) {
      COLUMN_IDS.forEach((id) => this.put(id, symbol !== '' && id === 'last' ? NOTHING : ''));
    }
    this.put('symbol', symbol);
    this.put('name', briefName(symbol) || (company?.name ?? ''));
    this.put('sector', company?.sector ?? '');
    this.list.fit('symbol', symbol);
  }

  private showValues(market: MarketWindow, place: number): void {
    const { columns, priceDecimals: maxDecimals } = market;
    const at = (column: ArrayLike<number>): number => column[place] as number;
    const last = lastPrice(market, place);
    const stamp = `${at(columns.version)} ${last} ${maxDecimals} ${isDaily()}`;
    if (stamp === this.stamp) {
      return;
    }
    this.stamp = stamp;
    const decimals = at(columns.priceDecimals);
    const price =
      maxDecimals >= PADDED_DECIMALS ? formatBrief(last, decimals) : formatAligned(last, decimals, maxDecimals);
    const change = changeText(last, at(columns.previousClose));
    const volume = at(columns.volume);
    const signal = columns.signal[place];
    this.put('last', Number.isNaN(last) ? NOTHING : price);
    this.put('change', change, wayOf(change));
    this.put('volume', Number.isNaN(volume) ? NOTHING : formatCompact(volume, at(columns.sizeDecimals)));
    this.list.fit('last', price);
    this.list.fit('change', change);
    if ('time' in this.widths) {
      const time = formatFeedTime(at(columns.time), change === NOTHING ? undefined : formatClock);
      this.put('time', time);
      this.list.fit('time', time);
    }
    if ('signal' in this.widths) {
      const text = signal ? `${sign(directionOf(signal))} ${humanise(signal)}` : '';
      this.put('signal', text, directionOf(signal ?? ''));
      this.list.fit('signal', text);
    }
    if ('range' in this.widths) {
      const [low, high] = [at(columns.low), at(columns.high)];
      this.marker.style.width = `${high > low ? Math.round((100 * (last - low)) / (high - low)) : 50}%`;
    }
  }

  private put(id: ColumnId, text: string, tone = ''): void {
    this.cells[id].set(text);
    setAttribute(this.cells[id].element, 'class', tone);
  }
}

export function changeText(last: number, previousClose: number): string {
  const fraction = (last - previousClose) / Math.abs(previousClose);
  return Number.isFinite(fraction) ? formatPercent(fraction) : NOTHING;
}

function cell(id: ColumnId): TextCell {
  const element = make('div', '');
  element.role = 'gridcell';
  element.dataset['column'] = id;
  return new TextCell(element);
}

function setAttribute(element: HTMLElement, name: string, value: string): void {
  if (element.getAttribute(name) !== value) {
    element.setAttribute(name, value);
  }
}
