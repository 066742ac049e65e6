import type { Side } from '../../../clients/typescript/src/bourse.ts';
import { byKey } from '../account/order-entry.ts';
import { shortIfBeyond } from '../account/margin.ts';
import { openSignIn } from '../account/sign-in-dialog.ts';
import { trading } from '../account/trading.ts';
import { stopAt } from '../chart/orders-at.ts';
import { poll } from '../kit/schedule.ts';
import { density } from '../kit/theme.ts';
import { toast } from '../kit/toast.ts';
import { CheckLine } from '../market/check-line.ts';
import { followProfile } from '../market/follow-profile.ts';
import type { InstrumentMarket } from '../market/instrument-market.ts';
import { emptyBookText, followMarket } from '../market/market-panel.ts';
import { PriceGrid, type Cell, type Place } from '../market/price-grid.ts';
import { priceText } from '../market/price-text.ts';
import { decimalText, sizeText, unitsOf } from '../market/scaled.ts';
import type { VolumeProfile } from '../market/volume-profile.ts';
import type { Panel } from '../workspace/panel.ts';
import { ASK, BID, BUYS, COLUMNS, fitOf, PRICE, QUEUE, SELLS, VOLUME, type Fit } from './columns.ts';
import { LadderTools } from './ladder-tools.ts';
import { changeOf, marksOf, type OwnOrderMark } from './own-orders.ts';
import { PositionBar } from './position-bar.ts';
import { PriceAxis } from './price-axis.ts';
import { QueuePlaces } from './queue-places.ts';
import './ladder.css';

/** Milliseconds between two checks of the queue positions of the user's orders. */
const QUEUE_PAUSE = 500;
/** A line of status takes up to this many rows, and must not move the prices. A larger change centres them again. */
const STATUS_ROWS = 3;
const PART_OF_THE_DAY = 'Partial-day volume';

/** Formats a size for a cell in which other text takes some characters. */
type SizeText = (units: number, taken?: number) => string;

/** The book on a fixed price axis, with the user's orders beside it and the position below it. */
export function mount(panel: Panel): void {
  new Ladder(panel).start();
}

class Ladder {
  private readonly tools: LadderTools;
  private readonly grid: PriceGrid;
  private readonly check = new CheckLine();
  private readonly position = new PositionBar();
  private readonly queue = new QueuePlaces(trading.bourse);
  private profile: VolumeProfile | undefined;
  /** The widths and titles that the columns have. */
  private fitted = '';
  private market: InstrumentMarket | undefined;
  /** Undefined until the next frame centres it. */
  private axis: PriceAxis | undefined;
  private centredRows = 0;
  /** The own orders as the user sees them. */
  private marks: readonly OwnOrderMark[] = [];
  /** Orders that follow the cursor until they are dropped. */
  private carried: readonly OwnOrderMark[] = [];

  constructor(private readonly panel: Panel) {
    this.tools = new LadderTools(panel, () => this.centre(), this.check.element);
    this.grid = new PriceGrid(panel, {
      label: 'Price ladder',
      className: 'ladder-grid',
      columns: COLUMNS,
      rows: (count) => this.rows(count),
      activate: (place, hasShift) => this.activate(place, hasShift),
      scroll: (rows) => (this.axis = this.axis?.scrolled(rows)),
    });
  }

