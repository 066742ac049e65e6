import { html, nothing } from 'lit';
import { pathOf, type Schema } from '../../../clients/typescript/src/bourse.ts';
import { formatPrice, formatQuantity, formatScaled } from '../format/number.ts';
import { formatDate, formatMillis } from '../format/time.ts';
import type { SignalPart } from '../frame/wire.ts';
import { facts } from '../kit/controls.ts';
import { server } from '../rest.ts';
import { classLabel } from './reason.ts';

/** Strengths are in 1/10,000. */
const STRENGTH_DECIMALS = 4;

const VERDICTS = {
  equal: ['up', 'Exact match', 'The engine re-evaluated the same state and produced a byte-identical result.'],
  different: [
    'down',
    'Mismatch',
    'The engine produced a different result for the same state. Engines must be deterministic.',
  ],
  'engine-changed': [
    'quiet',
    'The engine has changed',
    'This engine version is no longer running, so the signal cannot be recomputed.',
  ],
  'too-old': ['quiet', 'Too old to recompute', 'The state is no longer retained. These are the recorded inputs.'],
} as const;

type EngineResult = Schema<'EngineResult'>;

type State = Readonly<Record<string, unknown>>;

type Explanation = Schema<'SignalExplanation'>;

/** Lets the engine compute a signal again, and shows both results with the tick and the states. */
export function proof(signal: SignalPart): Promise<unknown> {
  const { symbol, engine, sequence, time } = signal;
  const path = pathOf('v1/analysis/signals/explanation', {
    symbol,
    engine,
    sequence,
    time: time * 1_000,
    class: signal.class,
  });
  return server.call('GET', path).then(
    (explanation) => content(signal, explanation),
    (error: Error) => html`<p class="error" role="alert">${error.message}</p>`,
  );
}

function content(signal: SignalPart, { verdict, published, recomputed, states }: Explanation): unknown {
  const [tone, title, reason] = VERDICTS[verdict];
  const results = recomputed === undefined ? [published] : [published, recomputed];
  const row = (name: string, cell: (result: EngineResult) => unknown): unknown =>
    html`<tr>
      <th scope="row">${name}</th>
      ${results.map((result) => html`<td class="number">${cell(result)}</td>`)}
    </tr>`;
  const input = (value: string | undefined): string => (value === undefined ? 'unknown' : formatPrice(value));
  return html`<p class="signals-verdict ${tone}"><b data-testid="verdict">${title}</b><span>${reason}</span></p>
    <h3 class="caption">Triggering tick</h3>
    ${facts(tickOf(signal, states[0] ?? {}))}
    <table class="table" aria-label="Inputs and result">
      <thead>
        <tr>
          <th>Inputs and result</th>
          <th class="number">Published</th>
          ${recomputed ? html`<th class="number">Recomputed</th>` : nothing}
        </tr>
      </thead>
      <tbody>
        ${published.inputs.map(({ name }, index) => row(name, ({ inputs }) => input(inputs[index]?.value)))}
        ${row('Class', (result) => classLabel(result.signal.class))}
        ${row('Strength', (result) => formatScaled(result.signal.strength, STRENGTH_DECIMALS))}
      </tbody>
    </table>
    ${states.map(
      ({ symbol, ...columns }) =>
        html`<details>
          <summary>${symbol} state</summary>
          ${facts(columns)}
        </details>`,
    )}
    <details ?hidden=${published.bytes === ''}>
      <summary>${published.bytes.length / 2} bytes</summary>
      ${results.map(
        ({ bytes }, index) =>
          html`<p class="caption">${index === 0 ? 'Published' : 'Recomputed'}</p>
            <code>${bytes}</code>`,
      )}
    </details>`;
}

function tickOf({ sequence, time }: SignalPart, { last, size, last_side: side, bid, ask }: State): State {
  const shown = (value: unknown): string => formatPrice(String(value));
  return {
    Number: formatScaled(sequence, 0),
    Time: `${formatDate(time)} ${formatMillis(time)}`,
    'Last trade': size && `${formatQuantity(String(size))} at ${shown(last)}`,
    Aggressor: side === 1 ? 'Buyer' : side === -1 ? 'Seller' : undefined,
    'Bid and ask': bid && ask && `${shown(bid)} / ${shown(ask)}`,
  };
}
