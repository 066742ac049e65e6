import { html } from 'lit';
import type { Schema } from '../../../../clients/typescript/src/bourse.ts';
import { numberColumn } from '../../account/columns.ts';
import { showTo, STAFF, type ConsoleView } from '../../console/access.ts';
import { get } from '../../console/calls.ts';
import { onArrival } from '../../console/links.ts';
import { badge, DetailedList, filterInput, showChosen } from '../../console/parts.ts';
import { wordText } from '../../console/values.ts';
import { segments } from '../../kit/controls.ts';
import { Value } from '../../kit/value.ts';
import { configuration } from '../../shell/services.ts';
import type { Panel } from '../../workspace/panel.ts';
import { accountDetails } from '../users/account-details.ts';

/** An account's details can be opened without its table row, so only the account number is always present. */
type Row<Full> = Partial<Omit<Full, 'account'>> & { readonly account: string | number };

interface Choice {
  readonly show: string;
  /** The account whose details are open at first. */
  readonly account?: string | undefined;
}

const OF_ACCOUNT = {
  key: ({ account }: Row<object>) => account,
  heading: ({ account }: Row<object>) => `Account ${account}`,
  details: ({ account }: Row<object>) => accountDetails(Number(account)),
};

/** The accounts that could lose the most, and those that are stopped. */
export function mount(panel: Panel): void {
  showTo(panel, STAFF, (view) => {
    // A sandbox has no reports.
    const options = [
      ...(configuration.value.sandbox ? [] : [{ value: 'ranking', label: 'Largest risks' }]),
      { value: 'restricted', label: 'Restricted' },
    ];
    const choice = new Value<Choice>({ show: options[0]?.value ?? '' });
    onArrival(view, 'risk', ({ show = '', account }) => choice.set({ show, account }));
    const tools = (): unknown => [
      segments({ label: 'Accounts', options, value: choice.value.show, change: (show) => choice.set({ show }) }),
      filterInput('Show account', (account) => choice.set({ ...choice.value, account })),
    ];
    showChosen(view, choice, tools, ({ show, account }, part) => {
      const list = show === 'ranking' ? ranking(part) : restricted(part);
      if (account && /^\d+$/.test(account)) {
        list.select({ account: show === 'ranking' ? account : Number(account) });
      }
      return list.element;
    });
  });
}

function ranking(view: ConsoleView): DetailedList<Row<Schema<'AccountRisk'>>> {
  let asset = '';
  let note = '';
  const valueIn = (typed: string): void => {
    asset = typed.toUpperCase();
    list.rows.restart();
  };
  const list: DetailedList<Row<Schema<'AccountRisk'>>> = new DetailedList<Row<Schema<'AccountRisk'>>>(view, {
    ...OF_ACCOUNT,
    label: 'Accounts by risk',
    columns: [
      { title: 'Account', text: ({ account }) => String(account), numeric: true },
      numberColumn('Possible loss', ({ risk }) => risk),
      numberColumn('Exposure', ({ exposure }) => exposure),
      numberColumn('Holdings', ({ holdings }) => holdings),
      numberColumn('Open buys', ({ openBuys }) => openBuys),
      numberColumn('Cash', ({ cash }) => cash),
      numberColumn('Orders', ({ openOrders }) => openOrders),
    ],
    csv: 'risk',
    empty: 'No account holds or bids for anything.',
    tools: () => [filterInput('Currency', valueIn), html`<span class="quiet">${note}</span>`],
    page: async () => {
      const answer = await get('/v1/reports/live/accounts', { asset, limit: 100 });
      note = `In ${answer.asset}, if all buys fill and prices fall by their range of the last hour`;
      return { rows: answer.accounts };
    },
  });
  return list;
}

function restricted(view: ConsoleView): DetailedList<Row<Schema<'RestrictedAccount'>>> {
  const restrictions = ({ killed, reduceOnly, withdrawalsFrozen }: Row<Schema<'RestrictedAccount'>>): string[] =>
    [killed && 'kill-switch', reduceOnly && 'reduce-only', withdrawalsFrozen && 'frozen'].flatMap((word) => word || []);
  return new DetailedList<Row<Schema<'RestrictedAccount'>>>(view, {
    ...OF_ACCOUNT,
    label: 'Restricted accounts',
    columns: [
      { title: 'Account', text: ({ account }) => String(account), numeric: true },
      { title: 'Name', text: ({ name = '', isFirm }) => (isFirm ? `${name} (firm)` : name) },
      {
        title: 'Restriction',
        text: (row) => restrictions(row).map(wordText).join(', '),
        cell: (row) => restrictions(row).map((word) => html`${badge(word)} `),
      },
    ],
    filter: true,
    csv: 'restricted-accounts',
    empty: 'No account has a kill switch engaged, frozen withdrawals or too little collateral.',
    page: async (after) => {
      const { accounts, next } = await get('/v1/restrictedAccounts', { after, limit: 500 });
      return { rows: accounts, next };
    },
  });
}
