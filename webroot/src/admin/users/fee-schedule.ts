import type { Schema } from '../../../../clients/typescript/src/bourse.ts';
import { change } from '../../console/calls.ts';
import { formButton, type Form } from '../../console/form.ts';
import { section } from '../../console/parts.ts';
import { filled } from '../../console/values.ts';
import { formatAmount, formatDecimal, formatQuantity } from '../../format/number.ts';
import { facts } from '../../kit/controls.ts';

/** The fees of an account or a firm, with the forms that set and remove its schedule. */
export function feeSection(account: number, schedule: Schema<'FeeSchedule'> = {}): unknown {
  const { source, makerFeeBps = 0, takerFeeBps = 0, minimumFee, feePerShare, minimumAsset } = schedule;
  const path = `/v1/accounts/${account}/fees` as const;
  const set: Form = {
    title: `Fee schedule for account ${account}`,
    text: 'This schedule overrides instrument fees for all new orders.',
    inputs: [
      {
        name: 'makerFeeBps',
        label: 'Maker fee (bps)',
        type: 'number',
        value: String(makerFeeBps),
        hint: 'A negative value is a rebate.',
      },
      { name: 'takerFeeBps', label: 'Taker fee (bps)', type: 'number', value: String(takerFeeBps) },
      { name: 'minimumFee', label: 'Minimum per order', type: 'number', value: minimumFee, optional: true },
      { name: 'feePerShare', label: 'Fee per share', type: 'number', value: feePerShare, optional: true },
      { name: 'minimumAsset', label: 'Minimum fee currency', value: minimumAsset, optional: true },
    ],
    action: 'Set fees',
    submit: (values) => change('PUT', path, filled(values)),
  };
  const remove: Form = {
    title: `Remove fee schedule for account ${account}`,
    text: 'New orders will use the firm’s fee schedule, if any, or the instrument’s fees.',
    action: 'Remove fees',
    submit: () => change('DELETE', path),
  };
  const content =
    source === undefined
      ? 'Instrument fees'
      : facts({
          Schedule: source === 'own' ? 'Account-specific' : 'Inherited from firm',
          'Maker fee (bps)': formatDecimal(String(makerFeeBps)),
          'Taker fee (bps)': formatDecimal(String(takerFeeBps)),
          Minimum: minimumFee && `${formatAmount(minimumFee, minimumAsset)} ${minimumAsset}`,
          'Per share': feePerShare && `${formatQuantity(feePerShare)} ${minimumAsset}`,
        });
  return section('Fees', content, formButton(set), source === 'own' ? formButton(remove) : '');
}
