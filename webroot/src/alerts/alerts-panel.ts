import { html } from 'lit';
import { formatDecimal } from '../format/number.ts';
import { formatMinute } from '../format/time.ts';
import { humanise } from '../format/word.ts';
import { icon, iconButton } from '../kit/controls.ts';
import { DataTable, type Column } from '../kit/table.ts';
import { showFeedStatus } from '../shell/services.ts';
import type { Panel } from '../workspace/panel.ts';
import { editAlert } from './alert-dialog.ts';
import type { Alert } from './alert.ts';
import { alerts, alertSound, chime, removeAlert } from './service.ts';

const COLUMNS: readonly Column<Alert>[] = [
  { title: 'Symbol', text: ({ symbol }) => symbol },
  { title: 'Condition', text: ({ direction, price }) => `${humanise(direction)} to ${formatDecimal(price)}` },
  { title: 'Fired', text: ({ firedAt }) => (firedAt === undefined ? 'Not yet' : formatMinute(firedAt)) },
  {
    title: '',
    numeric: true,
    cell: (alert) => [
      iconButton('edit', 'Set again', () => editAlert(alert)),
      iconButton('trash', 'Remove', () => removeAlert(alert)),
    ],
  },
];

/** The price alerts of all instruments. */
export function mount(panel: Panel): void {
  const table = new DataTable<Alert>({
    label: 'Price alerts',
    columns: COLUMNS,
    key: ({ id }) => id,
    empty: 'No alerts. An alert tells you when a price is reached.',
    activate: ({ symbol }) => panel.select(symbol),
    tools: () => tools(panel.symbol.value),
  });
  panel.root.append(table.element);
  panel.status('ready');
  panel.whileVisible((until) => {
    showFeedStatus(panel, until);
    alerts.watch((rows) => table.setRows(rows), until);
    alertSound.watch(table.refresh, until);
    panel.symbol.watch(table.refresh, until);
  });
}

function tools(symbol: string | undefined): unknown {
  const switchSound = (): void => {
    alertSound.set(!alertSound.value);
    if (alertSound.value) {
      chime('rises');
    }
  };
  return html`${symbol && html`<button type="button" class="button" @click=${() => editAlert({ symbol })}>${icon('plus')}Alert for ${symbol}</button>`}
    <label><input type="checkbox" .checked=${alertSound.value} @change=${switchSound} />Sound</label>
    <span class="quiet" ?hidden=${globalThis.Notification?.permission !== 'denied'}
      >The browser blocks notifications</span
    >`;
}
