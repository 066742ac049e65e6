import { html } from 'lit';
import { ifOperator } from '../../console/access.ts';
import { change, get } from '../../console/calls.ts';
import { openForm, type Form } from '../../console/form.ts';
import { formatAmount } from '../../format/number.ts';
import { openDialog } from '../../kit/dialog.ts';

const PAGE = 100;

/** Gives a user an account whose user was lost. The form asks for the one of the two that is not given. */
export function attachForm(given: { readonly user?: string; readonly account?: number }): Form {
  return {
    title: given.user ? `Attach an account to ${given.user}` : `Attach a user to account ${given.account}`,
    text: 'Use this if an account has lost its user. Verify the requester’s identity first, because the user gains control of all its funds and orders.',
    inputs: [
      given.user ? { name: 'account', label: 'Account' } : { name: 'user', label: 'User' },
      { name: 'legalName', label: 'Legal name' },
    ],
    action: 'Attach account',
    danger: true,
    done: 'Account attached.',
    submit: ({ user = given.user ?? '', account = given.account, legalName }) =>
      change('PUT', `/v1/users/${encodeURIComponent(user)}/account`, { account: Number(account), legalName }),
  };
}

/** Lists the open accounts that no user has, as after a restore of the database. */
export async function showUnattached(after = ''): Promise<void> {
  const { accounts, next } = await get('/v1/unattachedAccounts', { after, limit: PAGE });
  const chosen = await openDialog<() => Promise<unknown>>('Accounts without a user', (close) => {
    const button = (label: string, name: string, work: () => Promise<unknown>): unknown =>
      html`<button type="button" class="button" aria-label=${name} @click=${() => close(work)}>${label}</button>`;
    const rows = accounts.map(({ account, balances }) => {
      const amounts = balances.slice(0, 3).map(({ asset, available }) => `${formatAmount(available, asset)} ${asset}`);
      return html`<div class="console-buttons">
        <span class="gap">Account ${account}<br /><span class="quiet">${amounts.join(', ') || 'Empty'}</span></span>
        ${ifOperator(button('Attach', `Attach account ${account}`, () => openForm(attachForm({ account }))))}
      </div>`;
    });
    return html`<div class="stack console-form">
      ${rows.length > 0 ? rows : html`<p>Every account has a user.</p>`}
      ${next && html`<div class="actions">${button('Next page', 'Next page', () => showUnattached(next))}</div>`}
    </div>`;
  });
  await chosen?.();
}
