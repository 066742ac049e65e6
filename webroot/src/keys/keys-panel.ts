import { trading } from '../account/trading.ts';
import { showTo, USERS } from '../console/access.ts';
import { change, get, outdated } from '../console/calls.ts';
import { formButton, showSecrets, type Form, type Input } from '../console/form.ts';
import { RemoteTable } from '../console/loading.ts';
import { filled, periodOf, timeText } from '../console/values.ts';
import type { Column } from '../kit/table.ts';
import { offered } from '../offered.ts';
import type { Panel } from '../workspace/panel.ts';
import { KEEP_KEYS, limitsOf, limitsText, revokeButton, type Key } from './key.ts';

/** The sets of scopes that each role can give to a key. */
const SCOPES = {
  trader: ['read', 'read, trade', 'read, trade, withdraw'],
  operator: ['read', 'read, operate'],
  auditor: ['read'],
};

const COLUMNS: readonly Column<Key>[] = [
  { title: 'Label', text: (key) => key.label },
  { title: 'Key', text: (key) => key.key },
  { title: 'Scopes', text: (key) => key.scopes.join(', ') },
  { title: 'Limits', text: (key) => limitsText(key.limits), wrap: true },
  { title: 'Allowed IPs', text: (key) => key.addresses.join(', ') || 'Any', wrap: true },
  { title: 'Created', text: (key) => timeText(key.creationTime) },
  { title: 'Expires', text: (key) => (key.expireTime === undefined ? 'Never' : timeText(key.expireTime)) },
  { title: '', cell: (key) => revokeButton('/v1/keys', key) },
];

const LIMITS: readonly Input[] = [
  { name: 'symbols', label: 'Symbols', optional: true, hint: 'Comma-separated. Leave blank to allow all.' },
  { name: 'maxOrderValue', type: 'number', label: 'Max. order value', optional: true, hint: 'For example: 1000' },
  {
    name: 'maxDayValue',
    type: 'number',
    label: 'Max. daily value',
    optional: true,
    hint: 'Caps your daily loss if the key is stolen.',
  },
  {
    name: 'collarBps',
    label: 'Price collar (bps)',
    type: 'number',
    optional: true,
    hint: 'Maximum distance from the last price. 200 bps is 2 %.',
  },
  { name: 'asset', label: 'Limit currency', optional: true, hint: 'Required only in a multi-currency market.' },
];

const PASSWORD: Form = {
  title: 'Change your password',
  text: 'You will be logged out of all sessions.',
  inputs: [
    { name: 'password', label: 'Current password', type: 'password', autocomplete: 'current-password' },
    {
      name: 'newPassword',
      label: 'New password',
      type: 'password',
      hint: 'At least 12 characters. Common passwords are not allowed.',
    },
    KEEP_KEYS,
  ],
  action: 'Change password',
  done: 'Password changed.',
  submit: async (values) => {
    await trading.bourse.call('PUT', '/v1/user/password', { ...values, keepKeys: values.keepKeys === 'keep' });
    await trading.session.signIn(trading.session.user, values.newPassword).catch(() => trading.session.ended());
    outdated.emit();
  },
};

/** The API keys and the password of the signed-in user. */
export function mount(panel: Panel): void {
  showTo(panel, USERS, (view) => {
    const keys = new RemoteTable<Key>(view, {
      label: 'API keys',
      columns: COLUMNS,
      key: ({ key }) => key,
      empty: 'No API keys yet. Create one to give a bot or script access to the API.',
      tools: () => [formButton(newKey()), formButton(PASSWORD)],
      page: async () => ({ rows: (await get('/v1/keys')).keys }),
    });
    return keys.table.element;
  });
}

function newKey(): Form {
  const { role = 'auditor' } = trading.session;
  const options = SCOPES[role].filter((scopes) => offered.value.trading || !scopes.includes('withdraw'));
  return {
    title: 'New API key',
    inputs: [
      { name: 'label', label: 'Label', hint: 'For example, the name of your bot' },
      { name: 'scopes', label: 'Scopes', options },
      {
        name: 'addresses',
        label: 'Allowed IPs',
        optional: true,
        hint: 'Comma-separated, such as 192.0.2.0/24. Leave blank to allow any.',
      },
      { name: 'expireTime', label: 'Valid until', type: 'date', optional: true, hint: 'Leave blank for no expiry.' },
      ...(role === 'trader' && offered.value.trading ? LIMITS : []),
    ],
    action: 'Create key',
    submit: ({ label, scopes, addresses, expireTime, ...limits }) =>
      change(
        'POST',
        '/v1/keys',
        filled({
          label,
          scopes: scopes.split(', '),
          addresses: addresses.match(/[^\s,]+/g) ?? '',
          expireTime: periodOf('', expireTime).endTime,
          limits: limitsOf(limits),
        }),
      ),
    next: ({ label, key, secret }: Key & { secret: string }) =>
      showSecrets(`Key ${label}`, { Key: key, Secret: secret }),
  };
}
