import { html, nothing } from 'lit';
import { until } from 'lit/directives/until.js';
import { pathOf, type Schema } from '../../../clients/typescript/src/bourse.ts';
import { formatPercent, formatScaled, formatTrimmed, wayOf } from '../format/number.ts';
import { formatSecond } from '../format/time.ts';
import { humanise } from '../format/word.ts';
import type { SignalPart } from '../frame/wire.ts';
import { openDialog } from '../kit/dialog.ts';
import { decimalText } from '../market/scaled.ts';
import { server } from '../rest.ts';
import type { Panel } from '../workspace/panel.ts';
import { proof } from './proof.ts';
import { classLabel, reasonText } from './reason.ts';

/** With fewer cases, a median or a percentage would be mostly noise. */
const MIN_CASES = 5;

type Outcome = Schema<'SignalOutcomes'>['outcomes'][number];

/** Shows why a signal was sent, and what the price did after such signals before. */
export function explain(signal: SignalPart, panel: Panel): void {
  const { symbol, engine, version, time, price, priceDecimals = 0 } = signal;
  const query = { symbol, engine, version: String(version), class: signal.class, time: time * 1_000 };
  const earlier = server.call('GET', pathOf('v1/analysis/signals/outcomes', query)).then(
    ({ outcomes }) => outcomeTable(symbol, outcomes),
    (error: Error) => html`<p class="error" role="alert">${error.message}</p>`,
  );
  const mark = {
    time,
    price: price === undefined ? undefined : decimalText(price, priceDecimals),
    text: humanise(signal.class),
  };
  let checked: Promise<unknown> | undefined;
  void openDialog(`Signal of ${symbol}`, (close, update) => {
    const toggled = (event: Event): void => {
      checked = (event.target as HTMLDetailsElement).open ? proof(signal) : undefined;
      update();
    };
    const reveal = (): void => {
      close();
      panel.reveal({ symbol, from: time, to: time, marks: [mark] });
    };
    return html`<div class="signals-explanation">
        <div class="signals-headline">
          <p>
            <b>${classLabel(signal.class)}</b>
            ${price === undefined ? nothing : `at ${formatTrimmed(price, priceDecimals)}`}
          </p>
          <p class="signals-reason" data-testid="reason">${reasonText(signal.reason)}</p>
          <p class="quiet">${formatSecond(time)} · engine ${engine}, version ${version}</p>
        </div>
        <h3 class="caption">After such signals before</h3>
        <div class="signals-outcomes" aria-live="polite" data-testid="outcomes">
          ${until(earlier, html`<p class="quiet">Looking at earlier signals…</p>`)}
        </div>
        <details @toggle=${toggled}>
          <summary>Check the calculation</summary>
          <div class="signals-explanation" aria-live="polite">
            ${checked && until(checked, 'The engine is computing…')}
          </div>
        </details>
      </div>
      <div class="actions">
        <button type="button" class="button" autofocus @click=${reveal}>Show on the chart</button>
      </div>`;
  });
}

function outcomeTable(symbol: string, outcomes: readonly Outcome[]): unknown {
  if (outcomes.every(({ cases }) => cases === 0)) {
    return html`<p class="quiet">${symbol} has no earlier signal of this kind whose outcome is known.</p>`;
  }
  return html`<table class="table" aria-label="After such signals before">
      <thead>
        <tr>
          <th>After</th>
          ${['Cases', 'Median', 'Rose', 'Fell'].map((title) => html`<th class="number">${title}</th>`)}
        </tr>
      </thead>
      <tbody>
        ${outcomes.map(outcomeRow)}
      </tbody>
    </table>
    <p class="quiet">
      Earlier signals of ${symbol}, each measured from the close of its minute, before costs. It is no forecast.
    </p>`;
}

function outcomeRow({ seconds, cases, rises, falls, median }: Outcome): unknown {
  const share = (count: number): unknown => html`<td class="number">${Math.round((100 * count) / cases)}%</td>`;
  const change = formatPercent(median ?? 0);
  return html`<tr>
    <th scope="row">${seconds / 60} min</th>
    <td class="number">${formatScaled(cases, 0)}</td>
    ${
      cases < MIN_CASES
        ? html`<td class="number quiet" colspan="3">too few to tell</td>`
        : [html`<td class="number ${wayOf(change)}">${change}</td>`, share(rises), share(falls)]
    }
  </tr>`;
}
