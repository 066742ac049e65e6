import type { PanelType } from './workspace/panel.ts';

/** All panels, in the order of the menu. The code of a panel is loaded when it first becomes visible. */
export const PANELS: readonly PanelType[] = [
  // The whole market
  {
    id: 'watchlist',
    title: 'Watchlist',
    group: 'Market',
    linked: true,
    key: '/',
    load: () => import('./watchlist/watchlist-panel.ts'),
  },
  { id: 'details', title: 'Details', group: 'Market', linked: true, load: () => import('./details/details-panel.ts') },
  {
    id: 'sectors',
    title: 'Market map',
    group: 'Market',
    linked: true,
    load: () => import('./sectors/sectors-panel.ts'),
  },

  // Order books

  // Charts and signals

  // The account

  // Chat and news

  // The running system

  // Administration
];
