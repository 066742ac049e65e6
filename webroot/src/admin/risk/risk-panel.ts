import { html } from 'lit';
import type { Schema } from '../../../../clients/typescript/src/bourse.ts';
import { amountColumn, numberColumn } from '../../account/columns.ts';
import { ifOperator, showTo, STAFF, type ConsoleView } from '../../console/access.ts';
import { get } from '../../console/calls.ts';
import { formButton } from '../../console/form.ts';
import { onArrival } from '../../console/links.ts';
import { RemoteTable, SELDOM } from '../../console/loading.ts';
import { badge, badgeColumn, DetailedList, filterInput, showChosen } from '../../console/parts.ts';
import { wordText } from '../../console/values.ts';
import { segments } from '../../kit/controls.ts';
import type { Column } from '../../kit/table.ts';
import { Value } from '../../kit/value.ts';
import { lends } from '../../offered.ts';
import { configuration } from '../../shell/services.ts';
import type { Panel } from '../../workspace/panel.ts';
import { depositForm } from '../approvals/transfer-forms.ts';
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

/** The accounts that could lose the most, those that are stopped, and those that have borrowed. */
export function mount(panel: Panel): void {
  showTo(panel, STAFF, (view) => {
    // A sandbox has no reports.
    const options = [
      ...(configuration.value.sandbox ? [] : [{ value: 'ranking', label: 'Largest risks' }]),
      { value: 'restricted', label: 'Restricted' },
      { value: 'margin', label: lends() ? 'Margin' : 'Loans' },
      ...(lends() ? [{ value: 'pool', label: 'Lending pool' }] : []),
    ];
    const choice = new Value<Choice>({ show: options[0]?.value ?? '' });
    onArrival(view, 'risk', ({ show = '', account }) => choice.set({ show, account }));
    const tools = (): unknown => [
      segments({ label: 'Accounts', options, value: choice.value.show, change: (show) => choice.set({ show }) }),
      choice.value.show === 'pool'
        ? ''
        : filterInput('Show account', (account) => choice.set({ ...choice.value, account })),
    ];
    showChosen(view, choice, tools, ({ show, account }, part) => {
      if (show === 'pool') {
        return pool(part).table.element;
      }
      const list = show === 'ranking' ? ranking(part) : show === 'margin' ? borrowers(part) : restricted(part);
      if (account && /^\d+$/.test(account)) {
        list.select({ account: show === 'ranking' ? account : Number(account) });
      }
      return list.element;
    });
  });
}

function ranking(view: ConsoleView): DetailedList<Row<Schema<'AccountRisk'>>> {
  let asset = '';
  let [currency, note] = ['', ''];
  const valueIn = (typed: string): void => {
    asset = typed.toUpperCase();
    list.rows.restart();
  };
  const list: DetailedList<Row<Schema<'AccountRisk'>>> = new DetailedList<Row<Schema<'AccountRisk'>>>(view, {
    ...OF_ACCOUNT,
    label: 'Accounts by risk',
    columns: [
      { title: 'Account', text: ({ account }) => String(account), numeric: true },
      amountColumn(
        'Potential loss',
        ({ risk }) => risk,
        () => currency,
      ),
      amountColumn(
        'Exposure',
        ({ exposure }) => exposure,
        () => currency,
      ),
      amountColumn(
        'Holdings',
        ({ holdings }) => holdings,
        () => currency,
      ),
      amountColumn(
        'Open buys',
        ({ openBuys }) => openBuys,
        () => currency,
      ),
      amountColumn(
        'Cash',
        ({ cash }) => cash,
        () => currency,
      ),
      numberColumn('Orders', ({ openOrders }) => openOrders),
    ],
    csv: 'risk',
    empty: 'No accounts with positions or open buy orders.',
    tools: () => [filterInput('Currency', valueIn), html`<span class="quiet">${note}</span>`],
    page: async () => {
      const answer = await get('/v1/reports/live/accounts', { asset, limit: 100 });
      currency = answer.asset;
      note = `In ${answer.asset}, assuming all buy orders fill and prices fall by the last hour’s range`;
      return { rows: answer.accounts };
    },
  });
  return list;
}

function borrowers(view: ConsoleView): DetailedList<Row<Schema<'Borrower'>>> {
  const columns: Column<Row<Schema<'Borrower'>>>[] = [
    { title: 'Account', text: ({ account }) => String(account), numeric: true },
    badgeColumn('State', ({ margin }) => margin?.state ?? ''),
    amountColumn(
      'Equity',
      ({ margin }) => margin?.equity,
      ({ margin }) => margin?.asset,
    ),
    amountColumn(
      'Maintenance',
      ({ margin }) => margin?.maintenanceMargin,
      ({ margin }) => margin?.asset,
    ),
    amountColumn(
      'Borrowed',
      ({ margin }) => margin?.borrowed,
      ({ margin }) => margin?.asset,
    ),
    amountColumn(
      'Credit limit',
      ({ margin }) => margin?.creditLimit,
      ({ margin }) => margin?.asset,
    ),
    { title: 'Currency', text: ({ margin }) => margin?.asset ?? '' },
  ];
  return new DetailedList<Row<Schema<'Borrower'>>>(view, {
    ...OF_ACCOUNT,
    label: 'Accounts with loans',
    columns: columns.filter(({ title }) => lends() || !['State', 'Maintenance', 'Credit limit'].includes(title)),
    csv: 'margin',
    empty: 'No outstanding loans.',
    every: SELDOM,
    page: async () => ({ rows: (await get('/v1/margin', { limit: 500 })).accounts }),
  });
}

/** The exchange lends only what its own account has. */
function pool(view: ConsoleView): RemoteTable<Schema<'LentAsset'>> {
  return new RemoteTable<Schema<'LentAsset'>>(view, {
    label: 'Lending pool',
    columns: [
      { title: 'Asset', text: ({ asset }) => asset },
      amountColumn(
        'Owned',
        ({ own }) => own,
        ({ asset }) => asset,
      ),
      amountColumn(
        'Lent',
        ({ lent }) => lent,
        ({ asset }) => asset,
      ),
      amountColumn(
        'Lendable',
        ({ lendable }) => lendable,
        ({ asset }) => asset,
      ),
    ],
    key: ({ asset }) => asset,
    filter: true,
    csv: 'lending-pool',
    empty: 'The lending pool is empty. Deposit to account 0 to fund it.',
    every: SELDOM,
    tools: () => ifOperator(formButton(depositForm(0))),
    page: async () => ({ rows: (await get('/v1/margin', { limit: 1 })).assets }),
  });
}

function restricted(view: ConsoleView): DetailedList<Row<Schema<'RestrictedAccount'>>> {
  const restrictions = ({ killed, marginState, withdrawalsFrozen }: Row<Schema<'RestrictedAccount'>>): string[] =>
    [killed && 'kill-switch', marginState !== 'normal' && marginState, withdrawalsFrozen && 'frozen'].flatMap(
      (word) => word || [],
    );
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
    empty: 'No accounts with an engaged kill switch, frozen withdrawals or a margin shortfall.',
    page: async (after) => {
      const { accounts, next } = await get('/v1/restrictedAccounts', { after, limit: 500 });
      return { rows: accounts, next };
    },
  });
}
