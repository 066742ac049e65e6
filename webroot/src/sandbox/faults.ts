import { html } from 'lit';
import { pathOf } from '../../../clients/typescript/src/bourse.ts';
import { attempt, openForm, type Form } from '../console/form.ts';
import { filled, wordText } from '../console/values.ts';
import { formatMillis } from '../format/time.ts';
import { openDialog } from '../kit/dialog.ts';
import type { MenuItem } from '../kit/menu.ts';
import { toast } from '../kit/toast.ts';
import { Value } from '../kit/value.ts';
import { control, seedOf, state, watchedTrader } from './control.ts';

interface Fault {
  readonly fault: string;
  readonly on: string;
  readonly nth: number;
}

interface FiredFault extends Fault {
  /** On the wall clock, in microseconds. */
  readonly time: number;
  readonly phrase: string;
}

/** The faults that the watched trader has met, oldest first. */
export const fired = new Value<readonly FiredFault[]>([]);

export async function refreshFaults(): Promise<void> {
  if (state.value !== undefined) {
    const answer = await control('GET', pathOf('/faults', { trader: watchedTrader(state.value) }));
    fired.set((answer as { fired: FiredFault[] }).fired);
  }
}

export function faultsMenu(trader: string): Record<string, readonly MenuItem[]> {
  const clear = async (): Promise<void> => {
    await control('DELETE', pathOf('/faults', { trader }));
    toast(`All faults removed for ${trader}.`, 'success');
  };
  return {
    [`Faults for ${trader}`]: [
      { label: 'Arm a fault…', run: () => attempt(byKind(trader).then(openForm)) },
      { label: 'Arm faults from a seed…', run: () => openForm(bySeed(trader)) },
      { label: 'Show fired faults…', run: () => showFired(trader) },
      { label: 'Remove all', run: () => attempt(clear()) },
    ],
  };
}

async function byKind(trader: string): Promise<Form> {
  const { kinds } = (await control('GET', '/faults/kinds')) as { kinds: string[] };
  return {
    ...arming(trader),
    title: 'Arm a fault',
    inputs: [
      { name: 'fault', label: 'Fault', options: kinds, value: 'lost-answer' },
      {
        name: 'nth',
        label: 'Occurrence',
        value: '1',
        hint: '1 targets the next matching order, cancel or report.',
      },
      { name: 'duration', label: 'Duration', optional: true, hint: 'For faults with a duration. For example: 5s' },
      { name: 'symbol', label: 'Instrument', optional: true, hint: 'For faults that set up the bot’s starting state.' },
      {
        name: 'quantity',
        label: 'Quantity',
        type: 'number',
        optional: true,
        hint: 'For faults that set up the bot’s starting state.',
      },
    ],
    submit: (values) => control('POST', '/faults', { trader, script: [filled(values)] }),
  };
}

function bySeed(trader: string): Form {
  return {
    ...arming(trader),
    title: 'Arm faults from a seed',
    inputs: [{ name: 'seed', label: 'Seed', value: '1', hint: 'The same seed always produces the same faults.' }],
    submit: ({ seed }) => control('POST', '/faults', { trader, seed: seedOf(seed) }),
  };
}

function arming(trader: string): Pick<Form, 'text' | 'action' | 'next'> {
  return {
    text: `This replaces the faults armed for ${trader}. Faults only affect bots, so the web UI still shows the true state.`,
    action: 'Arm',
    next: (answer) => {
      const armed = (answer as { script: Fault[] }).script.map(
        ({ fault, on, nth }) => `${wordText(fault)} at ${on} ${nth}.`,
      );
      toast(`Armed: ${armed.join(' ')}`, 'success');
    },
  };
}

async function showFired(trader: string): Promise<void> {
  const closed = new AbortController();
  let redraw = (): void => {};
  fired.watch(() => redraw(), closed.signal);
  await openDialog(`Faults fired for ${trader}`, (_, update) => {
    redraw = update;
    return fired.value.length === 0
      ? html`<p>No faults have fired yet.</p>`
      : html`<ol class="sandbox-faults">
          ${fired.value.map(({ time, fault, phrase }) => html`<li><span class="number quiet">${formatMillis(Math.floor(time / 1_000))}</span> <b>${wordText(fault)}:</b> ${phrase}</li>`)}
        </ol>`;
  });
  closed.abort();
}
