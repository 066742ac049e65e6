import { html } from 'lit';
import { Problem, type Schema } from '../../../../clients/typescript/src/bourse.ts';
import { ifOperator } from '../../console/access.ts';
import { change, get } from '../../console/calls.ts';
import { formButton, type Form, type Input } from '../../console/form.ts';
import { section } from '../../console/parts.ts';
import { wordText } from '../../console/values.ts';
import { formatPlain } from '../../format/number.ts';
import { facts } from '../../kit/controls.ts';
import { accountDetails } from '../users/account-details.ts';

export type Firm = Schema<'Firm'>;
type Member = Schema<'FirmMember'>;

const MAX_ACCOUNTS: Input = {
  name: 'maxAccounts',
  label: 'Account limit',
  type: 'number',
  hint: 'Includes closed accounts.',
};
const ROLE: Input = { name: 'role', label: 'Role', options: ['admin', 'trader', 'risk', 'back-office', 'viewer'] };
const ACCOUNTS: Input = {
  name: 'accounts',
  label: 'Restrict to accounts',
  optional: true,
  hint: 'Comma-separated account numbers. Leave blank for all of the firm’s accounts.',
};

export const NEW_FIRM: Form = {
  title: 'New firm',
  text: 'A firm is a broker. Its members trade on its accounts, and it is responsible for verifying its customers.',
  inputs: [
    { name: 'name', label: 'Name' },
    { ...MAX_ACCOUNTS, value: '1000' },
  ],
  action: 'Add firm',
  done: 'Firm added. Next, add a member with the Admin role.',
  submit: async ({ name = '', maxAccounts }) => {
    // Check the name first, because the PUT would modify an existing firm of that name.
    if ((await firms()).some((firm) => firm.name === name)) {
      throw new Problem(409, 'conflict', `Firm ${name} already exists.`, { field: 'name' });
    }
    return change('PUT', '/v1/firms', { name, maxAccounts: Number(maxAccounts) });
  },
};

export async function firms(): Promise<readonly Firm[]> {
  return (await get('/v1/firms')).firms;
}

/** The members of a firm, and the limits that hold for all its accounts together. */
export async function firmDetails(selected: Firm, browse: unknown): Promise<unknown> {
  const [all, { members }, ofAccount] = await Promise.all([
    firms(),
    get(`/v1/firms/${selected.firm}/members`),
    accountDetails(selected.firm),
  ]);
  const firm = all.find((each) => each.firm === selected.firm) ?? selected;
  const maximum: Form = {
    title: `${firm.name} accounts`,
    inputs: [{ ...MAX_ACCOUNTS, value: String(firm.maxAccounts) }],
    action: 'Change account limit',
    submit: ({ maxAccounts }) => change('PUT', '/v1/firms', { name: firm.name, maxAccounts: Number(maxAccounts) }),
  };
  const rows = members.map(
    (member) =>
      html`<div class="console-buttons">
        <span class="gap">${member.user} <span class="quiet">${rightsText(member)}</span></span>
        ${ifOperator(formButton(memberChange(member), 'Edit'))}
      </div>`,
  );
  const accounts = facts({ Opened: `${formatPlain(firm.accounts, 0)} of ${formatPlain(firm.maxAccounts, 0)}` });
  return [
    section('Accounts', [accounts, browse], formButton(newAccounts(firm)), formButton(maximum)),
    section('Members', rows.length > 0 ? rows : 'None', formButton(newMember(firm))),
    ofAccount,
  ];
}

export function newAccounts({ firm, name }: Firm): Form {
  return {
    title: `Open accounts for ${name}`,
    text: 'New accounts are verified immediately. Names that already have an account are skipped.',
    inputs: [
      { name: 'accounts', label: 'Names', hint: 'Comma-separated.' },
      {
        name: 'kind',
        label: 'Type',
        options: [
          ['customer', 'Customer accounts'],
          ['block', 'Block accounts (for allocations)'],
        ],
      },
    ],
    action: 'Open accounts',
    done: 'Accounts opened.',
    submit: async ({ accounts = '', kind }) => {
      const names = accounts.split(',').flatMap((each) => each.trim() || []);
      const { results } = await change('POST', `/v1/firms/${firm}/accounts`, {
        accounts: names.map((each) => ({ name: each, block: kind === 'block' })),
      });
      const refused = results.flatMap(({ problem }, index) => (problem ? `${names[index]}: ${problem.detail}` : []));
      if (refused.length > 0) {
        throw new Problem(
          422,
          'conflict',
          `${refused.length} of ${names.length} accounts were rejected. ${refused[0]}`,
          { field: 'accounts' },
        );
      }
    },
  };
}

function rightsText({ role, accounts }: Member): string {
  return role === 'none' ? 'No permissions' : `${wordText(role)}${accounts ? ` of ${accounts.join(', ')}` : ''}`;
}

/** Anything that is not a number stays a text, so that the server's error names it. */
function numbersOf(text = ''): readonly (number | string)[] | undefined {
  return text.match(/[^\s,]+/g)?.map((each) => (/^\d+$/.test(each) ? Number(each) : each));
}

function newMember({ firm, name }: Firm): Form {
  return {
    title: `New member of ${name}`,
    inputs: [
      { name: 'user', label: 'Name' },
      {
        name: 'password',
        label: 'Password',
        type: 'password',
        hint: 'At least 12 characters. Common passwords are not allowed.',
      },
      ROLE,
      ACCOUNTS,
    ],
    action: 'Add member',
    done: 'Member added.',
    submit: ({ accounts, ...values }) =>
      change('POST', `/v1/firms/${firm}/members`, { ...values, accounts: numbersOf(accounts) }),
  };
}

function memberChange({ user, firm, role, accounts }: Member): Form {
  return {
    title: `Permissions for ${user}`,
    text: 'The change also applies to open connections and to API keys.',
    inputs: [
      { ...ROLE, options: [...(ROLE.options ?? []), ['none', 'No permissions']], value: role },
      { ...ACCOUNTS, value: accounts?.join(', ') },
    ],
    action: 'Edit permissions',
    submit: (values) =>
      change('PUT', `/v1/firms/${firm}/members/${encodeURIComponent(user)}`, {
        role: values.role,
        ...(values.accounts ? { accounts: numbersOf(values.accounts) } : { allAccounts: true }),
      }),
  };
}
