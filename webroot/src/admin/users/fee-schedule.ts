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
    title: `Fee schedule of account ${account}`,
    text: 'The schedule applies to new orders in all instruments, instead of their fees.',
    inputs: [
      {
        name: 'makerFeeBps',
        label: 'Maker in bps',
        type: 'number',
        value: String(makerFeeBps),
        hint: 'Below 0 is a rebate.',
      },
      { name: 'takerFeeBps', label: 'Taker in bps', type: 'number', value: String(takerFeeBps) },
      { name: 'minimumFee', label: 'Minimum of an order', type: 'number', value: minimumFee, optional: true },
      { name: 'feePerShare', label: 'Fee per share', type: 'number', value: feePerShare, optional: true },
      { name: 'minimumAsset', label: 'Currency of the minimum', value: minimumAsset, optional: true },
    ],
    action: 'Set fees',
    submit: (values) => change('PUT', path, filled(values)),
  };
  const remove: Form = {
    title: `Remove the fee schedule of account ${account}`,
    text: 'New orders then pay the schedule of the firm, or the fees of their instrument.',
    action: 'Remove fees',
    submit: () => change('DELETE', path),
  };
  const content =
    source === undefined
      ? 'Those of the instruments'
      : facts({
          Schedule: source === 'own' ? 'Its own' : 'That of its firm',
          'Maker in bps': formatDecimal(String(makerFeeBps)),
          'Taker in bps': formatDecimal(String(takerFeeBps)),
          Minimum: minimumFee && `${formatAmount(minimumFee, minimumAsset)} ${minimumAsset}`,
          'Per share': feePerShare && `${formatQuantity(feePerShare)} ${minimumAsset}`,
        });
  return section('Fees', content, formButton(set), source === 'own' ? formButton(remove) : '');
}
