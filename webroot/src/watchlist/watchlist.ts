import { ROWS_CHANGED, TOTAL_CHANGED, WINDOW_CHANGED, type MarketWindow } from '../frame/market.ts';
import type { Sort, RowRange } from '../frame/wire.ts';
import { byId, setText } from '../shell/dom.ts';
import { covers, moveCursor, windowFor, type Span } from './geometry.ts';
import { MarketRow } from './row.ts';
import { SearchBox } from './search-box.ts';
import { VirtualList } from './virtual-list.ts';

/** Time after the last scroll event until the requested window shrinks to the visible rows. */
const SETTLED_AFTER = 200;

export interface WatchlistListener {
  /** The list needs other rows. */
  rowsWanted(): void;
  choose(symbol: string): void;
}

/** The watchlist with search, sorting and keyboard control. */
export class Watchlist {
  cursor = 0;
  chosen: string | undefined;
  readonly list: VirtualList;

  private readonly grid = byId('grid');
  private readonly search = new SearchBox({
    searched: (text) => this.searched(text),
    entered: () => this.chooseMatch(),
    left: () => this.grid.focus(),
  });
  private readonly count = byId('count');
  private readonly empty = byId('no-match');
  private readonly headers = [...this.grid.querySelectorAll<HTMLElement>('[data-sort]')];
  private sort: Sort = 'symbol';
  private isDescending = false;
  private text = '';
  private requested: Span = { first: 0, count: 0 };
  private direction: -1 | 0 | 1 = 0;
  private lastTop = 0;
  private settleTimer: ReturnType<typeof setTimeout> | undefined;
  /** The user pressed Enter in the search before the answer arrived. */
  private isMatchWanted = false;

  constructor(
    private readonly market: MarketWindow,
    private readonly listener: WatchlistListener,
  ) {
    this.list = new VirtualList(
      this.grid,
      byId('spacer'),
      (poolIndex) => new MarketRow(poolIndex, market, this),
      () => this.moved(),
      byId('grid-head'),
    );
    this.grid.addEventListener('keydown', (event) => this.pressed(event));
    byId('spacer').addEventListener('click', (event) => this.clicked(event));
    this.headers.forEach((header) =>
      header.querySelector('button')?.addEventListener('click', () => this.sortBy(header)),
    );
    this.showSort();
  }

  /** Returns the rows for the view. */
  rows(): RowRange {
    return {
      search: this.text,
      sort: this.sort,
      descending: this.isDescending,
      offset: this.requested.first,
      limit: Math.max(1, this.requested.count),
    };
  }

  /** Number of visible rows with an instrument. */
  get shown(): number {
    const { first, count } = this.list.visible;
    let shown = 0;
    for (let index = first; index < first + count; index++) {
      shown += this.market.placeAt(index) >= 0 ? 1 : 0;
    }
    return shown;
  }

  /** Called after a frame. `bits` are the flags of the changed parts. */
  changed(bits: number): void {
    if ((bits & TOTAL_CHANGED) !== 0) {
      this.list.setTotal(this.market.total);
      this.grid.setAttribute('aria-rowcount', String(this.market.total + 1));
      this.showCount();
    }
    if ((bits & (WINDOW_CHANGED | ROWS_CHANGED)) !== 0) {
      this.list.refresh();
    }
    if (this.isMatchWanted) {
      this.chooseMatch();
    }
  }

  setChosen(symbol: string): void {
    this.chosen = symbol;
    const place = this.market.placeOf(symbol);
    if (place >= 0) {
      this.cursor = this.market.offset + place;
    }
    this.list.refresh();
    requestAnimationFrame(() => this.showCursor());
  }

  focusSearch(): void {
    this.search.focus();
  }

  private moved(): void {
    const top = this.list?.scrollTop ?? 0;
    if (top !== this.lastTop) {
      this.direction = top > this.lastTop ? 1 : -1;
      this.lastTop = top;
      clearTimeout(this.settleTimer);
      this.settleTimer = setTimeout(() => {
        this.direction = 0;
        this.requestRows();
      }, SETTLED_AFTER);
    }
    this.requestRows();
  }

