import { html } from 'lit';
import type { Schema } from '../../../../clients/typescript/src/bourse.ts';
import { numberColumn } from '../../account/columns.ts';
import { ifOperator, showTo, STAFF } from '../../console/access.ts';
import { change, get } from '../../console/calls.ts';
import { formButton, type Form } from '../../console/form.ts';
import { RemoteTable, SELDOM } from '../../console/loading.ts';
import { badgeColumn } from '../../console/parts.ts';
import { timeText } from '../../console/values.ts';
import { revokeButton } from '../../keys/key.ts';
import type { Column } from '../../kit/table.ts';
import type { Panel } from '../../workspace/panel.ts';

type Session = Schema<'FixSession'>;

const COLUMNS: readonly Column<Session>[] = [
  { title: 'Sender', text: ({ senderCompId }) => senderCompId },
  { title: 'User', text: ({ user }) => user },
  badgeColumn('State', ({ state }) => state),
  {
    title: 'Type',
    text: ({ beginString, dropCopy }) =>
      `${dropCopy ? 'Drop copy' : 'Orders'}, ${beginString === 'FIXT.1.1' ? 'FIX 5.0' : 'FIX 4.4'}`,
  },
  numberColumn('Next in', ({ nextReceived }) => nextReceived),
  numberColumn('Next out', ({ nextSent }) => nextSent),
  { title: 'Logged on', text: ({ logonTime, address }) => `${timeText(logonTime)} from ${address}`, wrap: true },
  {
    title: '',
    cell: (session) =>
      ifOperator(
        html`${formButton(logOut(session))}
        ${revokeButton(`/v1/users/${encodeURIComponent(session.user)}/keys`, { key: session.key, label: '' }, 'Revoke key')}`,
      ),
  },
];

/** The FIX clients that are logged on to any process, with their sequence numbers. */
export function mount(panel: Panel): void {
  showTo(panel, STAFF, (view) => {
    const list = new RemoteTable<Session>(view, {
      label: 'FIX sessions',
      columns: COLUMNS,
      key: ({ id }) => id,
      filter: true,
      csv: 'fix-sessions',
      empty: 'No active FIX sessions.',
      every: SELDOM,
      page: async (after) => {
        const { sessions, next } = await get('/v1/fixSessions', { after, limit: 500 });
        return { rows: sessions, next };
      },
    });
    return list.table.element;
  });
}

function logOut({ id, senderCompId, user }: Session): Form {
  return {
    title: `Log out ${senderCompId} (${user})`,
    text: 'If the session uses cancel on disconnect, its orders will be cancelled. Most clients reconnect automatically. To block a client, revoke its key.',
    action: 'Log out',
    danger: true,
    done: `${senderCompId} logged out.`,
    submit: () => change('DELETE', `/v1/fixSessions/${id}`),
  };
}
