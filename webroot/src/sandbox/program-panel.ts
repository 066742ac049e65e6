import { html, render } from 'lit';
import { pathOf } from '../../../clients/typescript/src/bourse.ts';
import { profit } from '../account/profit.ts';
import { formButton } from '../console/form.ts';
import { formatScaled } from '../format/number.ts';
import { formatMillis } from '../format/time.ts';
import { segments } from '../kit/controls.ts';
import { poll } from '../kit/schedule.ts';
import { DataTable, type Column } from '../kit/table.ts';
import type { Panel } from '../workspace/panel.ts';
import { control, state, watchedTrader } from './control.ts';
import { unlocking } from './forms.ts';
import { NO_PROGRAM, updated, type Program, type ProgramRow } from './program.ts';

const REFRESH_EVERY = 500;

/** The topics of each view, and what it says without rows. */
const VIEWS = {
  Orders: { topics: ['order', 'problem', 'fault'], empty: 'The bot has not sent any orders yet.' },
  'Rejections and faults': { topics: ['problem', 'fault'], empty: 'No rejections or faults yet.' },
  'All requests': { topics: ['order', 'problem', 'fault', 'routine'], empty: 'No bot requests yet.' },
};
type View = keyof typeof VIEWS;

const TONES = { order: '', problem: 'down', fault: 'warn', routine: 'quiet' };

const COLUMNS: readonly Column<ProgramRow>[] = [
  { title: 'Time', text: ({ time }) => formatMillis(Math.floor(time / 1_000)) },
  { title: 'Request', text: ({ text }) => text },
  {
    title: 'Outcome',
    text: ({ outcome }) => outcome,
    cell: ({ topic, outcome, times }) =>
      html`<span class=${TONES[topic]}>${outcome}${times > 1 ? ` ${formatScaled(times, 0)} times` : ''}</span>`,
  },
  { title: 'Message', text: ({ message }) => message, wrap: true },
  { title: 'Endpoint', text: ({ call }) => call, cell: ({ call }) => html`<span class="quiet">${call}</span>` },
];

/** The requests, refusals and faults of the watched trader's program, and its profit. */
export function mount(panel: Panel): void {
  const view = panel.setting<View>('view', 'Orders');
  let [trader, program] = ['', NO_PROGRAM];
  let hasFollowed = false;
  const table = new DataTable<ProgramRow>({
    label: 'Bot requests',
    columns: COLUMNS,
    key: ({ id }) => id,
    filter: true,
    get empty() {
      return VIEWS[view.value].empty;
    },
    tools: () => [
      segments({
        label: 'Show',
        options: Object.keys(VIEWS) as View[],
        value: view.value,
        change: (to) => view.set(to),
      }),
      totals(trader, program),
    ],
    activate: (row) => hasInstrument(row) && panel.select(row.symbol),
  });
  const draw = (): void => {
    table.setRows(program.rows.filter(({ topic }) => VIEWS[view.value].topics.includes(topic)));
    render(state.value ? table.element : locked(), panel.root);
  };
  // The chart turns to what the program trades, unless the user has already touched the page.
  const followFirstOrder = (): void => {
    const order = program.rows.find((row) => row.topic === 'order' && hasInstrument(row));
    if (order !== undefined && !hasFollowed && !navigator.userActivation.hasBeenActive) {
      hasFollowed = true;
      panel.select(order.symbol);
    }
  };
  const load = async (until: AbortSignal): Promise<void> => {
    const watched = state.value ? watchedTrader(state.value) : '';
    if (watched !== trader) {
      [trader, program] = [watched, NO_PROGRAM];
      table.release();
    }
    if (watched !== '') {
      const update = (await control('GET', pathOf('/program', { trader, after: program.changes }))) as Program;
      program = until.aborted ? program : updated(program, update);
    }
    followFirstOrder();
    panel.status('ready');
    draw();
  };
  view.watch(() => {
    table.release();
    draw();
  }, panel.closed);
  panel.whileVisible((until) =>
    poll(
      REFRESH_EVERY,
      () => load(until),
      until,
      () => panel.status('disconnected'),
    ),
  );
}

/** A request that has failed may name a symbol that does not exist. */
function hasInstrument({ symbol, outcome }: ProgramRow): boolean {
  return symbol !== '' && outcome === 'accepted';
}

function totals(trader: string, program: Program): unknown {
  const profits = Object.entries(program.profit).map(
    ([asset, amount]) => html`<dd>${profit(amount, asset)} ${asset}</dd>`,
  );
  return html`<dl class="account-totals">
    <div
      title="P&amp;L on the bot’s trades since the start, net of fees and marked to last prices"
      data-testid="program-profit"
    >
      <dt>Trading P&amp;L for ${trader}</dt>
      ${profits.length > 0 ? profits : html`<dd>–</dd>`}
    </div>
    <div>
      <dt>Requests</dt>
      <dd>${formatScaled(program.requests, 0)}</dd>
    </div>
  </dl>`;
}

function locked(): unknown {
  return html`<div class="account-notice">
    <p>To see bot activity, open the link that the sandbox printed at startup.</p>
    ${formButton(unlocking, 'Enter token')}
  </div>`;
}
