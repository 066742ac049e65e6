import { html, nothing, render } from 'lit';
import type { Phase } from '../connection/health.ts';
import { formatBrief, formatCompact, formatPercent, formatSigned, wayOf } from '../format/number.ts';
import { humanise } from '../format/word.ts';
import type { MarketWindow } from '../frame/market.ts';
import { icon } from '../kit/controls.ts';
import { closeOn, inTurn } from '../kit/schedule.ts';
import { during } from '../kit/value.ts';
import { markets } from '../market/markets.ts';
import { mainGroup } from '../workspace/links.ts';
import { lastPrice } from './last-price.ts';
import { companies, configuration, feed } from './services.ts';

/** The page's instrument in the header: its name, price, change, range, volume and phase. */
export function mountInstrument(root: HTMLElement, search: () => void): void {
  during(mainGroup.symbol, (symbol, until) => {
    if (symbol === undefined) {
      return;
    }
    let connection: Phase = 'connecting';
    let traded = '';
    const draw = (): void => {
      root.classList.toggle('old', connection === 'lost');
      render(
        [name(symbol, search), figures(rows.market, companies.value.get(symbol)?.currency), badge(symbol, connection)],
        root,
      );
    };
    const show = inTurn(() => until.aborted || draw());
    const rows = feed.rows({ symbols: [symbol] }, show);
    const status = feed.status(({ phase }) => {
      connection = phase;
      show();
    });
    [rows, status].forEach((subscription) => closeOn(until, subscription));
    companies.watch(show, until);
    if (configuration.value.orderBooks) {
      // Most changes of a book leave the header as it is.
      const stop = markets.watch(symbol, ({ last, phase }) => traded !== (traded = `${last} ${phase}`) && show());
      closeOn(until, stop);
    }
    draw();
  });
}

function name(symbol: string, search: () => void): unknown {
  return html`<button type="button" class="instrument-name" title="Symbol search (/)" @click=${search}>
    <b><span data-testid="instrument-symbol">${symbol}</span>${icon('search')}</b>
    <small>${companies.value.get(symbol)?.name}</small>
  </button>`;
}

function figures(row: MarketWindow, currency: string | undefined): unknown {
  const { columns } = row;
  const last = row.count === 0 || columns.version[0] === 0 ? Number.NaN : lastPrice(row, 0);
  if (Number.isNaN(last)) {
    return html`<strong class="instrument-price quiet">–</strong>`;
  }
  const first = (column: ArrayLike<number>): number => column[0] as number;
  const [decimals, before, volume] = [
    first(columns.priceDecimals),
    first(columns.previousClose),
    first(columns.volume),
  ];
  // The exchange's last trade can be ahead of the analysis. A feed's can be outside the regular session.
  const ahead = configuration.value.orderBooks ? [last] : [];
  const [low, high] = [Math.min(first(columns.low), ...ahead), Math.max(first(columns.high), ...ahead)];
  const fraction = (last - before) / Math.abs(before);
  const change = formatSigned(last - before, decimals);
  return html`<strong class="instrument-price number" data-testid="instrument-last"
      >${formatBrief(last, decimals)}</strong
    >
    ${currency && !configuration.value.trading ? html`<small class="quiet">${currency}</small>` : nothing}
    <p
      class="instrument-change number ${wayOf(change)}"
      title="Change from previous close"
      data-testid="instrument-change"
    >
      ${Number.isFinite(fraction) ? html`<span>${change}</span> <span>${formatPercent(fraction)}</span>` : nothing}
    </p>
    <dl class="instrument-day number">
      ${fact('Range', low, () => `${formatBrief(low, decimals)} – ${formatBrief(high, decimals)}`)}
      ${fact('Volume', volume, () => formatCompact(volume, first(columns.sizeDecimals)))}
    </dl>`;
}

function fact(title: string, value: number, text: () => string): unknown {
  return html`<div>
    <dt>${title}</dt>
    <dd>${Number.isNaN(value) ? '–' : text()}</dd>
  </div>`;
}

/** An instrument that is only analysed has no phase. */
function badge(symbol: string, connection: Phase): unknown {
  const phase = connection === 'lost' ? 'offline' : (markets.get(symbol)?.phase ?? '');
  const [text, tone] = phase === 'continuous' ? ['Open', 'up'] : [humanise(phase.replaceAll('-', '_')), 'warn'];
  return phase === '' ? nothing : html`<span class="badge ${tone}" data-testid="instrument-phase">${text}</span>`;
}
