import { Bourse, pathOf, type Schema } from '../../clients/typescript/src/bourse.ts';
import type { SignalPart } from './frame/wire.ts';
import { decimalsOf, parseDecimal } from './format/number.ts';
import { Value } from './kit/value.ts';

/* Requests of the REST API. Prices and sizes are decimal texts. Unknown values are absent. */

export type InstrumentState = Schema<'State'>;
export type NewsItem = Schema<'NewsItem'>;

/** The session that reads market data and signals, and the paths that need it. Undefined for anonymous reads. */
export const reader = new Value<{ readonly session: Bourse['session']; readonly paths: RegExp } | undefined>(undefined);

/** Reads market data and signals. Panels that need an answer ask again by themselves. */
export const server = new Bourse(undefined, {
  timeout: 0,
  sessionFor: ({ pathname }) => (reader.value?.paths.test(pathname) ? reader.value.session : undefined),
});

/** The services at the address of the page, besides the analysis. */
export interface Configuration {
  /** A private server requires a login, and a public one shows formulas only to operators. Absent for local use. */
  readonly access?: 'private' | 'public';
  /** Whether users can sign in, for server-side alerts and the console. */
  readonly signIn: boolean;
  /** Whether the page can trade. */
  readonly trading: boolean;
  /** Whether there are order books. */
  readonly orderBooks: boolean;
  /** Whether users can get a demo account with one click. */
  readonly demo: boolean;
  /** Whether the market is simulated. */
  readonly simulated?: boolean;
  /** The instrument to show first. */
  readonly featured?: string;
  /** A text that all users must see, such as the time of a restored exchange. */
  readonly notice?: string;
  /** Present while the server sets up its market. The other fields are not final then. */
  readonly starting?: { readonly text: string; readonly number: number; readonly steps: number };
  /** Present in a sandbox. Each reset or restore begins another run. The market's time is in milliseconds. */
  readonly sandbox?: { readonly run: string; readonly time: number };
}

export async function fetchConfiguration(): Promise<Configuration> {
  return server.call('GET', 'config.json') as Promise<Configuration>;
}

export async function fetchState(symbol: string, abort: AbortSignal): Promise<InstrumentState> {
  const path = `v1/analysis/states/${encodeURIComponent(symbol)}` as const;
  const state = await server.call('GET', path, undefined, { signal: abort });
  const { session, ticks, signals } = state;
  return {
    ...state,
    ...(session && { session: { ...session, ...(session.start && { start: millis(session.start) }) } }),
    ...(ticks && { ticks: ticks.map((tick) => ({ ...tick, time: millis(tick.time) })) }),
    ...(signals && { signals: signals.map((signal) => ({ ...signal, time: millis(signal.time) })) }),
  };
}

/** Returns the newest signals of all instruments or of one, oldest first, in the form of frames. */
export async function fetchSignals(
  limit: number,
  symbol?: string,
  neutral = false,
  engine = '',
): Promise<readonly SignalPart[]> {
  const path = pathOf('v1/analysis/signals', {
    limit,
    neutral: String(neutral),
    ...(symbol === undefined ? {} : { symbol }),
    ...(engine === '' ? {} : { engine }),
  });
  const answer = await server.call('GET', path);
  return answer.signals.map((signal) => asSignalPart({ ...signal, time: millis(signal.time) })).reverse();
}

/** Returns the news of an instrument or of all, newest first. */
export async function fetchNews(
  symbol: string | undefined,
  limit: number,
  abort: AbortSignal,
): Promise<readonly NewsItem[]> {
  const path = pathOf('v1/analysis/news', symbol === undefined ? { limit } : { symbol, limit });
  const { items } = await server.call('GET', path, undefined, { signal: abort });
  return items.map((item) => ({ ...item, time: millis(item.time) }));
}

export function asSignalPart(signal: Schema<'Signal'>): SignalPart {
  const { price: text, ...rest } = signal;
  const priceDecimals = text === undefined ? 0 : decimalsOf(text);
  const price = text === undefined ? undefined : parseDecimal(text, priceDecimals);
  return price === undefined ? rest : { ...rest, price, priceDecimals };
}

/** Converts microseconds of the API to milliseconds. */
function millis(micros: number): number {
  return Math.floor(micros / 1_000);
}
