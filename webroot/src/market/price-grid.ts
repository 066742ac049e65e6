import { make } from '../kit/dom.ts';
import { closeOn, inTurn } from '../kit/schedule.ts';
import { rowHeight } from '../kit/theme.ts';
import type { Panel } from '../workspace/panel.ts';
import './price-grid.css';

export interface Place {
  readonly row: number;
  readonly column: number;
}

export interface GridOptions {
  readonly label: string;
  readonly className: string;
  readonly columns: readonly string[];
  /** Returns the content of the rows that fit. */
  rows(count: number): readonly (readonly Cell[])[];
  /** The user clicked a cell or pressed `Enter` on it, with or without `Shift`. */
  activate(place: Place, hasShift: boolean): void;
  /** The user wants to see rows further down, or further up if the number is negative. */
  scroll?(rows: number): void;
}

/** The text of a cell, its classes, and the length of the bar behind it from 0 to 1. */
export type Cell = readonly [text: string, classes?: string, bar?: number];

/** Prices stand closer than the rows of tables, by this number of pixels. */
const TIGHTER = 4;

/** A grid for fast data. It has as many rows as fit, at fixed places. Only cells that have changed are written. */
export class PriceGrid {
  readonly element: HTMLElement;
  /** Asks for the rows in a coming animation frame. */
  readonly invalidate = inTurn(() => this.paint());
  /** Pixels. */
  width = 0;
  /** The cursor stays within this many columns. Lower it if a style hides the last ones. */
  reach: number;
  private readonly body = make('div', 'price-grid-body');
  private readonly cells: CellView[][] = [];
  private current: Place = { row: 0, column: 0 };
  private height = 1;
  private unscrolled = 0;

  constructor(
    panel: Panel,
    private readonly options: GridOptions,
  ) {
    this.reach = options.columns.length;
    const titles = options.columns.map((title) => withRole('columnheader', make('div', 'quiet', title)));
    const head = withRole('row', make('div', '', ...titles));
    this.element = make('div', `price-grid ${options.className}`, head, withRole('rowgroup', this.body));
    Object.assign(this.element, { role: 'grid', ariaLabel: options.label, tabIndex: 0 });
    this.element.toggleAttribute('data-autofocus');
    this.element.addEventListener('keydown', (event) => this.pressed(event));
    this.listenToPointer();
    const observer = new ResizeObserver(() => this.fit());
    observer.observe(this.body);
    closeOn(panel.closed, () => observer.disconnect());
    rowHeight.watch((pixels) => {
      this.height = pixels - TIGHTER;
      this.element.style.setProperty('--price-row', `${this.height}px`);
      this.fit();
    }, panel.closed);
  }

  /** The cell that keys act on. */
  get cursor(): Place {
    return this.current;
  }

  moveCursor({ row, column }: Place): void {
    this.body.querySelector('[aria-selected]')?.removeAttribute('aria-selected');
    this.current = { row: within(row, this.cells.length), column: within(column, this.reach) };
    const cell = this.cells[this.current.row]?.[this.current.column]?.element;
    cell?.setAttribute('aria-selected', 'true');
    this.element.setAttribute('aria-activedescendant', cell?.id ?? '');
  }

  /** Gives a column another title, and a text that explains it. */
  describe(column: number, title: string, explanation: string): void {
    const header = this.element.firstElementChild?.children[column] ?? {};
    Object.assign(header, { textContent: title, title: explanation });
  }

  /** Moves the cursor by rows, and scrolls at the ends. */
  step(rows: number): void {
    const row = this.current.row + rows;
    this.moveCursor({ ...this.current, row });
    this.scroll(row - this.current.row);
  }

  /** Returns the cell under the pointer. */
  placeAt({ clientX, clientY }: MouseEvent): Place | undefined {
    const hit = this.element.ownerDocument.elementFromPoint(clientX, clientY);
    return this.cells
      .map((cells, row) => ({ row, column: cells.findIndex(({ element }) => element === hit) }))
      .find(({ column }) => column >= 0);
  }

  /** Moves the content down, so that only the rows that enter at the top have to be written. */
  pushDown(rows: number): void {
    if (rows > 0 && rows < this.cells.length) {
      this.cells.unshift(...this.cells.splice(-rows));
      this.body.prepend(...[...this.body.children].slice(-rows));
      this.moveCursor(this.current);
    }
  }

