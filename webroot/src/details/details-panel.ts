import { Problem } from '../../../clients/typescript/src/bourse.ts';
import { decimalsOf, formatDecimal, formatPercent, roundDecimal, wayOf, withoutPadding } from '../format/number.ts';
import { formatMillis, formatMinute } from '../format/time.ts';
import { directionOf, humanise, sign } from '../format/word.ts';
import { fetchNews, fetchState, type Average, type InstrumentState, type RestTick } from '../rest.ts';
import { byId, make, setText } from '../shell/dom.ts';
import { NewsList } from './news-list.ts';

const INTERVAL = 2_000;
const NOTHING = '\u2013';
const FINE_DECIMALS = 2;
const NEWS_SHOWN = 20;
const TICKS_SHOWN = 50;

export interface DetailsListener {
  stateLoaded(state: InstrumentState): void;
  /** Whether the panel is visible and the server is connected. */
  isWanted(): boolean;
}

/** The complete state of the selected instrument, requested by REST every 2 s while the panel is visible. */
export class DetailsPanel {
  private readonly news = new NewsList();
  private symbol: string | undefined;
  private abort = new AbortController();
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly listener: DetailsListener) {
    this.schedule();
  }

  choose(symbol: string): void {
    if (symbol !== this.symbol) {
      this.symbol = symbol;
      setText(byId('details-symbol'), symbol);
      this.show(undefined);
      this.news.show([]);
      this.refresh();
    }
  }

  /** Requests the state now. */
  refresh(): void {
    clearTimeout(this.timer);
    this.abort.abort();
    this.abort = new AbortController();
    void this.load(this.abort.signal);
  }

  private schedule(): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.refresh(), INTERVAL);
  }

  private async load(abort: AbortSignal): Promise<void> {
    const symbol = this.symbol;
    if (symbol === undefined || !this.listener.isWanted()) {
      this.schedule();
      return;
    }
    try {
      const news = fetchNews(symbol, NEWS_SHOWN, abort).then((items) => this.news.show(items));
      const [state] = await Promise.all([fetchState(symbol, abort), news]);
      if (symbol === this.symbol) {
        this.listener.stateLoaded(state);
        this.show(state);
        this.note('');
      }
    } catch (error) {
      if (abort.aborted) {
        return;
      }
      this.note(error instanceof Problem ? error.message : String(error));
    }
    this.schedule();
  }

  private note(text: string): void {
    setText(byId('details-note'), text);
  }

  private show(state: InstrumentState | undefined): void {
    this.showSession(state);
    this.showAverages(state?.averages ?? [], state);
    this.showSignals(state);
    this.showTicks(state?.ticks ?? []);
  }

  private showSession(state: InstrumentState | undefined): void {
    const session = state?.session;
    const put = (id: string, text: string | undefined): void => setText(byId(id), text ?? NOTHING);
    const price = (text: string | undefined): string | undefined => (text === undefined ? text : exact(text));
    put('d-open', price(session?.open));
    put('d-high', price(session?.high));
    put('d-low', price(session?.low));
    put('d-last', price(session?.last));
    put('d-vwap', session?.vwap === undefined ? undefined : fine(session.vwap, state));
    put('d-volume', price(session?.volume));
    put('d-trades', session?.trades?.toLocaleString('en-US'));
    const quote = state?.quote;
    byId('d-quote').hidden = quote === undefined;
    put('d-bid', price(quote?.bid));
    put('d-ask', price(quote?.ask));
    put('d-mid', quote?.mid === undefined ? undefined : fine(quote.mid, state));
    put('d-spread', price(quote?.spread));
    put('d-start', session?.start === undefined ? undefined : formatMinute(session.start));
    putSigned(byId('d-change'), session?.change);
    putFraction(byId('d-index'), state?.index?.return);
    putFraction(byId('d-relative'), state?.index?.relative);
  }

  /** Shows a row for each average, with the distance of the last price from it. */
  private showAverages(averages: readonly Average[], state: InstrumentState | undefined): void {
    const body = byId('averages');
    fit(body, averages.length, () => {
      const name = make('th', '');
      name.setAttribute('scope', 'row');
      return make('tr', '', name, make('td', 'number'), make('td', 'number'));
    });
    averages.forEach(({ kind, period, price }, index) => {
      const row = body.children[index] as HTMLElement;
      const [name, value, from] = row.children as unknown as [HTMLElement, HTMLElement, HTMLElement];
      row.dataset['testid'] = `average-${kind}-${period}`;
      setText(name, `${humanise(kind)} ${period}`);
      setText(value, price === undefined ? NOTHING : fine(price, state));
      putFraction(from, distance(state?.session?.last, price));
    });
  }

  private showSignals(state: InstrumentState | undefined): void {
    const signals = (state?.signals ?? []).map((signal) => {
      const direction = directionOf(signal.class);
      const text = `${sign(direction)} ${humanise(signal.class)}`;
      return make('li', '', make('span', 'engine', signal.engine), make('span', `what ${direction}`, text));
    });
    byId('d-signals').replaceChildren(...signals);
  }

  private showTicks(ticks: readonly RestTick[]): void {
    const body = byId('ticks');
    const shown = ticks.slice(0, TICKS_SHOWN);
    fit(body, shown.length, () => make('tr', '', make('td', 'number'), make('td', 'number'), make('td', 'number')));
    shown.forEach((tick, index) => {
      const cells = (body.children[index] as HTMLElement).children;
      const older = ticks[index + 1];
      const way = older === undefined ? 0 : Math.sign(Number(tick.price) - Number(older.price));
      const price = cells[1] as HTMLElement;
      setText(cells[0] as HTMLElement, formatMillis(tick.time));
      setText(price, `${way > 0 ? '▲ ' : way < 0 ? '▼ ' : ''}${exact(tick.price)}`);
      price.className = `number ${way > 0 ? 'up' : way < 0 ? 'down' : ''}`;
      setText(cells[2] as HTMLElement, exact(tick.quantity));
    });
  }
}

/** Adds or removes rows until the table body has `count`. */
function fit(body: HTMLElement, count: number, makeRow: () => HTMLElement): void {
  while (body.childElementCount > count) {
    body.lastElementChild?.remove();
  }
  while (body.childElementCount < count) {
    body.append(makeRow());
  }
}

/** Formats all digits of a number. Live feeds have eight decimals, which are mostly zeros. */
function exact(text: string): string {
  return formatDecimal(decimalsOf(text) < 8 ? text : withoutPadding(text));
}

/** Formats an average with two decimals more than the price. */
function fine(text: string, state: InstrumentState | undefined): string {
  return exact(roundDecimal(text, decimalsOf(state?.session?.last ?? '0.00') + FINE_DECIMALS));
}

/** Distance of the last price from the average, divided by the average. */
function distance(last: string | undefined, average: string | undefined): number | undefined {
  const from = Number(average);
  return last === undefined || average === undefined || from === 0 ? undefined : (Number(last) - from) / Math.abs(from);
}

function putSigned(element: HTMLElement, text: string | undefined): void {
  // Only the sign matters, so a double is exact enough.
  const value = text === undefined ? undefined : Number(text);
  const way = value === undefined || value === 0 ? 'flat' : value > 0 ? 'up' : 'down';
  setText(element, text === undefined ? NOTHING : (way === 'up' ? '+' : '') + exact(text));
  element.className = `number ${way}`;
}

function putFraction(element: HTMLElement, fraction: number | undefined): void {
  const text = fraction === undefined ? NOTHING : formatPercent(fraction);
  setText(element, text);
  element.className = `number ${wayOf(text)}`;
}
