import { html, render } from 'lit';
import { make, setText } from '../kit/dom.ts';
import { closeOn } from '../kit/schedule.ts';
import type { Readable } from '../kit/value.ts';
import { server } from '../rest.ts';
import { configuration, feed } from '../shell/services.ts';
import type { Panel } from '../workspace/panel.ts';
import { DayPrices } from './day-prices.ts';
import { changeSymbols, removeSymbol } from './editing.ts';
import { moveCursor, widen } from './geometry.ts';
import { moved } from './named-list.ts';
import { QuoteRow, type QuoteContext, type Sources } from './quote-row.ts';
import { Quotes } from './quotes.ts';
import { VirtualList } from './virtual-list.ts';
import { watchlists } from './watchlists.ts';
import './own-list.css';

export { addSymbol, listMenu } from './editing.ts';

const TITLES = ['Symbol', 'Name', 'Volume', 'Trend', 'Bid', 'Ask', 'Last', 'Change'];
const MOVES: Partial<Record<string, number>> = { ArrowUp: -1, ArrowDown: 1 };

/** One of the user's lists, with bid, ask and a small chart. Only the rows on the screen get data. */
export class OwnList implements QuoteContext {
  readonly grid = make('div', 'scroll watchlist-grid own-list');
  readonly announcement = make('p', 'unseen');
  symbols: readonly string[] = [];
  sources: Sources | undefined;
  cursor = 0;

  private readonly head = make('div', 'watchlist-head');
  private readonly list: VirtualList;
  private readonly longest = { symbol: 0, price: 0 };
  private id = '';
  private request = (): void => undefined;

  constructor(
    private readonly panel: Panel,
    private readonly editing: Readable<boolean>,
  ) {
    const body = make('div', 'watchlist-rows');
    Object.assign(this.grid, { role: 'grid', tabIndex: 0, ariaKeyShortcuts: 'Delete Alt+ArrowUp Alt+ArrowDown' });
    this.head.role = body.role = 'rowgroup';
    this.announcement.ariaLive = 'polite';
    this.grid.append(this.head, body);
    const makeRow = (slot: number): QuoteRow => new QuoteRow(`${panel.id}-quote-${slot}`, this);
    this.list = new VirtualList(this.grid, body, makeRow, () => this.request(), this.head);
    this.grid.addEventListener('keydown', (event) => this.pressed(event));
    body.addEventListener('click', ({ target }) => this.isEditing || this.chooseAt(this.list.indexOf(target)));
    editing.watch(() => this.showTitles());
  }

  get chosen(): string | undefined {
    return this.panel.symbol.value;
  }

  get isEditing(): boolean {
    return this.editing.value;
  }

  /** Shows the list with this id until the signal aborts. */
  show(id: string, until: AbortSignal): void {
    const { refresh } = this.list;
    const rows = feed.rows({ symbols: [] }, refresh);
    const quotes = configuration.value.orderBooks ? new Quotes(server, refresh) : undefined;
    const days = new DayPrices(refresh, until);
    this.sources = { market: rows.market, quotes, days };
    this.request = () => {
      const visible = this.list.updateVisible();
      const { first, count } = widen(visible, 1, 1, this.symbols.length);
      const symbols = this.symbols.slice(first, first + count);
      if (symbols.join() !== days.wanted.join()) {
        days.wanted = symbols;
        rows.change({ symbols });
        quotes?.follow(symbols);
      }
    };
    closeOn(until, () => {
      this.request = () => undefined;
      rows.close();
      quotes?.close();
    });
    this.cursor = id === this.id ? this.cursor : 0;
    this.id = id;
    watchlists.watch(() => until.aborted || this.update(), until);
    this.panel.symbol.watch(refresh, until);
    this.list.reveal(this.cursor);
  }

  /** Puts the cursor on an instrument, and scrolls to it. */
  reveal(symbol: string): void {
    this.setCursor(Math.max(0, this.symbols.indexOf(symbol)));
  }

  fit(column: 'symbol' | 'price', text: string): void {
    if (text.length > this.longest[column]) {
      this.longest[column] = text.length;
      this.grid.style.setProperty(`--${column}-length`, String(text.length));
    }
  }

  move(symbol: string, places: number): void {
    changeSymbols(this.id, (symbols) => moved(symbols, symbol, places));
    this.reveal(symbol);
    setText(this.announcement, `${symbol} moved to position ${this.cursor + 1} of ${this.symbols.length}`);
  }

  remove(symbol: string): void {
    removeSymbol(this.id, symbol);
    this.grid.focus();
    this.setCursor(this.cursor);
    setText(this.announcement, `${symbol} removed`);
  }

  private update(): void {
    const { name = '', symbols = [] } = watchlists.value.find(({ id }) => id === this.id) ?? {};
    this.symbols = symbols;
    this.cursor = Math.max(0, Math.min(this.cursor, symbols.length - 1));
    Object.assign(this.grid, { ariaLabel: name, ariaRowCount: symbols.length + 1 });
    this.list.setTotal(symbols.length);
    this.list.refresh();
    this.request();
    if (symbols.length > 0) {
      this.panel.status('ready');
    } else {
      this.panel.status('empty', 'This list is empty. Type a symbol or a name above to add it.');
    }
  }

  private showTitles(): void {
    const title = (text: string, column = text.toLowerCase()): unknown =>
      html`<div role="columnheader" data-column=${column}>${text}</div>`;
    const titles = this.isEditing
      ? [title('Symbol'), title('Name'), title('Move or remove', 'tools')]
      : TITLES.map((text) => title(text));
    render(html`<div class="quote-row" role="row" aria-rowindex="1">${titles}</div>`, this.head);
    this.grid.classList.toggle('editing', this.isEditing);
    this.list.refresh();
  }

  private pressed(event: KeyboardEvent): void {
    const { key, altKey } = event;
    const symbol = this.symbols[this.cursor];
    const page = Math.floor(this.list.height / this.list.rowHeight);
    const target = altKey ? undefined : moveCursor(key, this.cursor, this.symbols.length, page);
    if (symbol === undefined || event.ctrlKey || event.metaKey || event.shiftKey) {
      return;
    } else if (altKey && MOVES[key] !== undefined) {
      this.move(symbol, MOVES[key]);
    } else if (key === 'Delete' || key === 'Backspace') {
      this.remove(symbol);
    } else if (key === 'Enter' && event.target === this.grid) {
      this.chooseAt(this.cursor);
    } else if (target !== undefined) {
      this.setCursor(target);
    } else {
      return;
    }
    event.preventDefault();
    event.stopPropagation();
  }

  private setCursor(index: number): void {
    this.cursor = index;
    this.list.reveal(index);
    this.list.refresh();
    requestAnimationFrame(() => this.grid.setAttribute('aria-activedescendant', this.list.elementAt(index)?.id ?? ''));
  }

  private chooseAt(index: number): void {
    const symbol = this.symbols[index];
    if (symbol !== undefined) {
      this.cursor = index;
      this.panel.select(symbol);
    }
  }
}