  start(): void {
    const { panel, tools, grid, check } = this;
    let units = '';
    panel.root.append(tools.element, grid.element, this.position.element);
    grid.describe(QUEUE, 'Queue', 'Size ahead of your order in the queue');
    // Otherwise the next Space would activate the control again, and could turn the confirmation off.
    panel.root.addEventListener('click', ({ detail, target }) => {
      const control = (target as Element).closest('label, button');
      if (detail > 0 && control !== null) {
        // A menu or a dialog that the control has opened keeps the focus.
        setTimeout(
          () => control.ownerDocument.querySelector('.menu:popover-open, dialog[open]') ?? grid.element.focus(),
        );
      }
    });
    tools.ticks.watch(() => this.centre(), panel.closed);
    tools.isCumulative.watch(grid.invalidate, panel.closed);
    panel.whileVisible((until) => {
      this.centre();
      trading.account.watch(grid.invalidate, until);
    });
    panel.whileShowing((symbol, until) => {
      this.profile = followProfile(symbol, grid.invalidate, until);
      poll(QUEUE_PAUSE, () => this.readQueue(until), until);
    });
    const changed = (market: InstrumentMarket): void => {
      const before = units;
      units = `${market.symbol} ${market.scale.price} ${market.tickSizes === undefined ? market.tick : JSON.stringify(market.tickSizes)}`;
      this.market = market;
      if (units !== before) {
        this.centre();
      }
      check.show(market);
      grid.invalidate();
    };
    followMarket(panel, changed, (market) =>
      market.isListed && market.last !== undefined ? undefined : emptyBookText(market),
    );
    this.listenToKeys();
    this.listenToDrags();
  }

  private listenToKeys(): void {
    const { panel, grid } = this;
    const atCursor = (): readonly OwnOrderMark[] => {
      const marks = grid.element.matches(':focus') ? this.marksAt(grid.cursor) : [];
      if (marks.length === 0) {
        toast('You have no orders at the selected price.', 'warning');
      }
      return marks;
    };
    const move = (rows: number): void => {
      this.carry(this.carried.length > 0 ? this.carried : atCursor());
      grid.step(this.carried.length > 0 ? rows : 0);
    };
    panel.hotkey({ key: 'Space', label: 'Centre', run: () => this.centre() });
    panel.hotkey({
      key: 'Shift+X',
      label: 'Cancel all orders in this instrument',
      run: () => void trading.orders.cancelAll(panel.symbol.value ?? ''),
    });
    panel.hotkey({
      key: 'Shift+C',
      label: 'Flatten: cancel orders and close position',
      run: (mayBeText) => void trading.orders.close(panel.symbol.value ?? '', byKey(mayBeText)),
    });
    panel.hotkey({ key: 'Delete', label: 'Cancel orders at cursor', run: () => this.cancel(atCursor()) });
    panel.hotkey({ key: 'Shift+ArrowUp', label: 'Move orders up (Enter to confirm)', run: () => move(-1) });
    panel.hotkey({ key: 'Shift+ArrowDown', label: 'Move orders down (Enter to confirm)', run: () => move(1) });
    panel.hotkey({ key: 'Escape', label: 'Discard the move', run: () => this.carry([]) });
    grid.element.addEventListener('blur', () => this.carry([]));
  }

  private listenToDrags(): void {
    const { grid } = this;
    let from: Place | undefined;
    let hasMoved = false;
    const on = <K extends keyof HTMLElementEventMap>(
      type: K,
      listener: (event: HTMLElementEventMap[K]) => void,
    ): void => grid.element.addEventListener(type, listener, { capture: true });
    on('pointerdown', (event) => {
      const place = grid.placeAt(event);
      from = place && event.button === 0 && isOwnColumn(place) && this.marksAt(place).length > 0 ? place : undefined;
      hasMoved = false;
      this.carry([]);
      if (from !== undefined) {
        (event.target as Element).setPointerCapture(event.pointerId);
      }
    });
    on('pointermove', (event) => {
      if (from !== undefined) {
        event.preventDefault();
        const { row } = grid.placeAt(event) ?? from;
        if (!hasMoved && row !== from.row) {
          hasMoved = true;
          this.carry(this.marksAt(from));
        }
        grid.moveCursor({ ...from, row });
        grid.invalidate();
      }
    });
    on('pointerup', () => this.drop());
    on('lostpointercapture', () => {
      from = undefined;
      this.carry([]);
    });
    on('click', (event) => hasMoved && event.preventDefault());
  }

  private centre(): void {
    this.axis = undefined;
    this.carry([]);
  }

  private carry(marks: readonly OwnOrderMark[]): void {
    this.carried = marks;
    this.grid.invalidate();
  }

