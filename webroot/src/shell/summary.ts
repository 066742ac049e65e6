import { html, nothing, render } from 'lit';
import { briefName } from '../companies.ts';
import { formatPercent, formatPlain, formatScaled, wayOf } from '../format/number.ts';
import type { Summary } from '../frame/wire.ts';
import { inTurn } from '../kit/schedule.ts';
import { mainGroup } from '../workspace/links.ts';
import { configuration, formatFeedTime, summary } from './services.ts';

const SIMULATED = 'This exchange is a simulation on a real matching engine. No real money is involved.';

/** The market at a glance, in the line at the bottom. */
export function mountSummary(root: HTMLElement): void {
  let newest: Partial<Summary> = {};
  render(figures(newest), root);
  // Best and worst are buttons, so they must not change under the pointer.
  const show = inTurn(() => root.querySelector('button:hover') ?? render(figures(newest), root));
  summary.watch((next) => {
    newest = next ?? {};
    show();
  });
}

function figures({ tradesPerSecond, lastTick, index, best, worst }: Partial<Summary>): unknown {
  // A feed that updates once a minute has no meaningful rate per second.
  const [label, activity] = configuration.value.orderBooks
    ? ['Trades/s', formatPlain(tradesPerSecond, 0)]
    : ['Updated', lastTick === undefined ? '–' : formatFeedTime(lastTick)];
  return html`${configuration.value.simulated ? html`<b class="warn" title=${SIMULATED}>Simulated market</b>` : nothing}
    <p class="summary-figure rate">${label} <span class="number">${activity}</span></p>
    <p class="summary-figure wide">
      Index <span class="number">${index ? html`${formatScaled(index.level, 2)} ${change(index)}` : '–'}</span>
    </p>
    ${mover('Best', best)} ${mover('Worst', worst)}`;
}

function mover(label: string, stock: Summary['best']): unknown {
  return html`<button
    type="button"
    class="summary-figure wide"
    @click=${() => stock && mainGroup.send({ symbol: stock.symbol })}
  >
    ${label} <span>${stock ? html`${briefName(stock.symbol) || stock.symbol} ${change(stock)}` : '–'}</span>
  </button>`;
}

function change({ change: basisPoints }: { readonly change: number }): unknown {
  const text = formatPercent(basisPoints / 10_000);
  return html`<span class="number ${wayOf(text)}">${text}</span>`;
}
