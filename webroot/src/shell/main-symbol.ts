import { Problem } from '../../../clients/typescript/src/bourse.ts';
import { tookEffect } from '../actions/applied.ts';
import { termsText } from '../actions/terms.ts';
import type { MarketWindow } from '../frame/market.ts';
import { closeOn } from '../kit/schedule.ts';
import { stored } from '../kit/storage.ts';
import { toast } from '../kit/toast.ts';
import { during } from '../kit/value.ts';
import { server } from '../rest.ts';
import { isOwnWindow, mainGroup } from '../workspace/links.ts';
import { parseAddress } from './address.ts';
import { companies, configuration, currencies, feed, NOT_LOADED } from './services.ts';

/** Enough rows to get past derived topics such as the index. */
const CANDIDATES = 20;

/** An address without a symbol opens the instrument of the last visit. */
const lastSymbol = stored('symbol', '');

/** Keeps the instrument of the first link colour, the address and the title of the page in step. */
export function followAddress(): void {
  addEventListener('hashchange', () => void readAddress((symbol) => mainGroup.send({ symbol })));
  void readAddress(startWith);
  tookEffect.on((action) => {
    if (action.symbol === mainGroup.symbol.value) {
      toast(
        action.type === 'symbol-change' ? termsText(action) : `${action.symbol} ${action.type}: ${termsText(action)}`,
      );
    }
  });
  during(mainGroup.symbol, (symbol, until) => {
    if (symbol !== undefined) {
      writeAddress(symbol);
      lastSymbol.set(symbol);
      closeOn(
        until,
        feed.status(({ phase }) => {
          document.title = `${phase === 'lost' ? '(disconnected) ' : phase === 'stale' ? '(delayed) ' : ''}${symbol} · Bourse`;
        }),
      );
    }
  });
}

function writeAddress(symbol: string): void {
  history.replaceState(null, '', location.hash.replace(/^[^/]*/, `#${encodeURIComponent(symbol)}`));
}

/**
 * The address with which a window has started is older than any choice that was made while it loaded. The other windows
 * follow it only if the user has just entered it, and not for a new window, a reload or a copy of the tab.
 */
function startWith(symbol: string): void {
  const [visit] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  if (mainGroup.symbol.value === undefined && !isOwnWindow && visit?.type === 'navigate') {
    mainGroup.send({ symbol });
  } else {
    mainGroup.symbol.set(mainGroup.symbol.value ?? symbol);
  }
}

/** An unknown symbol never reaches the panels, so the user gets one message. */
async function readAddress(select: (symbol: string) => void): Promise<void> {
  const { symbol } = parseAddress(location.hash);
  if (symbol !== undefined) {
    for (const spelling of new Set([symbol, symbol.toUpperCase()])) {
      if (await exists(spelling)) {
        return select(spelling);
      }
    }
    toast(`Symbol ${symbol} not found.`, 'warning');
  }
  const last = lastSymbol.value;
  if (mainGroup.symbol.value === undefined && last !== '' && (await exists(last))) {
    mainGroup.symbol.set(mainGroup.symbol.value ?? last);
  }
  if (mainGroup.symbol.value === undefined) {
    selectFirst();
  } else {
    writeAddress(mainGroup.symbol.value);
  }
}

/** The analysis knows a listed instrument only after its first trade. If the server fails, the symbol is accepted. */
async function exists(symbol: string): Promise<boolean> {
  const name = encodeURIComponent(symbol);
  const answers = (path: string): Promise<boolean> =>
    server.call('GET', path).then(
      () => true,
      (error: unknown) => !(error instanceof Problem && [400, 404].includes(error.status)),
    );
  return (
    (await answers(`v1/analysis/states/${name}`)) ||
    (configuration.value.orderBooks && answers(`v1/marketdata/trades?limit=1&symbol=${name}`))
  );
}

/** Selects the featured instrument, or else the one with the highest turnover in the main currency. */
function selectFirst(): void {
  const { symbol } = mainGroup;
  symbol.set(configuration.value.featured);
  const selected = new AbortController();
  const select = ({ count, columns }: MarketWindow): void => {
    const isReal = (name: string, place: number): boolean =>
      place < count && !name.startsWith('^') && (configuration.value.orderBooks || columns.version[place] !== 0);
    symbol.set(symbol.value ?? columns.symbol.find(isReal));
  };
  during(
    companies,
    (known, until) => {
      const query = { search: '', sort: 'turnover', descending: true } as const;
      // The second query is for a main currency that has no ticks yet.
      for (const currency of known === NOT_LOADED ? [] : [...currencies().slice(0, 1), '']) {
        closeOn(until, feed.rows({ ...query, currency, offset: 0, limit: CANDIDATES }, select));
      }
    },
    selected.signal,
  );
  symbol.watch((chosen) => chosen !== undefined && selected.abort(), selected.signal);
}
