import { pathOf, type Instrument, type With } from '../../../../clients/typescript/src/bourse.ts';
import { ifOperator, showTo, STAFF } from '../../console/access.ts';
import { change, get } from '../../console/calls.ts';
import { formButton, type Form } from '../../console/form.ts';
import { onArrival } from '../../console/links.ts';
import { OFTEN } from '../../console/loading.ts';
import {
  badge,
  badgeColumn,
  DetailedList,
  filterSelect,
  ruleSection,
  section,
  type ListOptions,
} from '../../console/parts.ts';
import { filled, type Limits } from '../../console/values.ts';
import { facts } from '../../kit/controls.ts';
import type { Panel } from '../../workspace/panel.ts';
import { formatDecimal, formatQuantity } from '../../format/number.ts';
import { readTicks, tickText } from '../../format/tick-sizes.ts';
import { lends } from '../../offered.ts';
import { REOPENING } from '../day/halt.ts';
import { standingOf } from '../overview/figures.ts';
import { FEE_ASSET, listingButtons, MATCHING_POLICY } from './listing-dialog.ts';
import { LIMIT_LABELS } from './listing.ts';

type Listing = With<Instrument, 'tickSize' | 'phase'>;

const PHASES = [
  'pre-open',
  'opening-auction',
  'continuous',
  'halted',
  'reopening-auction',
  'volatility-auction',
  'closing-auction',
  'closed',
];

/** The rules by their names in the API. */
const RULES = {
  limits: {
    title: 'Risk limits',
    labels: LIMIT_LABELS,
  },
  bounds: {
    title: 'Processing limits',
    text: 'These limits cap the work that a single command can trigger. The minimum order value and the open order limits are optional.',
    labels: {
      minOrderValue: 'Min. order value',
      maxIcebergParts: 'Slices per iceberg',
      maxTrailingStops: 'Trailing stops per account',
      maxTrades: 'Trades per command',
      maxRoundOrders: 'Orders per round',
      maxOpenOrders: 'Open orders per account',
      maxStopOrders: 'Open stops per account',
      maxOcoOrders: 'Open OCO orders per account',
      maxIcebergOrders: 'Open icebergs per account',
    },
  },
  priceBand: {
    title: 'Price limits',
    text: 'The collar restricts order prices. A trade outside the band triggers an auction. Leave a field blank for no limit.',
    labels: { collarBps: 'Collar (bps)', bandBps: 'Band (bps)', referencePrice: 'Reference price' },
  },
  durations: {
    title: 'Durations',
    text: 'Changes apply to future auctions. Set the reopening to 0 to resume without an auction after a halt.',
    labels: {
      auctionSeconds: 'Volatility auction (s)',
      extensionSeconds: 'Extension (s)',
      reopeningSeconds: 'Reopening (s)',
      randomEndSeconds: 'Random end (s)',
      calmSeconds: 'Calm period (s)',
    },
  },
  fees: {
    title: 'Fees',
    text: 'These fees apply to new orders from accounts without a fee schedule. Use up to two decimals. A negative maker fee is a rebate.',
    labels: { makerFeeBps: 'Maker fee (bps)', takerFeeBps: 'Taker fee (bps)' },
  },
  margin: {
    title: 'Margin',
    text: 'Changes also apply to open positions, so raising a rate can trigger liquidations. At 10,000 bps, a long position has no collateral value.',
    labels: {
      initialBps: 'Long initial (bps)',
      maintenanceBps: 'Long maintenance (bps)',
      shortInitialBps: 'Short initial (bps)',
      shortMaintenanceBps: 'Short maintenance (bps)',
      minimumPerShare: 'Short minimum per share',
    },
  },
};

const INDEX = {
  title: 'Index',
  text: 'The circuit breaker halts the market when this index falls. A weight of 0 excludes the instrument.',
  labels: { weight: 'Weight' },
};

const NEW_ASSET: Form = {
  title: 'New asset',
  text: 'An asset is anything an account can hold. Use this form to add a currency. A stock’s asset is created when you list it.',
  inputs: [
    { name: 'symbol', label: 'Symbol' },
    { name: 'decimals', label: 'Decimals', value: '0', hint: '0 for whole shares, 2 for cents' },
  ],
  action: 'Add asset',
  done: 'Asset added.',
  submit: ({ symbol, decimals }) => change('POST', '/v1/assets', { symbol, decimals: Number(decimals) }),
};

const LIST: Omit<ListOptions<Listing>, 'page'> = {
  label: 'Instruments',
  columns: [
    { title: 'Symbol', text: ({ symbol }) => symbol },
    badgeColumn('Phase', ({ phase, delisted }) => (delisted ? 'delisted' : phase)),
    { title: 'Currency', text: ({ quote }) => quote },
    { title: 'Tick', text: tickText, numeric: true },
    { title: 'Lot', text: ({ lotSize }) => lotSize, numeric: true },
    { title: 'Maker bps', text: ({ makerFeeBps }) => String(makerFeeBps), numeric: true },
    { title: 'Taker bps', text: ({ takerFeeBps }) => String(takerFeeBps), numeric: true },
  ],
  key: ({ symbol }) => symbol,
  filter: true,
  csv: 'instruments',
  empty: 'No instruments found.',
  every: OFTEN,
  heading: ({ symbol }) => symbol,
  details,
};

