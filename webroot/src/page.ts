import { systemClock } from '../../clients/typescript/src/bourse.ts';
import { BookPanel } from './book/book-panel.ts';
import { ChartPanel } from './chart/chart-panel.ts';
import { openFeed } from './connection/bridge.ts';
import type { RowSubscription, Subscription } from './connection/feed.ts';
import { DetailsPanel } from './details/details-panel.ts';
import { decimalsOf, parseDecimal } from './format/number.ts';
import { SignalLog } from './frame/signals.ts';
import type { SignalPart } from './frame/wire.ts';
import { asSignalPart, fetchConfiguration, fetchSignals, type InstrumentState } from './rest.ts';
import { formatAddress, parseAddress } from './shell/address.ts';
import { Keyboard } from './shell/keyboard.ts';
import { publish, type Diagnostics } from './shell/diagnostics.ts';
import { byId } from './shell/dom.ts';
import { StatusBar } from './shell/status.ts';
import { Tabs } from './shell/tabs.ts';
import { ThemeSwitch } from './shell/theme.ts';
import { SignalsPanel } from './signals/signals-panel.ts';
import { TradePanel } from './trading/trade-panel.ts';
import { Watchlist } from './watchlist/watchlist.ts';

const STATUS_INTERVAL = 250;
const SIGNALS_AT_START = 100;

/** Connects the parts of the page, and knows which of them are visible. */
export class Page {
  private readonly feed = openFeed();
  private readonly rows: RowSubscription = this.feed.rows({ symbols: [] }, (_, changed) => {
    this.watchlist.changed(changed);
    this.status.time(this.feed.time);
    this.chooseFirst();
  });
  private readonly market = this.rows.market;
  private bars: Subscription | undefined;
  private readonly log = new SignalLog();
  /** Signals of the selected instrument. In the log of all signals, they would soon be dropped. */
  private readonly chosenLog = new SignalLog();
  private readonly status = new StatusBar();
  private readonly tabs = new Tabs(() => this.updateView());
  private readonly link = this.feed.link;
  private readonly chart = new ChartPanel({
    chartWanted: () => this.chartWanted(),
    signals: () => this.chosenLog.all(),
  });
  private readonly book = new BookPanel({
    priceChosen: (price) => this.priceChosen(price),
  });
  private readonly details = new DetailsPanel({
    stateLoaded: (state) => this.stateLoaded(state),
    isWanted: () => !document.hidden && this.link.health.phase !== 'lost' && this.shows('details', 'chart'),
  });
  private readonly signals = new SignalsPanel(this.log, this.chosenLog, (symbol) => this.choose(symbol));
  private readonly watchlist = new Watchlist(this.market, {
    rowsWanted: () => this.updateView(),
    choose: (symbol) => this.choose(symbol),
  });
  private readonly theme = new ThemeSwitch(() => this.chart.recolour());
  /** Present if the page can trade. */
  private trade: TradePanel | undefined;
  private isStarted = false;
  private charted = '';
  private sampled = { frames: 0, bytes: 0, at: 0 };

  start(): void {
    new Keyboard({
      search: () => this.searchWanted(),
      theme: () => this.theme.step(),
      stepPeriod: (step) => this.chart.stepPeriod(step),
      book: () => this.bookFocused(),
      order: () => this.ticketFocused(),
    });
    publish(() => this.diagnostics());
    this.takeAddress();
    addEventListener('hashchange', () => this.takeAddress());
    addEventListener('online', () => this.link.retryNow());
    byId('retry').addEventListener('click', () => this.link.retryNow());
    document.addEventListener('visibilitychange', () => this.visibilityChanged());
    this.isStarted = true;
    this.updateView();
    this.feed.status(() => this.fetchMissedSignals());
    this.feed.signals((signals, skipped) => {
      this.log.add(signals, skipped);
      this.takeChosen(signals);
    });
    this.openExchange();
    setInterval(() => this.showStatus(), STATUS_INTERVAL);
  }

  /** Selects an instrument. A narrow screen then shows the chart. */
  private choose(symbol: string): void {
    this.take(symbol);
    if (this.tabs.isNarrow) {
      this.tabs.select('chart');
    }
  }

  private take(symbol: string): void {
    if (symbol !== this.chart.symbol) {
      this.chosenLog.clear();
    }
    this.watchlist.setChosen(symbol);
    this.details.choose(symbol);
    this.book.choose(symbol);
    this.trade?.choose(symbol);
    this.chart.choose(symbol);
    this.takeChosen(this.log.all());
  }

  /** Selects the first instrument if there is no selection. */
  private chooseFirst(): void {
    if (this.chart.symbol === undefined && this.market.count > 0) {
      this.take(this.market.columns.symbol[0] as string);
    }
  }

  private chartWanted(): void {
    byId('refusal').hidden = true;
    const { symbol, period } = this.chart;
    if (symbol !== undefined) {
      history.replaceState(null, '', formatAddress(symbol, period));
      this.fetchSignalsOf(symbol);
    }
    this.updateView();
  }

