import { html } from 'lit';
import type { Schema } from '../../../../clients/typescript/src/bourse.ts';
import { showTo, STAFF } from '../../console/access.ts';
import { get } from '../../console/calls.ts';
import { attempt } from '../../console/form.ts';
import { badgeColumn, DetailedList, filterInput, section } from '../../console/parts.ts';
import { fieldsText, periodOf, timeText, wordText, type Values } from '../../console/values.ts';
import { facts, segments } from '../../kit/controls.ts';
import { openDialog } from '../../kit/dialog.ts';
import type { Column } from '../../kit/table.ts';
import type { Panel } from '../../workspace/panel.ts';

type Entry = Schema<'AuditEntry'>;

const SHOWN = ['changes', 'all'].map((value) => ({ value, label: wordText(value) }));

const COLUMNS: readonly Column<Entry>[] = [
  { title: 'Time', text: ({ time }) => timeText(time) },
  { title: 'User', text: ({ user }) => user },
  { title: 'Request', text: ({ call }) => call },
  badgeColumn('Outcome', ({ status }) => (status === undefined ? 'unknown' : status < 400 ? 'done' : 'failed')),
  { title: 'Parameters', text: ({ parameters }) => fieldsText(parameters), wrap: true },
];

/** The audit log, newest first, and the check of its chain of hashes. */
export function mount(panel: Panel): void {
  showTo(panel, STAFF, (view) => {
    let filter: Values = { show: 'changes' };
    const narrow =
      (name: string) =>
      (text: string): void => {
        filter = { ...filter, [name]: text };
        list.rows.restart();
      };
    const list = new DetailedList<Entry>(view, {
      label: 'Audit log',
      columns: COLUMNS,
      key: ({ number }) => number,
      csv: 'audit',
      empty: 'No matching entries.',
      tools: () => [
        segments({ label: 'Entries', options: SHOWN, value: filter.show, change: narrow('show') }),
        filterInput('User', narrow('user')),
        filterInput('Request', narrow('call')),
        filterInput('From', narrow('from'), 'date'),
        filterInput('To', narrow('to'), 'date'),
        html`<button type="button" class="button" @click=${() => attempt(checkChain(view.until))}>
          Verify integrity
        </button>`,
      ],
      page: async (after) => {
        const { from, to, ...others } = filter;
        const query = { ...others, ...periodOf(from, to), order: 'newest', after, limit: 200 };
        const { entries, next } = await get('/v1/audit', query);
        return { rows: entries, next };
      },
      heading: ({ number, call }) => `Entry ${number}: ${call}`,
      details: async (entry) => details(entry),
    });
    return list.element;
  });
}

function details({
  time,
  user,
  role,
  credential,
  address,
  status,
  code,
  parameters,
  oldValue,
  newValue,
}: Entry): unknown {
  return [
    section(
      'Request',
      facts({
        Time: timeText(time),
        User: user,
        Role: role,
        Credential: credential || undefined,
        Address: address,
        Status: status,
        Error: code,
      }),
    ),
    section('Parameters', fieldsText(parameters) || 'None'),
    oldValue && section('Before', fieldsText(oldValue)),
    newValue && section('After', fieldsText(newValue)),
  ];
}

async function checkChain(until: AbortSignal): Promise<void> {
  let check = await get('/v1/audit/check');
  while (check.intact && check.next !== undefined) {
    if (until.aborted) {
      return;
    }
    check = await get('/v1/audit/check', { after: check.next });
  }
  const { intact, last, hash, broken, fault } = check;
  await openDialog(intact ? 'The audit log is intact' : 'The audit log has been altered', () => [
    facts({ 'Invalid entry': broken, Error: fault, 'Last valid entry': last, Hash: hash }),
    html`<p class="quiet">
      Record the entry number and hash somewhere else. Without them, you cannot detect whether the latest entries were
      deleted.
    </p>`,
  ]);
}