  private rows(count: number): readonly (readonly Cell[])[] {
    const { market, tools } = this;
    if (market !== undefined) {
      this.position.show(market);
    }
    if (market === undefined || market.state === 'loading' || (!market.isListed && market.venue === undefined)) {
      this.axis = undefined;
      return [];
    }
    if (this.axis === undefined || Math.abs(count - this.centredRows) > STATUS_ROWS) {
      this.centredRows = count;
      this.carried = [];
      this.axis = PriceAxis.around(market, count, tools.ticks.value);
      this.grid.moveCursor({ row: count >> 1, column: PRICE });
    }
    this.marks = marksOf(trading.account.ordersOf(market.symbol), market.scale);
    return this.axis === undefined ? [] : this.cells(market, this.axis, count);
  }

  private cells(market: InstrumentMarket, axis: PriceAxis, count: number): Cell[][] {
    const { bids, asks, last, scale } = market;
    const rows = Array.from({ length: count }, (_, row) => row);
    const prices = rows.map((row) => axis.priceOf(row));
    const text = priceText(market, prices);
    const { hasVolume, room } = this.fit(text(prices[0] ?? 0).length);
    const size = (units: number, taken = 0): string => sizeText(units, scale.size, room - taken);

    const isCumulative = this.tools.isCumulative.value;
    const [bid, ask] = [axis.sizes(bids, 'buy', isCumulative), axis.sizes(asks, 'sell', isCumulative)];
    const maxSize = Math.max(...rows.flatMap((row) => [bid.get(row) ?? 0, ask.get(row) ?? 0]));
    const level = (units: number | undefined, bar: string): Cell =>
      units === undefined ? [''] : [size(units), bar, units / maxSize];

    const volumes = axis.sizes(this.profile?.volumes ?? [], 'buy', false);
    const busiest = Math.max(1, ...volumes.values());
    const lastRow = last === undefined ? undefined : axis.rowOf(last, 'buy');
    const averageRow = averageRowOf(market, axis);
    return rows.map((row) => {
      const volume = volumes.get(row) ?? 0;
      const marked = `${row === lastRow ? 'ladder-last' : ''} ${row === averageRow ? 'ladder-average' : ''}`;
      const price = text(prices[row] as number);
      return [
        this.queueCell(row, size),
        this.ownCell(row, 'buy', size),
        level(bid.get(row), 'bid-bar'),
        hasVolume ? [price, marked] : [price, `ladder-volume ${marked}`, volume / busiest],
        level(ask.get(row), 'ask-bar'),
        this.ownCell(row, 'sell', size),
        hasVolume && volume > 0
          ? [size(volume), `ladder-volume ${volume === busiest ? 'ladder-busiest' : ''}`, volume / busiest]
          : [''],
      ];
    });
  }

  private fit(priceLength: number): Fit {
    const { grid } = this;
    const fit = fitOf(grid.width, priceLength, density.value === 'comfortable' ? 13 : 12);
    const titles = this.profile?.isComplete === false ? PART_OF_THE_DAY : 'Today’s volume';
    if (JSON.stringify([fit, titles]) !== this.fitted) {
      this.fitted = JSON.stringify([fit, titles]);
      grid.reach = fit.hasVolume ? COLUMNS.length : VOLUME;
      grid.moveCursor(grid.cursor);
      grid.element.classList.toggle('ladder-narrow', !fit.hasVolume);
      grid.element.style.setProperty('--ladder-price', `${fit.priceWidth}px`);
      grid.describe(VOLUME, titles === PART_OF_THE_DAY ? 'Vol.*' : 'Volume', titles);
    }
    return fit;
  }

  private ownCell(row: number, side: Side, size: SizeText): Cell {
    const isTarget = this.carried[0]?.order.side === side && row === this.grid.cursor.row;
    const marks = isTarget ? this.carried : this.marksIn(row, side);
    const units = marks.reduce((sum, mark) => sum + mark.size, 0);
    const tone = isTarget ? 'ladder-target' : `ladder-${side}`;
    if (units === 0) {
      return [''];
    }
    const hasStop = marks.some(({ isStop }) => isStop);
    const isHollow = hasStop || marks.every(({ order }) => order.suspended);
    return [hasStop ? `S ${size(units, 1)}` : size(units), isHollow ? `${tone} ladder-hollow` : tone];
  }