/** The instruments of the exchange with their phases, limits and fees. */
export function mount(panel: Panel): void {
  showTo(panel, STAFF, (view) => {
    let standing = '';
    const narrow = (chosen = ''): void => {
      standing = chosen;
      list.rows.restart();
    };
    const list: DetailedList<Listing> = new DetailedList(view, {
      ...LIST,
      tools: () => [
        ifOperator([listingButtons(), formButton(NEW_ASSET)]),
        filterSelect('Phase', ['continuous', 'auction', 'halted', 'closed', 'delisted'], standing, narrow),
      ],
      page: async () => ({ rows: (await listings()).filter((each) => ['', standingOf(each)].includes(standing)) }),
    });
    onArrival(view, 'instruments', (wanted) => narrow(wanted.standing));
    return list.element;
  });
}

async function listings(): Promise<readonly Listing[]> {
  return (await get('/v1/instruments')).instruments as Listing[];
}

async function details(selected: Listing): Promise<unknown> {
  const listing = (await listings()).find(({ symbol }) => symbol === selected.symbol) ?? selected;
  const { symbol, phase, base, quote, delisted } = listing;
  if (delisted) {
    return section('Trading', facts({ Phase: badge('delisted') }));
  }
  const path = `/v1/instruments/${encodeURIComponent(symbol)}` as const;
  const [rules, { members }] = await Promise.all([get(`${path}/rules`), get('/v1/market/circuitBreaker')]);
  const weight = members.find((member) => member.symbol === symbol)?.weight ?? 0;
  const margin = lends() ? listing.margin : undefined;
  // The forms edit numbers, and leave the flags as they are.
  const numbers = { ...rules, bounds: { ...rules.bounds, exemptMarketOrders: null, queueOrders: null } };
  const saves: Record<keyof typeof RULES, (edited: Limits) => Promise<unknown>> = {
    limits: (edited) => change('PUT', `${path}/limits`, edited),
    bounds: (edited) => change('PUT', `${path}/bounds`, edited),
    priceBand: (edited) => change('PUT', `${path}/priceBand`, edited),
    durations: (edited) => change('PUT', `${path}/durations`, edited),
    fees: (edited) => change('PUT', `${path}/fees`, edited),
    margin: (edited) => change('PUT', `${path}/margin`, edited),
  };
  return [
    section(
      'Trading',
      facts({
        Phase: badge(phase),
        Assets: `${base} for ${quote}`,
        Matching: listing.matchingPolicy,
        Tick: tickText(listing),
        'Mark price': margin?.markPrice && formatDecimal(margin.markPrice),
        'Lendable quantity': margin && formatQuantity(margin.borrowable),
      }),
      ...tradingForms(listing, path).map((form) => formButton(form)),
    ),
    (Object.keys(RULES) as (keyof typeof RULES)[])
      .filter((name) => name !== 'margin' || lends())
      .map((name) => ruleSection(symbol, numbers[name] ?? {}, { ...RULES[name], save: saves[name] })),
    ruleSection(symbol, { weight }, { ...INDEX, save: (edited) => change('PUT', `${path}/indexWeight`, edited) }),
  ];
}

function tradingForms(listing: Listing, path: `/v1/instruments/${string}`): readonly Form[] {
  const { symbol, phase, matchingPolicy } = listing;
  return [
    {
      title: `${symbol} trading phase`,
      text: 'An auction collects orders and matches them when it ends. Halted and closed instruments reject new orders. To end an auction, select Continuous.',
      inputs: [
        { name: 'phase', label: 'Phase', options: PHASES, value: phase },
        ...(phase === 'halted' ? [REOPENING] : []),
      ],
      action: 'Change phase',
      submit: (values) => {
        const immediately = values.phase === 'continuous' && values.reopening === 'immediately';
        return change('PUT', `${path}/phase`, { phase: values.phase, ...(immediately && { immediately }) });
      },
    },
    {
      title: `${symbol} fee asset`,
      text: 'With Received, buyers pay the fee in the asset they receive. Open orders keep their current fee asset.',
      inputs: [{ ...FEE_ASSET, value: listing.feeAsset ?? 'quote' }],
      action: 'Change fee asset',
      submit: ({ feeAsset }) => change('PUT', `${path}/fees`, { feeAsset }),
    },
    {
      title: `${symbol} matching policy`,
      text: 'The policy applies to all future trades, including fills of existing orders.',
      inputs: [
        {
          ...MATCHING_POLICY,
          value: matchingPolicy,
          hint: 'Priority within a price level: oldest first, pro rata or largest first.',
        },
      ],
      action: 'Change matching',
      submit: (values) => change('PUT', `${path}/matchingPolicy`, values),
    },
    {
      title: `${symbol} tick size`,
      text: 'Open orders priced off the new tick size are cancelled. Past trades are not affected.',
      inputs: [
        {
          name: 'tickSize',
          label: 'Tick',
          value: tickText(listing),
          hint: 'A single tick size (0.005) or a tick table (0.0001, 0.01 from 1)',
        },
      ],
      action: 'Change tick size',
      danger: true,
      submit: (values) => change('PUT', `${path}/ticks`, readTicks(values.tickSize ?? '')),
    },
    {
      title: `Cancel all orders in ${symbol}`,
      text: 'This cancels orders across all accounts.',
      inputs: [{ name: 'side', label: 'Side', optional: true, options: [['', 'Both'], 'buy', 'sell'] }],
      action: 'Cancel orders',
      danger: true,
      done: `All orders in ${symbol} cancelled.`,
      submit: (values) => change('DELETE', pathOf(`${path}/orders`, filled(values))),
    },
    {
      title: `Delist ${symbol}`,
      text: 'This cannot be undone. All orders are cancelled, and the symbol can never be used again.',
      action: 'Delist',
      danger: true,
      submit: () => change('DELETE', path),
    },
  ];
}
