import { ORDER_KEYS } from './ticket/keys.ts';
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
  { id: 'book', title: 'Order book', group: 'Market', linked: true, load: () => import('./book/book-panel.ts') },
  {
    id: 'ladder',
    title: 'Ladder',
    group: 'Market',
    linked: true,
    key: 'l',
    load: () => import('./ladder/ladder-panel.ts'),
  },
  { id: 'trades', title: 'Time and sales', group: 'Market', linked: true, load: () => import('./tape/tape-panel.ts') },
  { id: 'depth', title: 'Depth', group: 'Market', linked: true, load: () => import('./depth/depth-panel.ts') },

  // Charts and signals
  {
    id: 'chart',
    title: 'Chart',
    group: 'Analysis',
    linked: true,
    globalKeys: { '[': 'Shorter bars', ']': 'Longer bars' },
    load: () => import('./chart/chart-panel.ts'),
  },
  {
    id: 'heatmap',
    title: 'Heat map',
    group: 'Analysis',
    linked: true,
    load: () => import('./heatmap/heatmap-panel.ts'),
  },
  {
    id: 'signals',
    title: 'Signals',
    group: 'Analysis',
    linked: true,
    load: () => import('./signals/signals-panel.ts'),
  },
  { id: 'alerts', title: 'Alerts', group: 'Analysis', linked: true, load: () => import('./alerts/alerts-panel.ts') },

  // The account
  {
    id: 'ticket',
    title: 'Ticket',
    group: 'Trading',
    needs: 'trading',
    linked: true,
    key: 'o',
    globalKeys: ORDER_KEYS,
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
  { id: 'news', title: 'News', group: 'Desk', linked: true, load: () => import('./news/news-panel.ts') },
  {
    id: 'chat',
    title: 'Chat',
    group: 'Desk',
    linked: true,
    needs: 'trading',
    load: () => import('./chat/chat-panel.ts'),
  },

  // The running system
  {
    id: 'cluster',
    title: 'Cluster',
    group: 'Operator',
    needs: 'trading',
    needsServers: true,
    load: () => import('./system/cluster-panel.ts'),
  },
  {
    id: 'latency',
    title: 'Latency',
    group: 'Operator',
    needs: 'trading',
    needsServers: true,
    load: () => import('./system/latency-panel.ts'),
  },
  {
    id: 'queues',
    title: 'Queues',
    group: 'Operator',
    needs: 'trading',
    needsServers: true,
    load: () => import('./system/queues-panel.ts'),
  },

  // Administration
  {
    id: 'reports',
    title: 'Reports',
    group: 'Trading',
    needs: 'trading',
    needsServers: true,
    load: () => import('./reports/reports-panel.ts'),
  },
  { id: 'keys', title: 'API keys', group: 'Trading', needs: 'trading', load: () => import('./keys/keys-panel.ts') },
  {
    id: 'instruments',
    title: 'Instruments',
    group: 'Operator',
    needs: 'trading',
    load: () => import('./admin/instruments/instruments-panel.ts'),
  },
  {
    id: 'day',
    title: 'Trading day',
    group: 'Operator',
    needs: 'trading',
    load: () => import('./admin/day/day-panel.ts'),
  },
  {
    id: 'users',
    title: 'Users',
    group: 'Operator',
    needs: 'trading',
    load: () => import('./admin/users/users-panel.ts'),
  },
  {
    id: 'kyc',
    title: 'Verification',
    group: 'Operator',
    needs: 'trading',
    load: () => import('./admin/kyc/kyc-panel.ts'),
  },
  {
    id: 'approvals',
    title: 'Approvals',
    group: 'Operator',
    needs: 'trading',
    load: () => import('./admin/approvals/approvals-panel.ts'),
  },
  {
    id: 'account-orders',
    title: 'Account orders',
    group: 'Operator',
    needs: 'trading',
    load: () => import('./admin/orders/orders-panel.ts'),
  },
  {
    id: 'amend-trades',
    title: 'Amend trades',
    group: 'Operator',
    needs: 'trading',
    needsServers: true,
    load: () => import('./admin/trades/trades-panel.ts'),
  },
  {
    id: 'corporate-actions',
    title: 'Corporate actions',
    group: 'Operator',
    needs: 'trading',
    load: () => import('./admin/actions/actions-panel.ts'),
  },
  {
    id: 'proposals',
    title: 'Proposals',
    group: 'Operator',
    needs: 'trading',
    load: () => import('./admin/proposals/proposals-panel.ts'),
  },
  {
    id: 'audit',
    title: 'Audit log',
    group: 'Operator',
    needs: 'trading',
    load: () => import('./admin/audit/audit-panel.ts'),
  },
  {
    id: 'configuration',
    title: 'Configuration',
    group: 'Operator',
    needs: 'trading',
    needsServers: true,
    load: () => import('./admin/configuration/configuration-panel.ts'),
  },
];
