import { html, nothing, render } from 'lit';
import { formatPercent, formatScaled, wayOf } from '../format/number.ts';
import type { Summary } from '../frame/wire.ts';
import { inTurn } from '../kit/schedule.ts';
import { mainGroup } from '../workspace/links.ts';
import { configuration, feed } from './services.ts';

const SIMULATED = 'This exchange is a simulation on a real matching engine. No real money is involved.';

/** The market at a glance, in the header. */
export function mountSummary(root: HTMLElement): void {
  let newest: Partial<Summary> = {};
  render(figures(newest), root);
  // Best and worst are buttons, so they must not change under the pointer.
  const show = inTurn(() => root.querySelector('button:hover') ?? render(figures(newest), root));
  feed.summary((summary) => {
    newest = summary;
    show();
  });
}

function figures({ tradesPerSecond, index, best, worst }: Partial<Summary>): unknown {
  const simulated = html`<p class="summary-figure" title=${SIMULATED}>
    <small>Exchange</small><b class="warn">Simulated</b>
  </p>`;
  return html`${configuration.value.simulated ? simulated : nothing}
    <p class="summary-figure">
      <small>Trades/s</small><span class="number">${tradesPerSecond?.toLocaleString('en-US') ?? '–'}</span>
    </p>
    <p class="summary-figure wide">
      <small>Index</small
      ><span class="number">${index ? html`${formatScaled(index.level, 2)} ${change(index)}` : '–'}</span>
    </p>
    ${mover('Best', best)} ${mover('Worst', worst)}`;
}

function mover(label: string, stock: Summary['best']): unknown {
  return html`<button
    type="button"
    class="summary-figure wide"
    @click=${() => stock && mainGroup.send({ symbol: stock.symbol })}
  >
    <small>${label}</small><span>${stock ? html`${stock.symbol} ${change(stock)}` : '–'}</span>
  </button>`;
}

function change({ change: basisPoints }: { readonly change: number }): unknown {
  const text = formatPercent(basisPoints / 10_000);
  return html`<span class="number ${wayOf(text)}">${text}</span>`;
}
