import { html, nothing, render } from 'lit';
import { live } from 'lit/directives/live.js';
import { briefName } from '../companies.ts';
import { formatPlain } from '../format/number.ts';
import { LONGEST_SEARCH, MAX_ROWS, type RowQuery } from '../frame/wire.ts';
import { icon } from '../kit/controls.ts';
import { make } from '../kit/dom.ts';
import { holding } from '../kit/hold.ts';
import { openMenu } from '../kit/menu.ts';
import { closeOn } from '../kit/schedule.ts';
import { during, Value } from '../kit/value.ts';
import { companies, feed, showFeedStatus } from '../shell/services.ts';
import type { Panel } from '../workspace/panel.ts';
import type { ColumnId, Widths } from './columns.ts';
import { covers, moveCursor, renderedFor, windowFor, type Span } from './geometry.ts';
import { Head, type SortOrder } from './head.ts';
import type { NamedList } from './named-list.ts';
import type { OwnList } from './own-list.ts';
import { Ranking } from './ranking.ts';
import { MarketRow, type RowContext } from './row.ts';
import { VirtualList } from './virtual-list.ts';
import { watchlists } from './watchlists.ts';
import './watchlist.css';

/** Time after the last scroll event until the requested window shrinks to the visible rows. */
const SETTLED_AFTER = 200;
const FIRST_SCREEN: Span = { first: 0, count: 40 };

/** Only those who have lists of their own need this part. */
const loadOwnLists = () => import('./own-list.ts');

export function mount(panel: Panel): void {
  new Watchlist(panel).start();
}

/**
 * All instruments, with search, sorting and keyboard control. The server sends only the rows on the screen. One of the
 * user's lists can take their place. The search then finds the instruments to add to it.
 */
class Watchlist implements RowContext {
  ranking: Ranking | undefined;
  cursor = 0;

  private readonly toolbar = make('div', 'toolbar watchlist-tools');
  private readonly body = make('div', 'watchlist-rows');
  private readonly grid = make('div', 'scroll watchlist-grid');
  private readonly isHeld = holding(this.grid);
  private readonly search = new Value('');
  private readonly order: Value<SortOrder>;
  /** Id of the user's list that the panel is set to, which may be gone. */
  private readonly listId: Value<string>;
  /** Equals `listId` if that list is on the screen, and is otherwise empty. */
  private readonly shownId = new Value('');
  private readonly isEditing = new Value(false);
  private own: OwnList | undefined;
  private readonly head: Head;
  private readonly list: VirtualList;
  private requested = FIRST_SCREEN;
  private lastTop = 0;
  private settleTimer: ReturnType<typeof setTimeout> | undefined;
  /** The user pressed Enter in the search, and the answer has not arrived. */
  private isMatchWanted = false;
  /** The user pressed Enter on a row that has not arrived, and has not left the grid since. */
  private isCursorWanted = false;

  constructor(private readonly panel: Panel) {
    this.order = panel.setting<SortOrder>('order', { sort: 'symbol', descending: false });
    this.listId = panel.setting('list', '');
    this.head = new Head(this.grid, this.order, () => this.list.refresh());
    Object.assign(this.grid, { role: 'grid', ariaLabel: 'Watchlist', tabIndex: 0 });
    this.body.role = 'rowgroup';
    this.grid.append(this.head.element, this.body);
    panel.root.append(this.toolbar, this.grid);
    const makeRow = (slot: number): MarketRow => new MarketRow(`${panel.id}-row-${slot}`, this);
    this.list = new VirtualList(this.grid, this.body, makeRow, () => this.ranking && this.moved(), this.head.element);
  }

  get chosen(): string | undefined {
    return this.panel.symbol.value;
  }

  get widths(): Widths {
    return this.head.widths;
  }

  private get ownList(): NamedList | undefined {
    return watchlists.value.find(({ id }) => id === this.listId.value);
  }

  fit(column: ColumnId, text: string): void {
    this.head.fit(column, text);
  }

  start(): void {
    this.panel.status('loading');
    this.grid.addEventListener('keydown', (event) => this.pressed(event));
    this.grid.addEventListener('blur', () => {
      this.isCursorWanted = false;
    });
    this.body.addEventListener('click', ({ target }) => this.chooseAt(this.list.indexOf(target)));
    this.search.watch(() => this.rewind());
    this.order.watch(() => this.rewind());
    companies.watch(
      (all) =>
        all.forEach(({ symbol, name, sector }) => {
          this.fit('name', briefName(symbol) || name);
          this.fit('sector', sector);
        }),
      this.panel.closed,
    );
    this.listId.watch(() => {
      this.search.set('');
      this.isEditing.set(false);
    });
    for (const source of [watchlists, this.listId, this.search, this.isEditing]) {
      source.watch(() => {
        this.shownId.set(this.search.value === '' ? (this.ownList?.id ?? '') : '');
        this.showTools();
      }, this.panel.closed);
    }
    this.panel.whileVisible((hidden) => {
      showFeedStatus(this.panel, hidden);
      during(this.shownId, (id, until) => (id === '' ? this.showAll(until) : this.showOwn(id, until)), hidden);
    });
  }

