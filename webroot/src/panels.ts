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
  {
    id: 'ticket',
    title: 'Ticket',
    group: 'Trading',
    needs: 'trading',
    linked: true,
    key: 'o',
    load: () => import('./ticket/ticket-panel.ts'),
  },
  {
    id: 'orders',
    title: 'Orders',
    group: 'Trading',
    needs: 'trading',
    linked: true,
    load: () => import('./orders/orders-panel.ts'),
  },
  {
    id: 'fills',
    title: 'Fills',
    group: 'Trading',
    needs: 'trading',
    linked: true,
    load: () => import('./orders/fills-panel.ts'),
  },
  {
    id: 'positions',
    title: 'Positions',
    group: 'Trading',
    needs: 'trading',
    linked: true,
    load: () => import('./positions/positions-panel.ts'),
  },
  {
    id: 'balances',
    title: 'Balances',
    group: 'Trading',
    needs: 'trading',
    load: () => import('./balances/balances-panel.ts'),
  },
  {
    id: 'transfers',
    title: 'Transfers',
    group: 'Trading',
    needs: 'trading',
    load: () => import('./balances/transfers-panel.ts'),
  },

  // Chat and news

  // The running system

  // Administration
];
