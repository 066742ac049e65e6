import { html } from 'lit';
import type { Schema } from '../../../../clients/typescript/src/bourse.ts';
import reference from '../../../../docs/reference/settings.md?raw';
import { ifOperator, showTo, STAFF, type ConsoleView } from '../../console/access.ts';
import { change, get } from '../../console/calls.ts';
import { formButton, type Form } from '../../console/form.ts';
import { RemoteTable } from '../../console/loading.ts';
import { filled, timeText } from '../../console/values.ts';
import { segments } from '../../kit/controls.ts';
import { toast } from '../../kit/toast.ts';
import { showChosen } from '../../console/parts.ts';
import type { Panel } from '../../workspace/panel.ts';
import { documentedSettings, withValues, type Setting } from './settings.ts';

const PATH = '/v1/configuration';
const DOCUMENTED = documentedSettings(reference);

type Revision = Schema<'ConfigurationHistory'>['changes'][number];

/** A row with the version of the configuration that the operator has seen. */
type Seen<Row> = Row & { readonly seen: number };

/** The configuration that all processes share, and who changed what. */
export function mount(panel: Panel): void {
  const tab = panel.setting('tab', 'Settings');
  const tabs = (): unknown =>
    segments({ label: 'View', options: ['Settings', 'History'], value: tab.value, change: (next) => tab.set(next) });
  showTo(panel, STAFF, (view) =>
    showChosen(view, tab, tabs, (name, part) => (name === 'History' ? history(part) : settings(part))),
  );
}

function settings(view: ConsoleView): HTMLElement {
  return new RemoteTable<Seen<Setting>>(view, {
    label: 'Settings',
    columns: [
      { title: 'Setting', text: ({ key }) => key },
      {
        title: 'Shared value',
        text: ({ value = '' }) => value,
        cell: ({ value }) => html`<b>${value}</b>`,
        wrap: true,
      },
      { title: 'Default', text: ({ standard }) => standard, wrap: true },
      { title: 'Description', text: ({ meaning }) => meaning, wrap: true },
      { title: '', cell: (setting) => ifOperator(formButton(editForm(setting), 'Edit')) },
    ],
    key: ({ key }) => key,
    filter: true,
    tools: () => html`<span class="quiet">An option set on a process overrides the shared value.</span>`,
    page: async () => {
      const { version, values } = await get(PATH);
      return { rows: withValues(DOCUMENTED, values).map((setting) => ({ ...setting, seen: version })) };
    },
  }).table.element;
}

function history(view: ConsoleView): HTMLElement {
  return new RemoteTable<Seen<Revision>>(view, {
    label: 'Changes',
    columns: [
      { title: 'Version', text: ({ version }) => String(version) },
      { title: 'Time', text: ({ time }) => timeText(time) },
      { title: 'Author', text: ({ author }) => author },
      { title: 'Change', text: describe, wrap: true },
      { title: '', cell: (revision) => ifOperator(formButton(revertForm(revision))) },
    ],
    key: ({ version }) => version,
    filter: true,
    csv: 'configuration-history',
    empty: 'No configuration changes yet.',
    page: async () => {
      const { changes } = await get(`${PATH}/history`, { limit: 1_000 });
      const seen = changes.at(-1)?.version ?? 0;
      return { rows: changes.toReversed().map((revision) => ({ ...revision, seen })) };
    },
  }).table.element;
}

function describe({ values }: Revision): string {
  return values.map(({ key, before = 'default', after = 'default' }) => `${key}: ${before} → ${after}`).join(', ');
}

function editForm({ key, value, allowed, meaning, seen }: Seen<Setting>): Form {
  return {
    title: key,
    text: meaning,
    inputs: [
      {
        name: 'values',
        label: 'Value',
        value,
        optional: true,
        hint: `Allowed: ${allowed || 'text'}. Leave blank for the default.`,
      },
    ],
    action: 'Save',
    submit: ({ values }) => save(seen, [filled({ key, value: values })]),
  };
}

function revertForm(revision: Seen<Revision>): Form {
  return {
    title: `Revert version ${revision.version}`,
    text: `This creates a new version that undoes the following change: ${describe(revision)}`,
    action: 'Revert',
    submit: () =>
      save(
        revision.seen,
        revision.values.map(({ key, before }) => ({ key, value: before })),
      ),
  };
}

/** Fails if somebody else has made a change since this version. */
async function save(version: number, values: readonly object[]): Promise<void> {
  const saved = await change('POST', PATH, { version, values });
  toast(
    [`Saved as version ${saved.version}`, ...saved.notes].join('. '),
    saved.notes.length > 0 ? 'warning' : 'success',
  );
}