  private showAll(until: AbortSignal): void {
    this.showGrid(this.grid);
    this.list.scrollTo(this.lastTop);
    during(
      this.order,
      (_, replaced) => during(this.search, (text, ended) => this.follow(text.trim(), ended), replaced),
      until,
    );
    this.isHeld.watch(() => this.update(), until);
    this.panel.symbol.watch(() => this.update(), until);
  }

  private showOwn(id: string, until: AbortSignal): void {
    this.ranking = undefined;
    if (this.own !== undefined) {
      this.showGrid(this.own.grid);
      this.own.show(id, until);
      return;
    }
    loadOwnLists().then(
      ({ OwnList }) => {
        if (!until.aborted) {
          this.own = new OwnList(this.panel, this.isEditing);
          this.panel.root.append(this.own.grid, this.own.announcement);
          this.showOwn(id, until);
        }
      },
      () => this.panel.status('error', 'This list could not be loaded. Reload the page.'),
    );
  }

  private showGrid(shown: HTMLElement): void {
    for (const grid of [this.grid, this.own?.grid ?? this.grid]) {
      grid.hidden = grid !== shown;
    }
  }

  private focusGrid(): void {
    (this.grid.hidden ? this.own?.grid : this.grid)?.focus();
  }

  private rewind(): void {
    this.cursor = this.lastTop = 0;
    this.isMatchWanted = this.isCursorWanted = false;
    this.requested = FIRST_SCREEN;
    this.list.scrollTo(0);
  }

  /** Follows the symbols that contain the text. If there are none, it follows the companies and sectors that do. */
  private follow(search: string, until: AbortSignal): void {
    const open = (query: RowQuery, changed: () => void): void => {
      this.ranking?.close();
      this.ranking = new Ranking(feed, query, changed);
      closeOn(until, this.ranking);
    };
    open({ search, ...this.order.value, offset: this.requested.first, limit: this.requested.count }, () => {
      const symbols = search !== '' && this.ranking?.total === 0 ? companiesWith(search) : [];
      return symbols.length > 0 ? open({ symbols }, () => this.update()) : this.update();
    });
    this.showTools();
  }

  private update(): void {
    const { ranking, list } = this;
    if (ranking?.isLoaded !== true) {
      return;
    }
    list.setTotal(ranking.total);
    this.grid.ariaRowCount = String(ranking.total + 1);
    if (this.isHeld.value && this.order.value.sort !== 'symbol') {
      ranking.hold(list.updateVisible());
    } else {
      ranking.release();
    }
    if (ranking.total > 0) {
      this.panel.status('ready');
    } else {
      this.panel.status(
        'empty',
        this.search.value === '' ? 'No instruments have traded yet.' : 'No matching instruments.',
      );
    }
    list.refresh();
    this.showTools();
    if (this.isMatchWanted) {
      this.chooseMatch(ranking);
    } else if (this.isCursorWanted) {
      this.chooseAtCursor();
    }
  }

  private showTools(): void {
    const waiting = this.ranking?.waiting(this.list.visible) ?? 0;
    const total = this.ranking?.isLoaded ? formatPlain(this.ranking.total, 0) : '';
    const { ownList } = this;
    const isEditing = this.isEditing.value;
    const count = html`<small class="quiet number" role="status" data-testid="count"
      >${total && `${total} ${this.search.value === '' ? 'instruments' : 'found'}`}</small
    >`;
    const edit = html`<button type="button" class="button ghost" @click=${() => this.isEditing.set(!isEditing)}>
      ${isEditing ? 'Done' : 'Edit'}
    </button>`;
    render(
      html`<button
          type="button"
          class="button ghost watchlist-chooser"
          aria-haspopup="menu"
          title="Choose or create a list"
          data-testid="lists"
          @click=${(event: Event) => this.openLists(event.currentTarget)}
        >
          <span>${ownList?.name ?? 'All'}</span>${icon('down')}
        </button>
        <input
          type="search"
          maxlength=${LONGEST_SEARCH}
          placeholder=${ownList === undefined ? 'Search  /' : 'Add symbol  /'}
          aria-label=${ownList === undefined ? 'Search instruments' : `Add an instrument to ${ownList.name}`}
          autocomplete="off"
          spellcheck="false"
          data-autofocus
          data-testid="search"
          .value=${live(this.search.value)}
          @input=${(event: Event) => this.search.set((event.target as HTMLInputElement).value)}
          @keydown=${(event: KeyboardEvent) => this.pressedInSearch(event)}
        />
        ${waiting > 0 ? html`<span class="badge" data-testid="waiting">${waiting} new</span>` : nothing}
        ${this.shownId.value === '' ? count : edit}`,
      this.toolbar,
    );
  }

