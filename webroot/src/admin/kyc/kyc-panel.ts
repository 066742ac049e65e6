import { showTo, STAFF } from '../../console/access.ts';
import { get } from '../../console/calls.ts';
import { SELDOM } from '../../console/loading.ts';
import { DetailedList, type ListOptions } from '../../console/parts.ts';
import { timeText, wordText } from '../../console/values.ts';
import type { Verification } from '../../registration/documents.ts';
import type { Panel } from '../../workspace/panel.ts';
import { identityDetails } from './identity-details.ts';

const QUEUE: ListOptions<Verification> = {
  label: 'Accounts to verify',
  columns: [
    { title: 'User', text: ({ user }) => user },
    { title: 'Legal name', text: ({ legalName }) => legalName ?? '', wrap: true },
    { title: 'Account', text: ({ account }) => String(account), numeric: true },
    { title: 'Waiting since', text: ({ since }) => timeText(since) },
    { title: 'Documents', text: ({ documents }) => documents.map(({ type }) => wordText(type)).join(', '), wrap: true },
  ],
  key: ({ account }) => account,
  filter: true,
  empty: 'No accounts awaiting verification.',
  every: SELDOM,
  page: async () => {
    const { verifications } = await get('/v1/verifications', { limit: 1_000 });
    return { rows: verifications };
  },
  heading: ({ user, account }) => `${user}, account ${account}`,
  details: ({ account }) => identityDetails(account),
};

/** The accounts that wait for their verification, the oldest first. */
export function mount(panel: Panel): void {
  showTo(panel, STAFF, (view) => new DetailedList(view, QUEUE).element);
}
