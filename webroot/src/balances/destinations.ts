import { html } from 'lit';
import type { Destination } from '../../../clients/typescript/src/bourse.ts';
import { change, get } from '../console/calls.ts';
import { attempt, openForm, type Form } from '../console/form.ts';
import { filled } from '../console/values.ts';
import { openDialog } from '../kit/dialog.ts';

/** The destinations of the chosen account. For an operator, those of the fees. */
export async function loadDestinations(): Promise<readonly Destination[]> {
  return (await get('/v1/destinations')).destinations;
}

export function destinationText({ address, institution }: Destination): string {
  return institution === undefined ? address : `${address} (${institution})`;
}

/** The destinations as options of a form. If there is none, it asks for the first one, which the user can decline. */
export async function destinationOptions(): Promise<readonly (readonly [id: string, text: string])[]> {
  let destinations = await loadDestinations();
  if (destinations.length === 0 && (await openForm(NEW_DESTINATION))) {
    destinations = await loadDestinations();
  }
  return destinations.map((destination) => [destination.id, `${destination.label}: ${destinationText(destination)}`]);
}

const NEW_DESTINATION: Form = {
  title: 'Add a destination',
  text: 'You can only withdraw to a saved destination in the account holder’s name.',
  inputs: [
    { name: 'label', label: 'Name', hint: 'A nickname, such as Savings' },
    {
      name: 'type',
      label: 'Type',
      options: [
        ['iban', 'Bank account (IBAN)'],
        ['other', 'Other bank account, brokerage account or wallet'],
      ],
    },
    { name: 'address', label: 'IBAN or account number' },
    { name: 'institution', label: 'BIC or institution (optional)', optional: true },
  ],
  action: 'Add destination',
  submit: (values) => change('POST', '/v1/destinations', filled(values)),
};

function removal(destination: Destination): Form {
  return {
    title: `Remove ${destination.label}`,
    text: `Pending withdrawals will still be sent to ${destinationText(destination)}.`,
    action: 'Remove',
    danger: true,
    submit: () => change('DELETE', `/v1/destinations/${destination.id}`),
  };
}

export function destinationsButton(label: string): unknown {
  return html`<button type="button" class="button" @click=${() => attempt(showDestinations(label))}>${label}</button>`;
}

async function showDestinations(title: string): Promise<void> {
  for (;;) {
    const destinations = await loadDestinations();
    const form = await openDialog<Form>(title, (close) => {
      const rows = destinations.map(
        (destination) =>
          html`<div class="console-buttons">
            <span class="gap"
              >${destination.label}<br /><span class="quiet">${destinationText(destination)}</span></span
            >
            <button
              type="button"
              class="button"
              aria-label="Remove ${destination.label}"
              @click=${() => close(removal(destination))}
            >
              Remove
            </button>
          </div>`,
      );
      return html`<div class="stack console-form">
        ${rows.length > 0 ? rows : html`<p>No destinations yet.</p>`}
        <div class="actions">
          <button type="button" class="button" @click=${() => close()}>Close</button>
          <button type="button" class="button primary" @click=${() => close(NEW_DESTINATION)}>Add destination</button>
        </div>
      </div>`;
    });
    if (form === undefined) {
      return;
    }
    await openForm(form);
  }
}
