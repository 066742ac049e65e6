import { html, nothing, render } from 'lit';
import type { RowRange } from '../frame/wire.ts';
import { make } from '../kit/dom.ts';
import { onNextFrame } from '../kit/schedule.ts';
import { palette } from '../kit/theme.ts';
import type { Value } from '../kit/value.ts';
import { COLUMN_IDS, COLUMNS, fitColumns, type ColumnId, type Widths } from './columns.ts';

export type SortOrder = Pick<RowRange, 'sort' | 'descending'>;

/** Space between two columns, and at both ends of a row together, in em. */
const GAP = 0.6;
const PADDING = 1.4;

const ruler = document.createElement('canvas').getContext('2d') as CanvasRenderingContext2D;

/** The titles of the watchlist and the widths of its columns. Columns only grow, so that they do not jitter. */
export class Head {
  readonly element = make('div', 'watchlist-head');
  widths: Widths = {};
  readonly refresh = onNextFrame(() => this.render());

  private readonly needed: Widths = {};
  private readonly longest: Widths = {};

  constructor(
    private readonly grid: HTMLElement,
    private readonly order: Value<SortOrder>,
    private readonly changed: () => void,
  ) {
    this.element.role = 'rowgroup';
    new ResizeObserver(this.refresh).observe(grid);
    order.watch(this.refresh);
  }

  fit(column: ColumnId, text: string): void {
    // All digits have the same width, so only a longer number can be wider.
    if (column !== 'symbol' && column !== 'name' && text.length <= (this.longest[column] ?? 0)) {
      return;
    }
    this.longest[column] = text.length;
    ruler.font = `${column === 'name' ? 400 : 600} 12px ${palette.value.fontFamily}`;
    const width = ruler.measureText(text.replace(/\d/g, '0')).width / 12 + GAP;
    if (width > (this.needed[column] ?? COLUMNS[column].width)) {
      this.needed[column] = width;
      this.refresh();
    }
  }

  private render(): void {
    const em = Number.parseFloat(getComputedStyle(this.grid).fontSize);
    this.widths = fitColumns(this.grid.clientWidth / em - PADDING, this.needed);
    const shown = COLUMN_IDS.filter((id) => id in this.widths);
    this.grid.style.setProperty(
      '--columns',
      shown.map((id) => `minmax(${this.widths[id]}em, ${this.widths[id]}fr)`).join(' '),
    );
    render(
      html`<div class="watchlist-row" role="row" aria-rowindex="1">${shown.map((id) => this.title(id))}</div>`,
      this.element,
    );
    this.changed();
  }

  private title(id: ColumnId): unknown {
    const column = COLUMNS[id];
    if (!('sort' in column)) {
      return html`<div role="columnheader" data-column=${id}>${column.title}</div>`;
    }
    const { sort, descending } = this.order.value;
    const isSorted = sort === column.sort;
    // The first click sorts names from A, and numbers from the largest.
    const click = (): void =>
      this.order.set({ sort: column.sort, descending: isSorted ? !descending : id !== 'symbol' });
    return html`<div
      role="columnheader"
      data-column=${id}
      aria-sort=${isSorted ? (descending ? 'descending' : 'ascending') : nothing}
    >
      <button type="button" data-testid="sort-${id}" @click=${click}>${column.title}</button>
    </div>`;
  }
}
