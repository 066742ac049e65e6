import type { Transfer } from '../../../../clients/typescript/src/bourse.ts';
import { destinationOptions, destinationText } from '../../balances/destinations.ts';
import { change, get } from '../../console/calls.ts';
import { openForm, type Form, type Input } from '../../console/form.ts';
import { filled } from '../../console/values.ts';
import { formatAmount } from '../../format/number.ts';

const ASSET: Input = { name: 'asset', label: 'Asset', value: 'USD' };
const AMOUNT: Input = { name: 'amount', label: 'Amount', type: 'number' };
const COST: Input = {
  name: 'cost',
  label: 'Cost basis',
  type: 'number',
  optional: true,
  hint: 'Total acquisition cost. Shares and coins only.',
};
const REFERENCE: Input = { name: 'reference', label: 'Reference', hint: 'Each reference is booked only once.' };

export function depositForm(account?: number): Form {
  return {
    title: 'Book a deposit',
    text: 'Record cash, shares or coins that you have received. The account is credited immediately.',
    inputs: [{ name: 'account', label: 'Account', value: account?.toString() }, ASSET, AMOUNT, COST, REFERENCE],
    action: 'Book deposit',
    done: 'Deposit booked.',
    submit: (values) => change('POST', '/v1/deposits', filled(values)),
  };
}

export async function withdrawFees(): Promise<void> {
  const options = await destinationOptions();
  if (options.length > 0) {
    await openForm({
      title: 'Withdraw exchange fees',
      text: 'Fees accrue in account 0. The withdrawal requires approval.',
      inputs: [{ name: 'destination', label: 'Destination', options }, ASSET, AMOUNT, REFERENCE],
      action: 'Withdraw fees',
      submit: (values) => change('POST', '/v1/fees/withdrawals', values),
    });
  }
}

export function freezeForm(path: '/v1/market' | `/v1/accounts/${number}`, whose: string, isFrozen = false): Form {
  return {
    title: `Withdrawals for ${whose}`,
    text: isFrozen
      ? 'Pending withdrawals will resume.'
      : 'New withdrawals are rejected, and unsent withdrawals are put on hold. Trading is not affected.',
    action: isFrozen ? 'Unfreeze withdrawals' : 'Freeze withdrawals',
    danger: true,
    submit: () => change('PUT', `${path}/withdrawalFreeze`, { frozen: !isFrozen }),
  };
}

export const APPROVAL_LIMIT: Form = {
  title: 'Approval limit',
  inputs: [ASSET],
  action: 'Show limit',
  next: openForm,
  submit: async ({ asset }): Promise<Form> => {
    const path = `/v1/assets/${encodeURIComponent(asset)}/approvalLimit` as const;
    const { amount } = await get(path);
    return {
      title: `Approval limit for ${asset}`,
      inputs: [
        { ...AMOUNT, value: amount, hint: 'Transfers up to this daily total per account are approved automatically.' },
      ],
      action: 'Save',
      done: 'Limit updated.',
      submit: (values) => change('PUT', path, values),
    };
  },
};

/** What an operator can do with a transfer in its present state. */
export function formsOf({
  id,
  type,
  status,
  amount,
  asset,
  account,
  legalName,
  destination,
}: Transfer): readonly Form[] {
  const path = `/v1/transfers/${id}`;
  const parts = [
    `A ${type} of ${formatAmount(amount, asset)} ${asset}`,
    `account ${account}`,
    legalName,
    destination && `to ${destinationText(destination)}`,
  ];
  const text = `${parts.filter(Boolean).join(', ')}.`;
  const step = (action: string, next: string): Form => ({
    title: `${action}: transfer ${id}`,
    text,
    action,
    done: `Transfer ${id} marked as ${next}.`,
    submit: (values) => change('PUT', path, { status: next, ...values }),
  });
  const refusal = { ...step('Reject', 'refused'), inputs: [{ name: 'reason', label: 'Reason' }], danger: true };
  const byHand = (form: Form, advice: string): Form => ({ ...form, text: `${text} ${advice}`, danger: true });
  switch (status) {
    case 'requested':
      return [step('Approve', 'approved'), refusal];
    case 'approved':
      return [
        byHand(
          step('Mark as sent', 'sent'),
          'Do this before paying manually, so that the transfer can no longer be cancelled.',
        ),
        refusal,
      ];
    case 'sent':
      return [byHand(step('Mark as paid', 'paid'), 'If a bank is connected, wait for its confirmation instead.')];
    case 'paid':
      return [
        {
          title: `Correct transfer ${id}`,
          text: `${text} The correction is booked as a new transfer and updates the balance immediately.`,
          inputs: [{ name: 'type', label: 'Type', options: ['withdrawal', 'deposit'] }, AMOUNT, REFERENCE],
          action: 'Correct',
          submit: (values) => change('POST', `${path}/corrections`, values),
        },
      ];
    case 'refused':
    case 'cancelled':
    case 'failed':
      return [];
  }
}
