import { change } from '../../console/calls.ts';
import type { Form, Input } from '../../console/form.ts';

/** The choice whether an auction comes between a halt and continuous trading. */
export const REOPENING: Input = {
  name: 'reopening',
  label: 'After the halt',
  options: [
    ['auction', 'Hold a reopening auction'],
    ['immediately', 'Resume trading immediately'],
  ],
};

export function haltForm(isHalted: boolean): Form {
  return {
    title: isHalted ? 'Resume all instruments' : 'Halt all instruments',
    text: isHalted
      ? 'Each instrument returns to its trading phase.'
      : 'All new orders will be rejected. Open orders stay on the book.',
    inputs: isHalted ? [REOPENING] : [],
    action: isHalted ? 'Resume market' : 'Halt market',
    danger: !isHalted,
    submit: ({ reopening }) =>
      change('PUT', '/v1/market', { halted: !isHalted, ...(reopening === 'immediately' && { immediately: true }) }),
  };
}
