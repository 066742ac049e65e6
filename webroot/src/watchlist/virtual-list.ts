import { inTurn, onNextFrame, reserveTurn } from '../kit/schedule.ts';
import { covers, renderedFor, scrollToShow, visibleSpan, type ScrollDirection, type Span } from './geometry.ts';

/** Scrolling renders nothing while this share of the rows around the screen is ready. */
const SPARE = 2 / 3;

/** A reused row. Its element stays, and its content changes. */
export interface RowView {
  readonly element: HTMLElement;
  /** Shows the row with this index. It is called often, so it must write changed values only. */
  bind(index: number): void;
}

/**
 * Shows any number of rows of equal height with as many elements as fit on the screen.
 *
 * The element of a row is `index mod pool size`, so scrolling by one row changes one element. All writes happen in an
 * animation frame. Position and height come from events, so nothing is measured there.
 */
export class VirtualList {
  /** Rows of the last animation frame. */
  span: Span = { first: 0, count: 0 };
  visible: Span = { first: 0, count: 0 };
  rowHeight = 28;
  height = 0;
  scrollTop = 0;
  direction: ScrollDirection = 0;

  private total = 0;
  private rows: RowView[] = [];
  private indexes: number[] = [];

  constructor(
    private readonly viewport: HTMLElement,
    private readonly spacer: HTMLElement,
    private readonly makeRow: (poolIndex: number) => RowView,
    private readonly moved: () => void,
    /** Header at the top of the viewport, which covers rows. */
    private readonly head?: HTMLElement,
  ) {
    viewport.addEventListener('scroll', () => this.scrolled(), { passive: true });
    new ResizeObserver(() => this.measure()).observe(viewport);
    this.measure();
  }

  setTotal(total: number): void {
    if (total !== this.total) {
      this.total = total;
      this.spacer.style.height = `${total * this.rowHeight}px`;
      this.moved();
      this.refresh();
    }
  }

  /** Renders all rows in a coming animation frame. */
  readonly refresh = inTurn(() => this.render());
  private readonly refreshAtOnce = onNextFrame(() => this.render());

  scrollTo(position: number): void {
    this.viewport.scrollTop = position;
    this.scrolled();
    this.refresh();
  }

  /** Scrolls until the whole row is visible. */
  reveal(index: number): void {
    const target = scrollToShow(index, this.scrollTop, this.height, this.rowHeight);
    if (target !== this.scrollTop) {
      this.scrollTo(target);
    }
  }

  /** Returns the element of a row, if it is rendered. */
  elementAt(index: number): HTMLElement | undefined {
    const slot = this.indexes.indexOf(index);
    return slot < 0 ? undefined : this.rows[slot]?.element;
  }

  /** Returns the index of the row of an event, or -1. */
  indexOf(target: EventTarget | null): number {
    const slot = this.rows.findIndex((row) => target instanceof Node && row.element.contains(target));
    return slot < 0 ? -1 : (this.indexes[slot] as number);
  }

  private scrolled(): void {
    this.scrollTop = Math.max(0, this.viewport.scrollTop);
    this.moved();
    if (!covers(this.span, this.updateVisible())) {
      reserveTurn();
      this.refreshAtOnce();
    } else if (!covers(this.span, renderedFor(this.visible, this.total, this.direction, SPARE))) {
      this.refresh();
    }
  }

  private measure(): void {
    const rowHeight = Number.parseFloat(getComputedStyle(this.viewport).getPropertyValue('--row'));
    if (rowHeight > 0 && rowHeight !== this.rowHeight) {
      this.rowHeight = rowHeight;
      this.spacer.style.height = `${this.total * rowHeight}px`;
      this.indexes.fill(-1);
    }
    this.height = Math.max(0, this.viewport.clientHeight - (this.head?.offsetHeight ?? 0));
    this.scrollTop = Math.max(0, this.viewport.scrollTop);
    this.moved();
    this.refresh();
  }

  /** Calculates the visible rows. The watchlist needs them before the next animation frame. */
  updateVisible(): Span {
    this.visible = visibleSpan(this.scrollTop, this.height, this.rowHeight, this.total);
    return this.visible;
  }

  private render(): void {
    this.span = renderedFor(this.updateVisible(), this.total, this.direction);
    this.grow(this.span.count);
    const { first, count } = this.span;
    const pool = this.rows.length;
    for (let slot = 0; slot < pool; slot++) {
      const index = indexOfSlot(slot, first, pool);
      const row = this.rows[slot] as RowView;
      const isUsed = index < first + count;
      if (this.indexes[slot] !== (isUsed ? index : -1)) {
        this.indexes[slot] = isUsed ? index : -1;
        row.element.hidden = !isUsed;
        row.element.style.top = `${index * this.rowHeight}px`;
      }
      if (isUsed) {
        row.bind(index);
      }
    }
  }

  private grow(count: number): void {
    const added = count - this.rows.length;
    if (added <= 0) {
      return;
    }
    // With another pool size, rows belong to other elements.
    this.indexes.fill(-1);
    for (let slot = this.rows.length; slot < count; slot++) {
      const row = this.makeRow(slot);
      this.rows.push(row);
      this.indexes.push(-1);
      this.spacer.append(row.element);
    }
  }
}

/** Returns the index from `first` to `first + pool - 1` that belongs to this slot. */
function indexOfSlot(slot: number, first: number, pool: number): number {
  const rest = (slot - first) % pool;
  return first + (rest < 0 ? rest + pool : rest);
}
