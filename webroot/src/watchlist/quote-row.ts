import { html, nothing, render, type TemplateResult } from 'lit';
import { decimalsOf, formatBrief, formatCompact, scale, wayOf } from '../format/number.ts';
import type { MarketWindow } from '../frame/market.ts';
import { icon, type Icon } from '../kit/controls.ts';
import { make } from '../kit/dom.ts';
import { unitsOf } from '../market/scaled.ts';
import { lastPrice } from '../shell/last-price.ts';
import { companies } from '../shell/services.ts';
import type { DayPrices } from './day-prices.ts';
import type { Quotes } from './quotes.ts';
import { changeText, NOTHING } from './row.ts';
import { SIZE, sparkline } from './sparkline.ts';
import type { RowView } from './virtual-list.ts';

/** Where the rows on the screen get their values. */
export interface Sources {
  readonly market: MarketWindow;
  readonly quotes: Quotes | undefined;
  readonly days: DayPrices;
}

/** The data and actions that a list provides to its rows. */
export interface QuoteContext {
  readonly symbols: readonly string[];
  readonly sources: Sources | undefined;
  readonly chosen: string | undefined;
  readonly cursor: number;
  readonly isEditing: boolean;
  /** Makes the columns of symbols or of prices wide enough for a text. */
  fit(column: 'symbol' | 'price', text: string): void;
  move(symbol: string, places: number): void;
  remove(symbol: string): void;
}

/** A row of an own list. It is rendered only if something in it has changed. */
export class QuoteRow implements RowView {
  readonly element = make('div', 'quote-row');

  private stamp = '';
  private prices: readonly number[] | undefined;

  constructor(
    id: string,
    private readonly list: QuoteContext,
  ) {
    Object.assign(this.element, { id, role: 'row' });
    this.element.dataset['testid'] = 'quote-row';
  }

  bind(index: number): void {
    const { symbols, sources, chosen, cursor, isEditing } = this.list;
    const symbol = symbols[index];
    if (symbol === undefined || sources === undefined) {
      return;
    }
    const { market, quotes, days } = sources;
    const place = market.placeOf(symbol);
    const version = market.columns.version[place] ?? 0;
    const last = version > 0 ? lastPrice(market, place) : Number.NaN;
    const [bid, ask] = [quotes?.best(symbol, 'bids'), quotes?.best(symbol, 'asks')];
    const name = companies.value.get(symbol)?.name ?? '';
    const stamp = [symbol, name, index, version, last, bid, ask, symbol === chosen, index === cursor, isEditing].join();
    if (stamp === this.stamp && days.of(symbol) === this.prices) {
      return;
    }
    [this.stamp, this.prices] = [stamp, days.of(symbol)];
    Object.assign(this.element, { ariaRowIndex: index + 2, ariaSelected: symbol === chosen, title: name });
    this.element.dataset['symbol'] = symbol;
    this.element.classList.toggle('cursor', index === cursor);
    this.list.fit('symbol', symbol);
    const values = isEditing ? this.tools(symbol) : this.values(market, place, last, bid, ask);
    render(html`${cell('symbol', symbol)}${cell('name', name)}${values}`, this.element);
  }

  private values(market: MarketWindow, place: number, last: number, ...quote: (string | undefined)[]): unknown {
    const at = (column: ArrayLike<number>): number => (Number.isNaN(last) ? last : (column[place] as number));
    const { priceDecimals, sizeDecimals, previousClose, volume } = market.columns;
    const decimals = priceDecimals[place] ?? 0;
    const [bid, ask] = quote.map((text) =>
      text ? this.price(unitsOf(text, decimalsOf(text)), decimalsOf(text)) : NOTHING,
    );
    const change = changeText(last, at(previousClose));
    const prices = this.prices?.length && !Number.isNaN(last) ? [...this.prices, last / scale(decimals)] : [];
    const { line, level } = sparkline(prices, at(previousClose) / scale(decimals));
    const chart = html`<svg viewBox="0 0 ${SIZE} ${SIZE}" preserveAspectRatio="none" aria-hidden="true">
      <path class="level" d=${level} />
      <path class="line" d=${line} />
    </svg>`;
    return [
      cell('volume', Number.isNaN(at(volume)) ? NOTHING : formatCompact(at(volume), at(sizeDecimals))),
      cell('day', chart, wayOf(change)),
      cell('bid', bid),
      cell('ask', ask),
      cell('last', Number.isNaN(last) ? NOTHING : this.price(last, decimals)),
      cell('change', change, wayOf(change)),
    ];
  }

  private price(units: number, decimals: number): string {
    const text = formatBrief(units, decimals);
    this.list.fit('price', text);
    return text;
  }

  /** The list has keys for these, so they are no tab stops. */
  private tools(symbol: string): TemplateResult {
    const button = (name: Icon, label: string, keys: string, run: () => void): TemplateResult =>
      html`<button
        type="button"
        class="button ghost square"
        tabindex="-1"
        aria-label=${label}
        title="${label} (${keys})"
        @click=${run}
      >
        ${icon(name)}
      </button>`;
    return cell('tools', [
      button('up', `Move ${symbol} up`, 'Alt+↑', () => this.list.move(symbol, -1)),
      button('down', `Move ${symbol} down`, 'Alt+↓', () => this.list.move(symbol, 1)),
      button('trash', `Remove ${symbol}`, 'Delete', () => this.list.remove(symbol)),
    ]);
  }
}

function cell(column: string, content: unknown, tone?: string): TemplateResult {
  return html`<div role="gridcell" data-column=${column} class=${tone ?? nothing}>${content}</div>`;
}
