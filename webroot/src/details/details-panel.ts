import { html, nothing, render } from 'lit';
import { Problem } from '../../../clients/typescript/src/bourse.ts';
import {
  decimalsOf,
  formatPercent,
  formatPlain,
  formatPrice,
  formatQuantity,
  roundDecimal,
  wayOf,
  withoutPadding,
} from '../format/number.ts';
import { formatMinute, formatTradingDate } from '../format/time.ts';
import { directionOf, humanise, sign } from '../format/word.ts';
import { facts } from '../kit/controls.ts';
import { make } from '../kit/dom.ts';
import { inTurn, poll } from '../kit/schedule.ts';
import { fetchState, type InstrumentState } from '../rest.ts';
import { companies, isDaily, showFeedStatus } from '../shell/services.ts';
import type { Panel } from '../workspace/panel.ts';
import './details.css';

const INTERVAL = 2_000;
const FINE_DECIMALS = 2;

type Fact = readonly [name: string, value: unknown];

/** The state of one instrument in the analysis. Its price is in the header of the page. */
export function mount(panel: Panel): void {
  const body = make('div', 'scroll stack padded details-sections');
  Object.assign(body, { tabIndex: 0, role: 'group', ariaLabel: 'Key stats' });
  panel.root.append(body);
  panel.status('empty', 'Select an instrument.');
  panel.whileShowing((symbol, until) => {
    let state: InstrumentState = { symbol };
    const showBody = inTurn(() => until.aborted || render(sections(state), body));
    const showEmpty = (): void => panel.status('empty', `${symbol} has not traded yet.`);
    const load = async (): Promise<void> => {
      state = await fetchState(symbol, until);
      showBody();
      return state.session?.last === undefined && Object.keys(state.quote ?? {}).length === 0
        ? showEmpty()
        : panel.status('ready');
    };
    render(nothing, body);
    panel.status('loading');
    showFeedStatus(panel, until);
    poll(INTERVAL, load, until, (error) =>
      error instanceof Problem && error.status === 404 ? showEmpty() : panel.status('stale'),
    );
  });
}

function sections(state: InstrumentState): unknown {
  const { session = {}, quote = {}, index, signals = [] } = state;
  const { start } = session;
  const company = companies.value.get(state.symbol);
  const exactly = (name: string, text: string | undefined): Fact => [name, text && formatPrice(text)];
  return [
    extendedHours('After hours', state.postmarket),
    extendedHours('Pre-market', state.premarket),
    section('Session', [
      exactly('Previous close', session.previousClose),
      exactly('Open', session.open),
      exactly('High', session.high),
      exactly('Low', session.low),
      exactly('Close', state.postmarket && session.close),
      ['VWAP', session.vwap && fine(session.vwap, state)],
      ['Volume', session.volume && formatQuantity(session.volume)],
      ['Trades', session.trades ? formatPlain(session.trades, 0) : undefined],
      [isDaily() ? 'Date' : 'Day start', start && (isDaily() ? formatTradingDate : formatMinute)(start)],
      ['Index', percent(index?.return)],
      ['vs. index', percent(index?.relative)],
    ]),
    section('Company', [
      ['Name', company?.name || undefined],
      ['Sector', company?.sector || undefined],
      ['Currency', company?.currency || undefined],
    ]),
    section('Quote', [
      exactly('Bid', quote.bid),
      exactly('Ask', quote.ask),
      ['Mid', quote.mid && fine(quote.mid, state)],
      exactly('Spread', quote.spread),
    ]),
    section(
      'Signals',
      signals.map(({ engine, class: name }) => [
        engine,
        html`<span class=${directionOf(name)}>${sign(directionOf(name))} ${humanise(name)}</span>`,
      ]),
    ),
  ];
}

function extendedHours(title: string, { price, changePercent, volume }: InstrumentState['premarket'] = {}): unknown {
  return section(title, [
    ['Price', price && formatPrice(price)],
    ['Change', changePercent && percent(Number(changePercent) / 100)],
    ['Volume', volume && formatQuantity(volume)],
  ]);
}

/** Leaves out unknown values, and a section that has none. */
function section(title: string, figures: readonly Fact[]): unknown {
  return figures.every(([, value]) => value === undefined)
    ? nothing
    : html`<div>
        <h2 class="caption">${title}</h2>
        ${facts(figures)}
      </div>`;
}

function percent(fraction: number | undefined): unknown {
  const text = fraction === undefined ? undefined : formatPercent(fraction);
  return text && html`<span class="number ${wayOf(text)}">${text}</span>`;
}

/** Formats an average with two decimals more than the price. */
function fine(text: string, state: InstrumentState): string {
  return formatPrice(roundDecimal(text, decimalsOf(withoutPadding(state.session?.last ?? '0.00')) + FINE_DECIMALS));
}
