import { html, nothing } from 'lit';
import type { Schema } from '../../../../clients/typescript/src/bourse.ts';
import { numberColumn } from '../../account/columns.ts';
import { ALGORITHMS, formatAverage, reasonText, SIDES } from '../../account/order-text.ts';
import { showTo, STAFF, type ConsoleView } from '../../console/access.ts';
import { get } from '../../console/calls.ts';
import { OFTEN, RemoteTable } from '../../console/loading.ts';
import { badge, badgeColumn, DetailedList, filterInput, section, showChosen } from '../../console/parts.ts';
import { timeText, wordText, type Values } from '../../console/values.ts';
import { formatDecimal, formatPlain, formatQuantity } from '../../format/number.ts';
import { facts, segments } from '../../kit/controls.ts';
import { Value } from '../../kit/value.ts';
import type { Panel } from '../../workspace/panel.ts';

type Parent = Schema<'ParentOrder'>;
type Level = Schema<'GlobalLevel'>;

const VIEWS = [
  { value: 'venues', label: 'Venues' },
  { value: 'book', label: 'Global book' },
  { value: 'orders', label: 'Parent orders' },
];
const STATUSES = ['open', 'all'].map((value) => ({ value, label: wordText(value) }));
const DEPTH = 20;
const DECISIONS = 20;

/** What the router sees at each venue, and what it has decided for the parent orders of an account. */
export function mount(panel: Panel): void {
  showTo(panel, STAFF, (view) => {
    const shown = new Value('venues');
    const symbol = new Value('');
    const tools = (): unknown =>
      segments({ label: 'Router', options: VIEWS, value: shown.value, change: (value) => shown.set(value) });
    showChosen(view, shown, tools, (name, part) =>
      name === 'orders' ? parentOrders(part) : name === 'book' ? globalBook(part, symbol) : venues(part, symbol),
    );
  });
}

/** Without a symbol, it reads the first instrument. */
async function readBook(symbol: Value<string>): Promise<Schema<'GlobalBook'> | undefined> {
  if (symbol.value === '') {
    const first = (await get('/v1/instruments')).instruments.find(({ delisted }) => !delisted);
    // The user may have typed one in the meantime.
    symbol.set(symbol.value || (first?.symbol ?? ''));
  }
  return symbol.value === '' ? undefined : get('/v1/routing/book', { symbol: symbol.value, depth: DEPTH });
}

function symbolInput(symbol: Value<string>, restart: () => void): unknown {
  const choose = (typed: string): void => {
    symbol.set(typed.toUpperCase());
    restart();
  };
  return filterInput('Symbol', choose, 'search', symbol.value);
}

function venues(view: ConsoleView, symbol: Value<string>): HTMLElement {
  type Venue = Schema<'RoutingVenue'> & { readonly bid: Level | undefined; readonly ask: Level | undefined };
  const millis = (micros?: number): string | undefined =>
    micros === undefined ? undefined : String(Math.round(micros / 1_000));
  const list: RemoteTable<Venue> = new RemoteTable<Venue>(view, {
    label: 'Venues',
    columns: [
      { title: 'Venue', text: ({ venue }) => wordText(venue) },
      badgeColumn('Access', ({ access }) => access),
      numberColumn('Bid', ({ bid }) => bid?.price),
      numberColumn('Ask', ({ ask }) => ask?.price),
      numberColumn('Fee (bps)', ({ feeBps }) => feeBps),
      numberColumn('Age (ms)', ({ ageMicros }) => millis(ageMicros)),
      numberColumn('Round trip (ms)', ({ latencyMicros }) => millis(latencyMicros)),
    ],
    key: ({ venue }) => venue,
    empty: 'No instruments listed.',
    every: OFTEN,
    tools: () => symbolInput(symbol, () => list.restart()),
    page: async () => {
      const book = await readBook(symbol);
      const rows = book?.venues.map((each) => {
        const isOwn = ({ venue }: Level): boolean => venue === each.venue;
        return { ...each, bid: book.bids.find(isOwn), ask: book.asks.find(isOwn) };
      });
      return { rows: rows ?? [] };
    },
  });
  return list.table.element;
}