  private listenToPointer(): void {
    const { body } = this;
    let [pressed, lastY]: [Place | undefined, number] = [undefined, 0];
    body.addEventListener('pointerdown', (event) => ([pressed, lastY] = [this.placeAt(event), event.clientY]));
    body.addEventListener('pointermove', (event) => {
      if (event.pointerType === 'touch' && !event.defaultPrevented) {
        this.scrollPixels(lastY - event.clientY);
        lastY = event.clientY;
      }
    });
    body.addEventListener('wheel', (event) => this.scrollPixels(event.deltaY), { passive: true });
    body.addEventListener('click', (event) => {
      // Neither the end of a drag nor the second half of a double click may send an order.
      if (
        pressed !== undefined &&
        isSame(pressed, this.placeAt(event)) &&
        event.detail < 2 &&
        !event.defaultPrevented
      ) {
        this.moveCursor(pressed);
        this.options.activate(pressed, event.shiftKey);
      }
    });
  }

  private pressed(event: KeyboardEvent): void {
    const { row, column } = this.current;
    const actions: Partial<Record<string, () => unknown>> = {
      ArrowUp: () => this.step(-1),
      ArrowDown: () => this.step(1),
      PageUp: () => this.step(-this.cells.length),
      PageDown: () => this.step(this.cells.length),
      ArrowLeft: () => this.moveCursor({ row, column: column - 1 }),
      ArrowRight: () => this.moveCursor({ row, column: column + 1 }),
      Enter: () => event.repeat || this.options.activate(this.current, event.shiftKey),
    };
    const action = actions[event.key];
    const isModified = (event.shiftKey && event.key !== 'Enter') || event.altKey || event.ctrlKey || event.metaKey;
    if (action !== undefined && !isModified) {
      event.preventDefault();
      action();
      this.invalidate();
    }
  }

  private scrollPixels(pixels: number): void {
    const sum = this.unscrolled + pixels;
    this.unscrolled = sum % this.height;
    this.scroll(Math.trunc(sum / this.height));
  }

  private scroll(rows: number): void {
    if (rows !== 0) {
      this.options.scroll?.(rows);
      this.invalidate();
    }
  }

  private fit(): void {
    const count = Math.floor(this.body.clientHeight / this.height);
    if (count === 0) {
      return; // The panel is hidden.
    }
    this.width = this.body.clientWidth;
    this.cells.splice(count).forEach(() => this.body.lastElementChild?.remove());
    for (let row = this.cells.length; row < count; row++) {
      const cells = this.options.columns.map(() => new CellView());
      this.cells.push(cells);
      this.body.append(withRole('row', make('div', '', ...cells.map(({ element }) => element))));
    }
    this.moveCursor(this.current);
    this.invalidate();
  }

  private paint(): void {
    const rows = this.cells.length === 0 ? [] : this.options.rows(this.cells.length);
    this.cells.forEach((cells, row) => cells.forEach((cell, column) => cell.show(rows[row]?.[column] ?? [''])));
  }
}

class CellView {
  private static count = 0;

  private readonly text = document.createTextNode('');
  readonly element = withRole('gridcell', make('div', '', this.text));
  private shown = { text: '', classes: '', percent: 0 };

  constructor() {
    this.element.id = `price-cell-${CellView.count++}`;
  }

  show([text, classes = '', bar = 0]: Cell): void {
    const percent = Math.ceil(100 * bar);
    if (text !== this.shown.text) {
      this.text.data = text;
    }
    if (classes !== this.shown.classes) {
      this.element.className = classes;
    }
    if (percent !== this.shown.percent) {
      this.element.style.backgroundSize = `${percent}% 90%`;
    }
    this.shown = { text, classes, percent };
  }
}

function withRole(role: string, element: HTMLElement): HTMLElement {
  element.role = role;
  return element;
}

function isSame(place: Place, other: Place | undefined): boolean {
  return place.row === other?.row && place.column === other.column;
}

function within(index: number, length: number): number {
  return Math.max(0, Math.min(length - 1, index));
}
