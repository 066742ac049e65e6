import { html } from 'lit';
import type { Schema } from '../../../../clients/typescript/src/bourse.ts';
import { numberColumn } from '../../account/columns.ts';
import { SIDES } from '../../account/order-text.ts';
import { ifOperator, showTo, STAFF, type ConsoleView } from '../../console/access.ts';
import { get } from '../../console/calls.ts';
import { formButton } from '../../console/form.ts';
import { RemoteTable } from '../../console/loading.ts';
import { badgeColumn, DetailedList, filterInput, filterSelect } from '../../console/parts.ts';
import { formatAmount, formatQuantity } from '../../format/number.ts';
import { make } from '../../kit/dom.ts';
import { during, Value } from '../../kit/value.ts';
import type { Panel } from '../../workspace/panel.ts';
import { accountDetails } from '../users/account-details.ts';
import { firmDetails, firms, NEW_FIRM, newAccounts, type Firm } from './firm-details.ts';

/** A list of one firm, which takes the place of the list of all firms. */
type Shown = { readonly firm: Firm; readonly list: typeof accountsOf } | undefined;

/** Brokers with their members, accounts and allocations. */
export function mount(panel: Panel): void {
  showTo(panel, STAFF, ({ until }) => {
    const body = make('div', 'console-list');
    const shown = new Value<Shown>(undefined);
    const back = html`<button type="button" class="button" @click=${() => shown.set(undefined)}>All firms</button>`;
    const show = (chosen: Shown, replaced: AbortSignal): void => {
      const view = { panel, until: replaced };
      const hadFocus = body.contains(document.activeElement);
      const head = chosen && html`${back}<b>${chosen.firm.name}</b>`;
      body.replaceChildren(chosen ? chosen.list(view, chosen.firm, head) : allFirms(view, shown));
      if (hadFocus) {
        body.querySelector<HTMLElement>('.scroll')?.focus();
      }
    };
    during(shown, show, until);
    return body;
  });
}

function allFirms(view: ConsoleView, shown: Value<Shown>): HTMLElement {
  const browse = (firm: Firm): unknown =>
    html`<div class="console-buttons">
      <button type="button" class="button" @click=${() => shown.set({ firm, list: accountsOf })}>Show accounts</button>
      <button type="button" class="button" @click=${() => shown.set({ firm, list: allocationsOf })}>
        Show allocations
      </button>
    </div>`;
  return new DetailedList<Firm>(view, {
    label: 'Firms',
    columns: [
      { title: 'Name', text: ({ name }) => name },
      { title: 'Number', text: ({ firm }) => String(firm), numeric: true },
      numberColumn('Accounts', ({ accounts }) => accounts),
      numberColumn('Maximum', ({ maxAccounts }) => maxAccounts),
      badgeColumn('Status', ({ killed }) => (killed ? 'kill-switch' : 'active')),
    ],
    key: ({ firm }) => firm,
    filter: true,
    csv: 'firms',
    empty: 'No firms yet.',
    tools: () => ifOperator(formButton(NEW_FIRM)),
    page: async () => ({ rows: await firms() }),
    heading: ({ name }) => name,
    details: (firm) => firmDetails(firm, browse(firm)),
  }).element;
}

function accountsOf(view: ConsoleView, firm: Firm, head: unknown): HTMLElement {
  let search = '';
  const find = (text: string): void => {
    search = text;
    list.rows.restart();
  };
  const list: DetailedList<Schema<'FirmAccount'>> = new DetailedList<Schema<'FirmAccount'>>(view, {
    label: `${firm.name} accounts`,
    columns: [
      { title: 'Name', text: ({ name }) => name },
      { title: 'Account', text: ({ account }) => String(account), numeric: true },
      { title: 'Type', text: ({ block }) => (block ? 'Block' : 'Customer') },
      badgeColumn('Status', ({ closed, killed, verification }) =>
        closed ? 'closed' : killed ? 'kill-switch' : verification,
      ),
    ],
    key: ({ account }) => account,
    csv: 'accounts',
    empty: 'No accounts found.',
    tools: () => [head, filterInput('Find account', find), ifOperator(formButton(newAccounts(firm)))],
    page: async (after) => {
      const { accounts, next } = await get('/v1/accounts', { firm: firm.firm, search, after, limit: 500 });
      return { rows: accounts, next };
    },
    heading: ({ name, account }) => `${name}, account ${account}`,
    details: ({ account }) => accountDetails(account),
  });
  return list.element;
}

function allocationsOf(view: ConsoleView, firm: Firm, head: unknown): HTMLElement {
  let status = '';
  const narrow = (chosen: string): void => {
    status = chosen;
    list.restart();
  };
  const list: RemoteTable<Schema<'Allocation'>> = new RemoteTable<Schema<'Allocation'>>(view, {
    label: `${firm.name} allocations`,
    columns: [
      { title: 'Reference', text: ({ reference }) => reference, wrap: true },
      { title: 'From', text: ({ account }) => String(account), numeric: true },
      { title: 'To', text: ({ receiver }) => String(receiver), numeric: true },
      { title: 'Symbol', text: ({ symbol }) => symbol },
      { title: 'Side', text: ({ side }) => SIDES[side] },
      numberColumn('Quantity', ({ quantity }) => quantity, formatQuantity),
      numberColumn('Average price', ({ averagePrice }) => averagePrice),
      numberColumn('Fee', ({ fee }) => fee, formatAmount),
      badgeColumn('Status', (allocation) => allocation.status),
    ],
    key: ({ id }) => id,
    csv: 'allocations',
    empty: 'No allocations found.',
    tools: () => [head, filterSelect('Status', ['pending', 'booked', 'refused', 'cancelled'], status, narrow)],
    page: async (after) => {
      const { allocations, next } = await get('/v1/allocations', { account: firm.firm, status, after, limit: 500 });
      return { rows: allocations, next };
    },
  });
  return list.table.element;
}