function globalBook(view: ConsoleView, symbol: Value<string>): HTMLElement {
  type Row = { readonly place: number; readonly bid: Level | undefined; readonly ask: Level | undefined };
  const list: RemoteTable<Row> = new RemoteTable<Row>(view, {
    label: 'Global book',
    columns: [
      { title: 'Bid venue', text: ({ bid }) => wordText(bid?.venue ?? '') },
      numberColumn('Bid size', ({ bid }) => bid?.quantity, formatQuantity),
      numberColumn('Bid', ({ bid }) => bid?.price),
      numberColumn('Ask', ({ ask }) => ask?.price),
      numberColumn('Ask size', ({ ask }) => ask?.quantity, formatQuantity),
      { title: 'Ask venue', text: ({ ask }) => wordText(ask?.venue ?? '') },
    ],
    key: ({ place }) => place,
    empty: 'No orders on any venue.',
    every: OFTEN,
    tools: () => symbolInput(symbol, () => list.restart()),
    page: async () => {
      const { bids = [], asks = [] } = (await readBook(symbol)) ?? {};
      const length = Math.max(bids.length, asks.length);
      return { rows: Array.from({ length }, (_, place) => ({ place, bid: bids[place], ask: asks[place] })) };
    },
  });
  return list.table.element;
}

function parentOrders(view: ConsoleView): HTMLElement {
  let filter: Values = { status: 'all' };
  const narrow = (part: Values): void => {
    filter = { ...filter, ...part };
    list.rows.restart();
  };
  const list: DetailedList<Parent> = new DetailedList<Parent>(view, {
    label: 'Parent orders',
    columns: [
      { title: 'Start', text: ({ startTime }) => timeText(startTime) },
      { title: 'Symbol', text: ({ symbol }) => symbol },
      { title: 'Side', text: ({ side }) => SIDES[side] },
      { title: 'Algorithm', text: algorithmText },
      numberColumn('Quantity', ({ quantity }) => quantity, formatQuantity),
      numberColumn('Filled', ({ filledQuantity }) => filledQuantity, formatQuantity),
      badgeColumn('Status', ({ status }) => status),
    ],
    key: ({ id }) => id,
    csv: 'parent-orders',
    empty: 'No orders found. Enter an account or firm number.',
    tools: () => [
      filterInput('Account', (account) => narrow({ account })),
      segments({ label: 'Status', options: STATUSES, value: filter.status, change: (status) => narrow({ status }) }),
    ],
    page: async (after) => {
      if (!filter.account) {
        return { rows: [] };
      }
      const { orders, next } = await get('/v1/routing/orders', { ...filter, after, limit: 500 });
      return { rows: orders, next };
    },
    heading: ({ id }) => `Parent order ${id}`,
    details,
  });
  return list.element;
}

function algorithmText({ algorithm, paper }: Parent): string {
  return ALGORITHMS[algorithm] + (paper ? ', simulated' : '');
}

async function details({ id }: Parent): Promise<unknown> {
  const order = await get(`/v1/routing/orders/${id}`);
  const after = Math.max(0, order.decisions - DECISIONS);
  const { decisions } = await get(`/v1/routing/orders/${id}/decisions`, { after, limit: DECISIONS });
  const state = facts({
    Status: badge(order.status),
    Reason: order.reason && reasonText(order.reason),
    Sender: `${order.user}, account ${order.account}`,
    Filled: `${formatQuantity(order.filledQuantity)} of ${formatQuantity(order.quantity)}`,
    Limit: order.price && formatDecimal(order.price),
    'Average price': order.averagePrice && formatAverage(order.averagePrice),
    End: timeText(order.endTime),
    Decisions: `${formatPlain(order.decisions, 0)}${after > 0 ? `, latest ${DECISIONS} shown` : ''}`,
  });
  return [section('Order', state), [...decisions].reverse().map(decisionSection)];
}

function decisionSection({ number, time, children, results, verified }: Schema<'RoutingDecision'>): unknown {
  const sent = children.map(({ venue, quantity, price }, index) => {
    const result = results[index];
    return html`<p>
      ${formatQuantity(quantity)} at ${formatDecimal(price)} to
      ${wordText(venue)}${result ? html`: ${formatQuantity(result.filledQuantity)} filled ${badge(result.status)}` : nothing}
    </p>`;
  });
  const record = facts({ Time: timeText(time), Record: badge(verified ? 'verified' : 'failed') });
  return section(`Decision ${number}`, [record, sent.length > 0 ? sent : html`<p>No venue was quoting.</p>`]);
}
