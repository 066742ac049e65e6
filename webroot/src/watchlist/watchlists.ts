import { preference } from '../account/preferences.ts';
import type { NamedList } from './named-list.ts';

/** The user's own lists. */
export const watchlists = preference<readonly NamedList[]>('watchlists', []);
