import { html } from 'lit';
import { Problem } from '../../../clients/typescript/src/bourse.ts';
import { change } from '../console/calls.ts';
import { openForm } from '../console/form.ts';
import { confirm } from '../kit/dialog.ts';
import { withoutOrder } from './scans.ts';

/** Asks an operator for an engine ID, and deploys the scan under it. */
export async function deployScan(name: string, text: string, deployed: (engine: string) => void): Promise<void> {
  const scan = withoutOrder(text).replace(/\s/g, ' ').trim();
  const suggestion = name
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^[^a-z]+|-$/g, '')
    .slice(0, 32);
  await openForm({
    title: 'Deploy as an engine',
    text: html`<p><code>${scan}</code></p>
      <p>
        The engine signals MATCH when an instrument enters this scan. All users see its signals and its scorecard.
        ${withoutOrder(text) === text ? '' : 'Engines do not rank instruments, so “order by” is ignored.'}
      </p>`,
    inputs: [
      { name: 'id', label: 'Engine ID', value: suggestion, hint: 'Lowercase letters, digits and hyphens' },
      { name: 'publishFormula', label: 'Show the formula and its inputs to all users', type: 'checkbox' },
    ],
    action: 'Deploy',
    done: 'Engine deployed.',
    submit: ({ id = '', publishFormula }) => store(id, scan, publishFormula === 'on'),
    next: (engine) => deployed(String(engine)),
  });
}

async function store(id: string, scan: string, publishFormula: boolean, replace = false): Promise<string> {
  try {
    return (await change('POST', '/v1/engines', { id, scan, publishFormula, replace })).id;
  } catch (error) {
    const body = 'An engine with this ID already exists. The scan will be deployed as a new version.';
    const exists = error instanceof Problem && error.field === 'replace';
    if (exists && (await confirm({ title: `Replace ${id}?`, body, action: 'Replace', danger: true }))) {
      return store(id, scan, publishFormula, true);
    }
    throw error;
  }
}
