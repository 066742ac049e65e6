import { html, nothing } from 'lit';
import type { Schema, With } from '../../../../clients/typescript/src/bourse.ts';
import { ifOperator, showTo, STAFF, USERS } from '../../console/access.ts';
import { change, get } from '../../console/calls.ts';
import { attempt, formButton, showSecrets, type Form } from '../../console/form.ts';
import { badge, badgeColumn, DetailedList, filterInput, section } from '../../console/parts.ts';
import { filled, timeText, wordText } from '../../console/values.ts';
import { KEEP_KEYS, revokeButton } from '../../keys/key.ts';
import { facts } from '../../kit/controls.ts';
import type { Column } from '../../kit/table.ts';
import { offered } from '../../offered.ts';
import type { Panel } from '../../workspace/panel.ts';
import { accountDetails } from './account-details.ts';
import { attachForm, showUnattached } from './unattached.ts';

const PAGE = 500;

/** A user as operators see one. */
type User = With<Schema<'User'>, 'creationTime' | 'enabled' | 'keys'>;

const COLUMNS: readonly Column<User>[] = [
  { title: 'User', text: (user) => user.user },
  { title: 'Role', text: (user) => wordText(user.role) },
  badgeColumn('Status', statusOf),
  { title: 'Account', text: (user) => String(user.account ?? ''), numeric: true },
  { title: 'Keys', text: (user) => String(user.keys), numeric: true },
  { title: 'Created', text: (user) => timeText(user.creationTime) },
];

const NEW_USER: Form = {
  title: 'New user',
  inputs: [
    { name: 'user', label: 'Name' },
    {
      name: 'password',
      label: 'Password',
      type: 'password',
      hint: 'At least 12 characters. Common passwords are not allowed.',
    },
    { name: 'role', label: 'Role', options: USERS },
  ],
  action: 'Create user',
  done: 'User created.',
  submit: (values) => change('POST', '/v1/users', values),
};

const INVITE: Form = {
  title: 'Invite a user',
  text: 'You get a link that lets the user choose a password.',
  inputs: [{ name: 'user', label: 'Name' }],
  action: 'Invite',
  submit: (values) => change('POST', '/v1/invitations', values),
  next: ({ user, link, expireTime }: Schema<'Invitation'>) =>
    showSecrets(
      `Invitation for ${user}`,
      { Link: new URL(`.${link}`, document.baseURI).href },
      `Send this link to ${user}. It works once, until ${timeText(expireTime)}, and will not be shown again.`,
    ),
};

/** All users with their roles, sessions, keys and accounts. */
export function mount(panel: Panel): void {
  showTo(panel, STAFF, (view) => {
    let search = '';
    const find = (text: string): void => {
      search = text;
      list.rows.restart();
    };
    const list = new DetailedList<User>(view, {
      label: 'Users',
      columns: COLUMNS.filter(({ title }) => offered.value.trading || title !== 'Account'),
      key: ({ user }) => user,
      csv: 'users',
      empty: 'No users match this name, role or account.',
      tools: () => [
        filterInput('Find user', find),
        ifOperator([formButton(INVITE), formButton(NEW_USER)]),
        offered.value.trading
          ? html`<button type="button" class="button" @click=${() => attempt(showUnattached())}>
              Accounts without a user
            </button>`
          : nothing,
      ],
      page: async (after) => {
        const { users, next } = await get('/v1/users', {
          search,
          after,
          limit: PAGE,
        });
        return { rows: users as User[], next };
      },
      heading: ({ user }) => user,
      details,
    });
    return list.element;
  });
}

function statusOf({ enabled, invited, selfRegistered }: User): string {
  // On a public exchange, registering is the normal way to join.
  const needsReview = selfRegistered && (offered.value.access === 'private' || !offered.value.trading);
  return !enabled ? 'disabled' : invited ? 'invited' : needsReview ? 'self-registered' : 'enabled';
}

