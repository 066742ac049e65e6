import { html } from 'lit';
import type { FirmAccount, FirmAccounts } from '../../../clients/typescript/src/bourse.ts';
import { field } from '../kit/controls.ts';
import { openDialog } from '../kit/dialog.ts';
import { messageOf } from './problem-text.ts';
import { trading } from './trading.ts';

const SHOWN = 10;

/** Lets a member of a firm search its accounts, and choose the one that all panels use. */
export async function openAccountChooser(): Promise<void> {
  let found: FirmAccounts | undefined;
  let error: string | undefined;
  let wanted = '';
  const search = async (text: string): Promise<void> => {
    wanted = text;
    const result = await trading.bourse.firm.accounts({ limit: SHOWN, ...(text && { search: text }) }).catch(messageOf);
    if (text === wanted) {
      [found, error] = typeof result === 'string' ? [undefined, result] : [result, undefined];
    }
  };
  await search('');
  const chosen = await openDialog<number>(`${trading.account.firm?.name} accounts`, (close, update) => {
    const typed = (event: Event): Promise<void> => search((event.target as HTMLInputElement).value.trim()).then(update);
    const choice = ({ account, name, block, closed }: FirmAccount): unknown =>
      html`<button type="button" class="button ghost" @click=${() => close(account)}>
        ${name}<span class="quiet">${closed ? 'closed' : block ? 'block' : ''} ${account}</span>
      </button>`;
    const hint = found?.next
      ? 'Type to search for more accounts.'
      : found?.accounts.length === 0 && 'No matching accounts.';
    return html`${field('Name or number', html`<input type="search" maxlength="36" autofocus @input=${typed} />`, { error })}
      <div class="account-choices">${found?.accounts.map(choice)}</div>
      <p class="quiet" role="status">${hint || ''}</p>`;
  });
  if (chosen !== undefined) {
    trading.account.choose(chosen);
  }
}