  /**
   * The cell with the queue position. If a row has several of the user's orders, it shows the one that trades first.
   */
  private queueCell(row: number, size: SizeText): Cell {
    const rank = ({ order, price }: OwnOrderMark): number => (order.side === 'buy' ? -price : price);
    const [first] = [...this.marksIn(row, 'buy'), ...this.marksIn(row, 'sell')]
      .flatMap((mark) => {
        const ahead = this.queue.ahead(mark);
        return ahead === undefined ? [] : [{ rank: rank(mark), ahead }];
      })
      .sort((one, other) => one.rank - other.rank || one.ahead - other.ahead);
    return first === undefined ? [''] : first.ahead === 0 ? ['First', 'ladder-first'] : [size(first.ahead)];
  }

  private async readQueue(until: AbortSignal): Promise<void> {
    const { market } = this;
    const instrument =
      market && this.marks.length > 0 ? await trading.account.findInstrument(market.symbol) : undefined;
    // Under the other policies, a later order can trade first.
    const hasQueue = instrument?.matchingPolicy === 'price-time';
    if (market && (await this.queue.refresh(market, hasQueue ? this.marks : [], until))) {
      this.grid.invalidate();
    }
  }

  private marksAt(place: Place): readonly OwnOrderMark[] {
    return this.marksIn(place.row, sideOf(place));
  }

  private marksIn(row: number, side: Side | undefined): readonly OwnOrderMark[] {
    return this.marks.filter(({ order, price }) => order.side === side && this.axis?.rowOf(price, side) === row);
  }

  private activate(place: Place, hasShift: boolean): void {
    if (this.carried.length > 0) {
      this.drop();
    } else if (isOwnColumn(place)) {
      this.cancel(this.marksAt(place));
    } else if (this.market !== undefined && this.axis !== undefined) {
      const price = decimalText(this.axis.priceOf(place.row), this.market.scale.price);
      this.order(this.market, sideOf(place), price, hasShift || this.tools.orderType.value === 'stop');
    }
  }

  private order(
    { symbol, isListed, tickSizes = {} }: InstrumentMarket,
    side: Side | undefined,
    price: string,
    isStop: boolean,
  ): void {
    if (side === undefined || !isListed) {
      this.panel.pick({ price });
    } else if (trading.session.state !== 'in') {
      openSignIn();
    } else {
      const quantity = this.tools.quantity();
      if (quantity !== undefined) {
        const held = trading.account.position(symbol)?.quantity ?? '0';
        const wanted = { side, price, quantity };
        const terms = isStop ? stopAt(wanted, held, tickSizes) : ({ ...wanted, orderType: 'limit' } as const);
        void trading.orders.place(shortIfBeyond(trading.account, { symbol, ...terms }));
      }
    }
  }

  private cancel(marks: readonly OwnOrderMark[]): void {
    if (marks.length > 0) {
      void trading.orders.cancelRow([...new Set(marks.map(({ order }) => order))]);
    }
  }

  private drop(): void {
    const { market, axis, carried } = this;
    const { row } = this.grid.cursor;
    this.carry([]);
    for (const mark of carried) {
      if (market !== undefined && axis !== undefined && axis.rowOf(mark.price, mark.order.side) !== row) {
        const change = changeOf(mark, axis.priceOf(row), market.scale);
        void trading.orders.replace(mark.order, change);
      }
    }
  }
}

function sideOf({ column }: Place): Side | undefined {
  return column === BUYS || column === BID ? 'buy' : column === ASK || column === SELLS ? 'sell' : undefined;
}

function isOwnColumn({ column }: Place): boolean {
  return column === BUYS || column === SELLS;
}

/** The row of the average price. Between two rows, it is the one at which the position has no loss. */
function averageRowOf({ symbol, scale }: InstrumentMarket, axis: PriceAxis): number | undefined {
  const { quantity = '0', averagePrice } = trading.account.position(symbol) ?? {};
  return averagePrice === undefined
    ? undefined
    : axis.rowOf(unitsOf(averagePrice, scale.price + 2) / 100, quantity.startsWith('-') ? 'buy' : 'sell');
}
