import { html } from 'lit';
import { numberColumn } from '../../account/columns.ts';
import { ifOperator, showTo, STAFF } from '../../console/access.ts';
import { change, get } from '../../console/calls.ts';
import { formButton, type Form } from '../../console/form.ts';
import { RemoteTable } from '../../console/loading.ts';
import { formatPlain } from '../../format/number.ts';
import type { Column } from '../../kit/table.ts';
import type { Panel } from '../../workspace/panel.ts';

const LABELS = {
  orders: 'Open orders',
  ordersPerSide: 'Open orders per book side',
  ordersPerAccount: 'Open orders per account',
  accounts: 'Accounts',
  holdings: 'Holdings (estimated)',
  idsPerSecond: 'New client order IDs per second',
  idSeconds: 'Client order ID retention (s)',
};

/** From this part of a capacity on, its meter warns. */
const NEARLY_FULL = 0.8;

interface Capacity {
  readonly name: string;
  readonly label: string;
  readonly max: number;
  readonly used: number | undefined;
}

const COLUMNS: readonly Column<Capacity>[] = [
  { title: 'Capacity', text: ({ label }) => label, wrap: true },
  numberColumn('Used', ({ used }) => used),
  numberColumn('Maximum', ({ max }) => max),
  { title: 'Utilization', cell: meter },
  { title: '', cell: (capacity) => ifOperator(formButton(changeForm(capacity), 'Edit')) },
];

/** How many orders, accounts and holdings the exchange takes, and how many it has. */
export function mount(panel: Panel): void {
  showTo(panel, STAFF, (view) => {
    const list = new RemoteTable<Capacity>(view, {
      label: 'Capacities',
      columns: COLUMNS,
      key: ({ name }) => name,
      page: async () => {
        const answer = await get('/v1/market/capacities');
        const used: Partial<Record<string, number>> = answer.used;
        const rows = Object.entries(LABELS).map(([name, label]) => ({
          name,
          label,
          max: answer[name as keyof typeof LABELS],
          used: used[name],
        }));
        return { rows };
      },
    });
    return list.table.element;
  });
}

function meter({ label, used, max }: Capacity): unknown {
  return (
    (used !== undefined &&
      html`<progress
          class="console-meter ${used >= NEARLY_FULL * max ? 'down' : ''}"
          aria-label=${label}
          max=${max}
          value=${used}
        ></progress>
        ${formatPlain((100 * used) / max, 1)} %`) ||
    ''
  );
}

function changeForm({ name, label, max }: Capacity): Form {
  return {
    title: label,
    text: 'The exchange rejects requests that would exceed a capacity. Higher capacities need more memory, and a node with too little heap will fail to restart.',
    inputs: [{ name, label: 'Maximum', value: String(max), type: 'number' }],
    action: 'Save',
    done: 'Capacity updated.',
    submit: (values) => change('PUT', '/v1/market/capacities', values),
  };
}