  private async openLists(currentTarget: EventTarget | null): Promise<void> {
    openMenu({ currentTarget }, (await loadOwnLists()).listMenu(this.listId, this.chosen));
  }

  private moved(): void {
    const top = this.list.scrollTop;
    if (top !== this.lastTop && this.list.height > 0) {
      this.list.direction = top > this.lastTop ? 1 : -1;
      this.lastTop = top;
      clearTimeout(this.settleTimer);
      this.settleTimer = setTimeout(() => {
        this.list.direction = 0;
        this.moved();
      }, SETTLED_AFTER);
    }
    const visible = this.list.updateVisible();
    const total = this.ranking?.total ?? 0;
    const rendered = renderedFor(visible, total, this.list.direction);
    if (total > 0 && visible.count > 0 && (this.list.direction === 0 || !covers(this.requested, rendered))) {
      this.requested = windowFor(visible, total, this.list.direction);
      this.ranking?.request(this.requested);
    }
  }

  private pressedInSearch(event: KeyboardEvent): void {
    if (event.key === 'Enter') {
      this.isMatchWanted = this.search.value !== '';
      this.update();
    } else if (event.key === 'Escape') {
      this.search.set('');
      this.focusGrid();
    } else if (event.key === 'ArrowDown') {
      event.preventDefault();
      this.focusGrid();
    }
  }

  /** Selects the instrument with exactly this symbol, or else the first match, and shows all instruments again. */
  private chooseMatch(ranking: Ranking): void {
    const exact = this.search.value.trim().toUpperCase();
    const symbol = ranking.values.placeOf(exact) >= 0 ? exact : ranking.symbolAt(0);
    this.isMatchWanted = false;
    if (symbol !== undefined) {
      this.choose(symbol);
      if (this.ownList === undefined) {
        this.search.set('');
        this.focusGrid();
      }
    }
  }

  /** In the search of a user's list, it also adds the instrument. The next symbol can be typed at once. */
  private choose(symbol: string): void {
    const { ownList } = this;
    this.isCursorWanted = false;
    this.panel.select(symbol);
    if (ownList !== undefined) {
      const wasInGrid = this.grid.matches(':focus');
      this.search.set('');
      void loadOwnLists().then(({ addSymbol }) => {
        addSymbol(this.ownList ?? ownList, symbol);
        this.own?.reveal(symbol);
        return wasInGrid && this.focusGrid();
      });
    }
  }

  private pressed(event: KeyboardEvent): void {
    if (event.target !== this.grid || event.ctrlKey || event.metaKey || event.altKey) {
      return;
    }
    const page = Math.floor(this.list.height / this.list.rowHeight);
    const target = moveCursor(event.key, this.cursor, this.ranking?.total ?? 0, page);
    if (event.key === 'Enter') {
      this.chooseAtCursor();
    } else if (target !== undefined) {
      event.preventDefault();
      this.isCursorWanted = false;
      this.cursor = target;
      this.list.reveal(target);
      this.list.refresh();
      requestAnimationFrame(() =>
        this.grid.setAttribute('aria-activedescendant', this.list.elementAt(target)?.id ?? ''),
      );
    }
  }

  /** The keyboard can reach a row before the server has sent it. The row is then selected when it arrives. */
  private chooseAtCursor(): void {
    const symbol = this.list.elementAt(this.cursor)?.dataset['symbol'] || this.ranking?.symbolAt(this.cursor);
    if (symbol) {
      this.choose(symbol);
    } else {
      this.isCursorWanted = true;
    }
  }

  /** Selects what the row shows, which can be a frame older than the ranking. */
  private chooseAt(index: number): void {
    const symbol = this.list.elementAt(index)?.dataset['symbol'];
    if (index >= 0 && symbol) {
      this.cursor = index;
      this.choose(symbol);
    }
  }
}

function companiesWith(text: string): readonly string[] {
  return [...companies.value.values()]
    .filter(({ name, sector }) => `${name} ${sector}`.toLowerCase().includes(text.toLowerCase()))
    .slice(0, MAX_ROWS)
    .map(({ symbol }) => symbol);
}
