import { html, nothing, render } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { symbolLabel } from '../companies.ts';
import { formatMinute, formatRecent } from '../format/time.ts';
import { segments } from '../kit/controls.ts';
import { holding, holdRows } from '../kit/hold.ts';
import { inTurn, poll } from '../kit/schedule.ts';
import { during, Value } from '../kit/value.ts';
import { marketTime } from '../market-time.ts';
import { fetchNews, type NewsItem } from '../rest.ts';
import { showFeedStatus } from '../shell/services.ts';
import type { Panel } from '../workspace/panel.ts';
import { newsSpan } from './span.ts';
import './news.css';

const LIMIT = 50;
const PAUSE = 2_000;

/** The newest items of all instruments or of the selected one. A click opens the chart at the moment of the item. */
export function mount(panel: Panel): void {
  const scope = panel.setting<'all' | 'selected'>('scope', 'all');
  const filter = new Value<string | undefined>(undefined);
  const list = Object.assign(panel.root.ownerDocument.createElement('ul'), {
    className: 'scroll news',
    tabIndex: 0,
    ariaLabel: 'Headlines',
  });
  const isHeld = holding(list);
  let latest: readonly NewsItem[] = [];
  let shown = latest;

  const draw = (): void => {
    const { rows, waiting } = holdRows(isHeld.value && shown.length > 0 ? shown : latest, latest, keyOf);
    shown = rows;
    const options = [
      { value: 'all', label: 'All' },
      { value: 'selected', label: panel.symbol.value ?? 'Selected' },
    ] as const;
    const toolbar = html`<div class="toolbar">
      ${segments<'all' | 'selected'>({ label: 'Instruments', options, value: scope.value, change: (value) => scope.set(value) })}
      <span class="gap"></span>
      ${waiting > 0 ? html`<span class="badge" data-testid="waiting">${waiting} new</span>` : nothing}
    </div>`;
    render(html`${toolbar}${list}`, panel.root);
    render(
      repeat(rows, keyOf, (item) => row(item, panel)),
      list,
    );
  };
  const follow = (symbol: string | undefined, until: AbortSignal): void => {
    shown = latest = [];
    panel.status('loading');
    const drawInTurn = inTurn(draw);
    const load = async (): Promise<void> => {
      latest = await fetchNews(symbol, LIMIT, until);
      if (latest.length > 0) {
        panel.status('ready');
      } else {
        panel.status('empty', symbol === undefined ? 'No news yet.' : `No news for ${symbol}.`);
      }
      drawInTurn();
    };
    poll(PAUSE, load, until, () => panel.status('disconnected'));
  };
  const choose = (): void => {
    filter.set(scope.value === 'all' ? undefined : panel.symbol.value);
    draw();
  };

  panel.whileVisible((until) => {
    scope.watch(choose, until);
    panel.symbol.watch(choose, until);
    during(filter, follow, until);
    isHeld.watch(draw, until);
    showFeedStatus(panel, until);
  });
}

function keyOf({ vendor, id }: NewsItem): string {
  return `${vendor},${id}`;
}

function row(item: NewsItem, panel: Panel): unknown {
  const { vendor, time, symbols, headline, summary, url, simulated } = item;
  const reveal = (symbol = symbols.find((each) => each === panel.symbol.value) ?? symbols[0]): void =>
    symbol === undefined ? undefined : panel.reveal(newsSpan(symbol, item));
  const clicked = ({ target }: Event): unknown => (target as Element).closest('a, button') ?? reveal();
  const button = (symbol: string): unknown =>
    html`<button type="button" aria-current=${symbol === panel.symbol.value} @click=${() => reveal(symbol)}>
      ${symbolLabel(symbol)}
    </button>`;
  return html`<li data-testid="news-item" @click=${clicked}>
    <div>
      ${symbols.map(button)}
      <span class="gap"></span>
      <span class="quiet">${simulated ? 'Simulated' : vendor}</span>
      <span class="number quiet" title=${formatMinute(time)}>${formatRecent(time, marketTime())}</span>
    </div>
    <p>
      ${url === undefined ? headline : html`<a href=${url} target="_blank" rel="noopener noreferrer">${headline}</a>`}
    </p>
    ${summary && html`<p class="quiet">${summary}</p>`}
  </li>`;
}