  /**
   * Requests other rows. While the user scrolls, it does so only if the requested rows do not cover the visible ones.
   */
  private requestRows(): void {
    if (this.list === undefined) {
      return;
    }
    // Before the first frame, the total is unknown. The first screen is requested.
    const total = Math.max(this.market.total, Math.ceil(this.list.height / this.list.rowHeight) + 1);
    const visible =
      this.market.total > 0 ? this.list.updateVisible() : { first: 0, count: this.list.height > 0 ? total : 0 };
    if (this.direction !== 0 && covers(this.requested, visible)) {
      return;
    }
    const wanted = windowFor(visible, total, this.direction);
    if (wanted.first !== this.requested.first || wanted.count !== this.requested.count) {
      this.requested = wanted;
      this.listener.rowsWanted();
    }
  }

  private sortBy(header: HTMLElement): void {
    const sort = header.dataset['sort'] as Sort;
    // The first click sorts names from A, and numbers from the largest.
    this.isDescending = sort === this.sort ? !this.isDescending : sort !== 'symbol';
    this.sort = sort;
    this.showSort();
    this.restart();
  }

  private showSort(): void {
    for (const header of this.headers) {
      const isSorted = header.dataset['sort'] === this.sort;
      header.setAttribute('aria-sort', isSorted ? (this.isDescending ? 'descending' : 'ascending') : 'none');
    }
  }

  private searched(text: string): void {
    this.text = text;
    this.isMatchWanted = false;
    this.restart();
  }

  private restart(): void {
    this.cursor = 0;
    this.direction = 0;
    this.lastTop = 0;
    this.list.scrollTo(0);
    this.showCount();
    this.listener.rowsWanted();
  }

  private showCount(): void {
    const total = this.market.total.toLocaleString('en-US');
    setText(this.count, this.text === '' ? `${total} instruments` : `${total} found`);
    this.empty.hidden = this.market.total > 0 || this.text === '';
  }

  private pressed(event: KeyboardEvent): void {
    if (event.target instanceof HTMLButtonElement || event.ctrlKey || event.metaKey || event.altKey) {
      return;
    }
    if (event.key === 'Enter' || event.key === ' ') {
      this.chooseAt(this.cursor);
      event.preventDefault();
      return;
    }
    const page = Math.floor(this.list.height / this.list.rowHeight);
    const target = moveCursor(event.key, this.cursor, this.market.total, page);
    if (target !== undefined) {
      event.preventDefault();
      this.moveTo(target);
    }
  }

  /** Selects the instrument with exactly this name, or else the first match, as soon as it is in the window. */
  private chooseMatch(): void {
    const text = this.text.toUpperCase();
    const exact = this.market.placeOf(text);
    const place = exact >= 0 ? exact : this.market.placeAt(0);
    const symbol = place < 0 ? undefined : (this.market.columns.symbol[place] as string);
    this.isMatchWanted = text !== '' && symbol?.toUpperCase().includes(text) !== true;
    if (symbol !== undefined && !this.isMatchWanted && text !== '') {
      this.listener.choose(symbol);
    }
  }

  private moveTo(index: number): void {
    this.cursor = index;
    this.list.reveal(index);
    this.list.refresh();
    requestAnimationFrame(() => this.showCursor());
  }

  private showCursor(): void {
    const element = this.list.elementAt(this.cursor);
    if (element === undefined) {
      this.grid.removeAttribute('aria-activedescendant');
    } else {
      this.grid.setAttribute('aria-activedescendant', element.id);
    }
  }

  private clicked(event: MouseEvent): void {
    const index = this.list.indexOf(event.target);
    if (index >= 0) {
      this.cursor = index;
      this.chooseAt(index);
    }
  }

  private chooseAt(index: number): void {
    const place = this.market.placeAt(index);
    if (place >= 0) {
      this.listener.choose(this.market.columns.symbol[place] as string);
    }
  }
}