  private takeAddress(): void {
    const { symbol, period } = parseAddress(location.hash);
    if (period !== undefined) {
      this.chart.setPeriod(period);
    }
    if (symbol !== undefined) {
      this.choose(symbol);
    }
  }

  /** Adds the signals of the selected instrument to their log. */
  private takeChosen(signals: readonly SignalPart[]): void {
    const chosen = signals.filter((signal) => signal.symbol === this.chart.symbol);
    if (this.chosenLog.add(chosen) > 0) {
      this.chart.markSignals();
    }
    this.signals.changed();
  }

  private fetchMissedSignals(): void {
    fetchSignals(SIGNALS_AT_START)
      .then((signals) => {
        this.log.add(signals);
        this.takeChosen(signals);
      })
      .catch((error: unknown) => console.error('signals:', error));
  }

  private fetchSignalsOf(symbol: string): void {
    fetchSignals(SIGNALS_AT_START, symbol)
      .then((signals) => this.takeChosen(signals))
      .catch((error: unknown) => console.error(`signals of ${symbol}:`, error));
  }

  private stateLoaded(state: InstrumentState): void {
    this.takeChosen((state.signals ?? []).map(asSignalPart));
    const open = state.session?.open;
    const scaled = open === undefined ? undefined : parseDecimal(open, decimalsOf(open));
    if (scaled !== undefined) {
      this.chart.setSessionOpen(state.symbol, scaled);
    }
  }

  private searchWanted(): void {
    this.tabs.select('markets');
    this.watchlist.focusSearch();
  }

  private bookFocused(): void {
    this.tabs.select('book');
    this.book.focus();
  }

  private openExchange(): void {
    fetchConfiguration()
      .then(({ trading, orderBooks, demo, notice }) => {
        byId('notice').hidden = notice === undefined;
        byId('notice').textContent = notice ?? '';
        this.book.open(orderBooks);
        if (trading) {
          this.trade = new TradePanel(demo);
          this.trade.choose(this.chart.symbol ?? '');
          this.tabs.add('trade');
        }
      })
      .catch((error: unknown) => console.error('configuration:', error));
  }

  private priceChosen(price: string): void {
    if (this.trade?.canTrade === true) {
      this.trade.takePrice(price);
      if (this.tabs.isNarrow) {
        this.tabs.select('trade');
      }
    }
  }

  private ticketFocused(): void {
    if (this.trade !== undefined) {
      this.tabs.select('trade');
      this.trade.focus();
    }
  }

  private visibilityChanged(): void {
    this.updateView();
    if (!document.hidden) {
      this.link.retryNow();
      this.fetchMissedSignals();
    }
  }

  private shows(...tabs: readonly Parameters<Tabs['shows']>[0][]): boolean {
    return !document.hidden && tabs.some((tab) => this.tabs.shows(tab));
  }

  /** Sends the view to the server. Hidden panels get no data. */
  private updateView(): void {
    if (!this.isStarted) {
      return;
    }
    const wanted = this.chart.wanted();
    if (wanted !== null && JSON.stringify(wanted) !== this.charted) {
      this.charted = JSON.stringify(wanted);
      this.bars?.close();
      this.bars = this.feed.chart(wanted, (part) => this.chart.apply(part));
    }
    this.book.setVisible(this.shows('book'));
    this.rows.change(this.watchlist.rows());
  }

  private showStatus(): void {
    const now = systemClock.now();
    const { retryAt, health } = this.link;
    this.status.show(health, retryAt === undefined ? undefined : retryAt - now, now);
    this.showTitle();
    const elapsed = (now - this.sampled.at) / 1000;
    if (elapsed >= 1) {
      const { frames, bytes } = this.link.counters;
      this.status.rate((frames - this.sampled.frames) / elapsed, (bytes - this.sampled.bytes) / elapsed);
      this.sampled = { frames, bytes, at: now };
    }
  }

  /** Shows instrument, price and connection problems in the title. */
  private showTitle(): void {
    const { phase } = this.link.health;
    const trouble = phase === 'lost' || phase === 'stale' ? `(${phase}) ` : '';
    const title = this.chart.symbol === undefined ? 'Bourse' : `${this.chart.symbol} ${this.chart.lastText} · Bourse`;
    if (document.title !== trouble + title) {
      document.title = trouble + title;
    }
  }

  private diagnostics(): Diagnostics {
    return {
      ...this.link.counters,
      connection: this.link.health.phase,
      rowsShown: this.watchlist.shown,
      rowElements: this.watchlist.list.rowElements,
      total: this.market.total,
      signals: this.log.taken,
      signalsSkipped: this.log.skipped,
      bars: this.chart.length,
      book: this.book.state,
      bookNumber: this.book.number,
      bookDepth: this.book.depth,
      levels: this.book.levels,
      bookParts: this.book.parts,
      bookGaps: this.book.gaps,
      trades: this.book.tradeCount,
      trading: this.trade?.state ?? 'none',
      openOrders: this.trade?.blotter.orders.size ?? 0,
      executions: this.trade?.blotter.executions.length ?? 0,
      chosen: this.chart.symbol,
      period: this.chart.period,
      theme: this.theme.current,
      view: this.feed.view,
    };
  }
}
