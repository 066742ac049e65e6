import { html, nothing } from 'lit';
import { Problem, type Schema } from '../../../../clients/typescript/src/bourse.ts';
import { preference } from '../../account/preferences.ts';
import { change, get } from '../../console/calls.ts';
import { attempt, openForm, type Input } from '../../console/form.ts';
import { badge } from '../../console/parts.ts';
import type { Values } from '../../console/values.ts';
import { toast } from '../../kit/toast.ts';
import { LIMIT_LABELS, stepsOf, type Listed, type Step } from './listing.ts';

export const MATCHING_POLICY: Input = {
  name: 'matchingPolicy',
  label: 'Matching policy',
  options: ['price-time', 'pro-rata', 'price-size-time'],
  value: 'price-time',
};

export const FEE_ASSET: Input = {
  name: 'feeAsset',
  label: 'Fee asset',
  options: ['quote', 'received'],
  value: 'quote',
};

/** The form values of an unfinished listing. They survive closing the dialog or the browser. */
const unfinished = preference<Values>('listing', {});

export function listingButtons(): unknown {
  const button = (label: string, values: Values): unknown =>
    html`<button type="button" class="button" @click=${() => attempt(openListing(values))}>${label}</button>`;
  const { symbol } = unfinished.value;
  return [button('List a stock', {}), symbol ? button(`Finish listing ${symbol}`, unfinished.value) : nothing];
}

async function openListing(begun: Values): Promise<void> {
  const [first, calendar] = await Promise.all([read(begun.symbol), get('/v1/calendar')]);
  if (first.instruments.some(({ symbol, delisted }) => symbol === begun.symbol && delisted)) {
    unfinished.set({});
    throw new Problem(409, 'instrument-delisted', `${begun.symbol} was delisted in the meantime.`);
  }
  const currencies = currenciesOf(first);
  let [values, listed] = [begun, first as Listed];
  let stopped = false;
  await openForm({
    title: 'List a stock',
    wide: true,
    get text() {
      return values.symbol && (stopped || begun.symbol) ? progress(stepsOf(values, listed)) : undefined;
    },
    get inputs() {
      const { ofInstrument, others } = inputsOf(currencies, calendar.phase === 'continuous');
      const readonly = listed.instrument !== undefined;
      return [...ofInstrument.map((input) => ({ ...input, readonly })), ...others].map((input) => ({
        ...input,
        value: values[input.name] ?? input.value,
      }));
    },
    get action() {
      return listed.instrument === undefined ? 'List' : 'Continue';
    },
    submit: async (entered) => {
      const { symbol = '' } = entered;
      const found = await read(symbol);
      if (found.instrument !== undefined && unfinished.value.symbol !== symbol) {
        throw new Problem(409, 'already-exists', `${symbol} is already listed. Choose another symbol.`, {
          field: 'symbol',
        });
      }
      [values, listed] = [entered, found];
      unfinished.set(entered);
      try {
        for (const step of stepsOf(entered, found).filter(({ isDone }) => !isDone)) {
          await execute(symbol, step);
        }
      } catch (error) {
        stopped = true;
        listed = await read(symbol).catch(() => listed);
        const isRefused = error instanceof Problem && error.status >= 400 && error.status < 500;
        if (isRefused && listed.instrument === undefined) {
          unfinished.set({});
        }
        throw error;
      }
      unfinished.set({});
      toast(`${symbol} is listed${entered.phase === 'closed' ? '' : ' and open'}.`, 'success');
    },
  });
}

function execute(symbol: string, { kind, body }: Step): Promise<unknown> {
  const path = `/v1/instruments/${encodeURIComponent(symbol)}` as const;
  switch (kind) {
    case 'asset':
      return change('POST', '/v1/assets', body);
    case 'instrument':
      return change('POST', '/v1/instruments', body);
    case 'limits':
      return change('PUT', `${path}/limits`, body);
    case 'phase':
      return change('PUT', `${path}/phase`, body);
  }
}

async function read(symbol = ''): Promise<Listed & { readonly instruments: readonly Schema<'Instrument'>[] }> {
  const [{ assets }, { instruments }] = await Promise.all([get('/v1/assets'), get('/v1/instruments')]);
  const instrument = instruments.find((each) => each.symbol === symbol);
  const rules = instrument && (await get(`/v1/instruments/${encodeURIComponent(symbol)}/rules`));
  return { assets: assets.map((asset) => asset.symbol), instruments, instrument, limits: rules?.limits };
}

/** The assets in which prices are paid, and then those that nothing trades yet. */
function currenciesOf({ assets, instruments }: Awaited<ReturnType<typeof read>>): readonly string[] {
  const traded = new Set(instruments.map(({ base }) => base));
  return [...new Set([...instruments.map(({ quote = '' }) => quote), ...assets.filter((name) => !traded.has(name))])];
}

function inputsOf(currencies: readonly string[], isOpen: boolean): Record<'ofInstrument' | 'others', Input[]> {
  // If the market has no currency yet, the form for its first stock also defines one.
  const currency: Input[] =
    currencies.length > 0
      ? [{ name: 'quote', label: 'Currency', options: currencies.map((name) => [name, name] as const) }]
      : [
          { name: 'quote', label: 'Currency', value: 'USD' },
          { name: 'quoteDecimals', label: 'Currency decimals', value: '2', type: 'number' },
        ];
  const limits = Object.entries(LIMIT_LABELS).map(([name, label], index): Input => ({
    name,
    label,
    type: 'number',
    optional: true,
    placeholder: 'No limit',
    ...(index === 0 && { heading: 'Per-account limits' }),
  }));
  return {
    ofInstrument: [
      { name: 'symbol', label: 'Symbol' },
      { name: 'base', label: 'Base asset', optional: true, placeholder: 'Same as symbol' },
      ...currency,
      { name: 'referencePrice', label: 'Reference price', type: 'number', optional: true, placeholder: 'First trade' },
      { name: 'tickSize', label: 'Tick', value: '0.01', type: 'number' },
      { name: 'lotSize', label: 'Lot', value: '1', type: 'number' },
      { name: 'makerFeeBps', label: 'Maker fee (bps)', value: '0', type: 'number' },
      { name: 'takerFeeBps', label: 'Taker fee (bps)', value: '0', type: 'number' },
      FEE_ASSET,
      MATCHING_POLICY,
    ],
    others: [
      {
        name: 'phase',
        label: 'Initial phase',
        value: isOpen ? 'continuous' : 'closed',
        options: [
          ['continuous', 'Trading'],
          ['opening-auction', 'In auction'],
          ['closed', 'Closed'],
        ],
      },
      ...limits,
    ],
  };
}

function progress(steps: readonly Step[]): unknown {
  return html`<div class="console-buttons" role="group" aria-label="Steps">
    ${steps.map(({ title, isDone }) => html`<span class="console-step">${title} ${badge(isDone ? 'done' : 'pending')}</span>`)}
  </div>`;
}