async function details({ user: name }: User): Promise<unknown> {
  const path = `/v1/users/${encodeURIComponent(name)}` as const;
  const user = (await get(path)) as With<User, 'keyList'>;
  const keys = user.keyList.map(
    (key) =>
      html`<div class="console-buttons">
        <span class="gap">${key.label || key.key} <span class="quiet">${key.scopes.join(', ')}</span></span
        >${ifOperator(revokeButton(`${path}/keys`, key))}
      </div>`,
  );
  const access = facts({
    ...(user.signInName && { 'Login name': user.signInName }),
    Role: wordText(user.role),
    Status: badge(statusOf(user)),
    '2FA': user.secondFactor ? 'Yes' : 'No',
    'Export permission': user.export || user.role === 'operator' ? 'Yes' : 'No',
    Sessions: user.sessions,
  });
  return [
    section('Access', access, ...accessForms(user, path).map((form) => formButton(form))),
    section('Keys', keys.length > 0 ? keys : 'None'),
    user.account === undefined || !offered.value.trading ? nothing : await accountDetails(user.account),
  ];
}

function accessForms(
  { user, role, enabled, account, attached, secondFactor, invited, export: canExport }: User,
  path: `/v1/users/${string}`,
): readonly Form[] {
  const toggle = enabled ? 'Disable' : 'Enable';
  const newRole: Form = {
    title: `Role for ${user}`,
    text: 'This ends all of the user’s sessions and revokes their API keys.',
    inputs: [{ name: 'role', label: 'Role', options: USERS, value: role }],
    action: 'Change role',
    submit: (values) => change('PUT', `${path}/role`, values),
  };
  const resetFactor: Form = {
    title: `Reset 2FA for ${user}`,
    text: 'Verify the requester’s identity first, because the password alone will be enough to log in. This ends all sessions and revokes all API keys.',
    action: 'Reset 2FA',
    danger: true,
    submit: () => change('DELETE', `${path}/secondFactor`),
  };
  const detach: Form = {
    title: `Detach account ${account} from ${user}`,
    text: 'Use this if the account was attached to the wrong user. It keeps its balances and orders, and can be attached to another user.',
    action: 'Detach account',
    done: 'Account detached.',
    danger: true,
    submit: () => change('DELETE', `${path}/account`),
  };
  const reinvite: Form = {
    ...INVITE,
    title: `Invite ${user} again`,
    text: 'The previous link stops working.',
    inputs: [],
    action: 'Invite again',
    submit: (_, data) => INVITE.submit({ user }, data),
  };
  const permission: Form = {
    title: `Export permission for ${user}`,
    text: 'This permission lets the user query and download all market history with SQL.',
    action: canExport ? 'Revoke export' : 'Grant export',
    submit: () => change('PUT', `${path}/permissions`, { export: !canExport }),
  };
  const { trading } = offered.value;
  return [
    ...(invited && enabled ? [reinvite] : []),
    {
      title: `${toggle} ${user}`,
      text: `A disabled user cannot log in or use API keys.${trading ? ' Open orders are not cancelled.' : ''}`,
      inputs: [{ name: 'reason', label: 'Reason', optional: !enabled }],
      action: toggle,
      danger: enabled,
      submit: (values) => change('PUT', path, { enabled: !enabled, ...filled(values) }),
    },
    {
      title: `End sessions for ${user}`,
      text: 'The user will have to log in again. API keys and orders are not affected.',
      action: 'End sessions',
      danger: true,
      submit: () => change('DELETE', `${path}/sessions`),
    },
    {
      title: `Reset password for ${user}`,
      text: 'This ends all of the user’s sessions.',
      inputs: [
        {
          name: 'newPassword',
          label: 'New password',
          type: 'password',
          optional: true,
          hint: 'Leave blank to generate one.',
        },
        KEEP_KEYS,
      ],
      action: 'Reset password',
      danger: true,
      submit: ({ newPassword, keepKeys }) =>
        change('PUT', `${path}/password`, filled({ newPassword, keepKeys: keepKeys === 'keep' })),
      next: ({ password }: { password?: string }) =>
        password && showSecrets(`Password for ${user}`, { Password: password }),
    },
    ...(secondFactor ? [resetFactor] : []),
    ...(account === undefined ? [newRole] : []),
    ...(role === 'operator' ? [] : [permission]),
    ...(trading && attached ? [detach] : []),
    ...(trading && account === undefined && role === 'trader' ? [attachForm({ user })] : []),
  ];
}
