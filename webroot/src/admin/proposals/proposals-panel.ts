import { html, nothing } from 'lit';
import type { Schema } from '../../../../clients/typescript/src/bourse.ts';
import { trading } from '../../account/trading.ts';
import { ifOperator, showTo, STAFF } from '../../console/access.ts';
import { change, get } from '../../console/calls.ts';
import { formButton, showSecrets, type Form } from '../../console/form.ts';
import { RemoteTable, SELDOM } from '../../console/loading.ts';
import { badgeColumn } from '../../console/parts.ts';
import { tradeFacts } from '../../console/trade-facts.ts';
import { fieldsText, timeText, wordText } from '../../console/values.ts';
import { formatAmount } from '../../format/number.ts';
import { facts, segments } from '../../kit/controls.ts';
import type { Column } from '../../kit/table.ts';
import type { Panel } from '../../workspace/panel.ts';

type Proposal = Schema<'Proposal'>;

const SHOWN = ['open', 'all'].map((value) => ({ value, label: wordText(value) }));

const COLUMNS: readonly Column<Proposal>[] = [
  { title: 'Time', text: ({ creationTime }) => timeText(creationTime) },
  { title: 'Proposer', text: ({ proposer }) => proposer },
  { title: 'Request', text: ({ method, path }) => `${method} ${path}` },
  { title: 'Fields', text: ({ body }) => fieldsText(body ?? {}), wrap: true },
  { title: 'Impact', text: (proposal) => impact(proposal).join(' '), cell: warnings, wrap: true },
  badgeColumn('Status', ({ status }) => status),
  { title: 'Decided by', text: ({ decider }) => decider ?? '' },
  { title: '', cell: (proposal) => (proposal.status === 'open' ? ifOperator(buttons(proposal)) : nothing) },
];

/** The calls that wait for a second operator. */
export function mount(panel: Panel): void {
  showTo(panel, STAFF, (view) => {
    let show = 'open';
    const choose = (chosen: string): void => {
      show = chosen;
      list.restart();
    };
    const list = new RemoteTable<Proposal>(view, {
      label: 'Operator proposals',
      columns: COLUMNS,
      key: ({ id }) => id,
      csv: 'proposals',
      empty: 'No proposals found.',
      every: SELDOM,
      tools: () => segments({ label: 'Status', options: SHOWN, value: show, change: choose }),
      page: async (after) => {
        const { proposals, next } = await get('/v1/proposals', { show, after, limit: 200 });
        return { rows: proposals, next };
      },
    });
    return list.table.element;
  });
}

/** What the exchange would pay, and what accounts lack for a bust or correction. */
function impact({ payout, shortfalls = [] }: Proposal): readonly string[] {
  const money = (amount: string, asset: string): string => `${formatAmount(amount, asset)} ${asset}`;
  return payout
    ? [
        `Maximum payout: ${money(payout.maximum, payout.asset)} (${money(payout.current, payout.asset)} for current holdings).`,
      ]
    : shortfalls.map(({ account, asset, amount }) => `Shortfall: ${money(amount, asset)} in account ${account}.`);
}

function warnings(proposal: Proposal): unknown {
  return impact(proposal).map((line) => html`<p class="warn"><b>${line}</b></p>`);
}

function buttons(proposal: Proposal): unknown {
  const { id, proposer, method, path, body, worstCase, transfer, trade } = proposal;
  const call = facts({
    Proposer: proposer,
    Request: `${method} ${path}`,
    Fields: fieldsText(body ?? {}) || undefined,
    Before: fieldsText(proposal.facts ?? {}) || undefined,
    'Worst case': worstCase && `It can ${worstCase}.`,
    Transfer:
      transfer &&
      `${transfer.type} of ${formatAmount(transfer.amount, transfer.asset)} ${transfer.asset}, account ${transfer.account}`,
  });
  const text = [warnings(proposal), call, trade && tradeFacts(trade)];
  const refusal = (action: string): Form => ({
    title: `${action} proposal ${id}`,
    text,
    action,
    submit: () => change('DELETE', `/v1/proposals/${id}`),
  });
  const approval: Form = {
    title: `Approve proposal ${id}`,
    text: [
      text,
      html`<p>
        The request will be executed immediately. If you were not expecting it, check with the proposer first.
      </p>`,
    ],
    action: 'Approve',
    danger: true,
    done: `Proposal ${id} executed.`,
    submit: () => change('POST', `/v1/proposals/${id}/approval`),
    next: ({ answer = {} }: Proposal) => {
      const secrets = Object.entries(answer).filter(([name]) => /password|secret/i.test(name));
      const labelled = secrets.map(([name, secret]) => [wordText(name), String(secret)]);
      return secrets.length > 0 && showSecrets(`Result of proposal ${id}`, Object.fromEntries(labelled));
    },
  };
  return proposer === trading.session.user
    ? formButton(refusal('Withdraw'))
    : html`${formButton(approval)} ${formButton(refusal('Reject'))}`;
}
