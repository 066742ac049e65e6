import { html, nothing, render } from 'lit';
import { trading } from '../account/trading.ts';
import { symbolLabel } from '../companies.ts';
import { formatDecimal } from '../format/number.ts';
import { formatRecent } from '../format/time.ts';
import { icon, iconButton } from '../kit/controls.ts';
import { DataTable, type Column } from '../kit/table.ts';
import { marketTime } from '../market-time.ts';
import { configuration, showFeedStatus } from '../shell/services.ts';
import type { Panel } from '../workspace/panel.ts';
import { openAlertForm } from './alert-form.ts';
import type { AnyAlert, Firing } from './alert.ts';
import { alertSound, chime } from './announcer.ts';
import { alertList, removeAlert } from './service.ts';
import { openWebhookDialog } from './webhook-dialog.ts';
import { conditionText, deliveryText, missingText, reasonOf } from './wording.ts';

/** An alert that waits, or one that has fired. */
interface Row {
  readonly alert: AnyAlert;
  readonly firing?: Firing;
}

const { session } = trading;

const COLUMNS: readonly Column<Row>[] = [
  { title: 'Symbol', text: (row) => symbolLabel(symbolOf(row) ?? 'All') },
  {
    title: 'Condition',
    wrap: true,
    text: ({ alert }) => conditionText(alert),
    cell: ({ alert, firing }) => [conditionText(alert), note(firing && reasonOf(firing))],
  },
  {
    title: 'Triggered',
    wrap: true,
    text: ({ firing }) => String(firing?.time ?? ''),
    cell: ({ alert, firing }) => (firing === undefined ? notFired(alert) : fired(firing)),
  },
  {
    title: '',
    numeric: true,
    cell: ({ alert, firing }) => {
      const { id, symbol, ...again } = alert;
      if (firing === undefined) {
        const change = symbol && iconButton('edit', 'Edit', () => openAlertForm({ ...alert, symbol }));
        return [change, iconButton('trash', 'Remove', () => removeAlert({ id }))];
      }
      return !alert.repeat && symbol
        ? iconButton('refresh', 'Reactivate', () => openAlertForm({ ...again, symbol }))
        : nothing;
    },
  },
];

/** The user's alerts of all instruments, and below them what has fired. */
export function mount(panel: Panel): void {
  const table = new DataTable<Row>({
    label: 'Alerts',
    columns: COLUMNS,
    key: ({ alert, firing }) => (firing === undefined ? `waits ${alert.id}` : firing.id),
    empty: 'No alerts. Create one to be notified of a price level, a signal or a new scan match.',
    activate: (row) => {
      const symbol = symbolOf(row);
      return symbol && panel.select(symbol);
    },
    tools: () => tools(panel.symbol.value),
  });
  table.element.classList.add('alerts');
  const draw = (): void => {
    const { alerts = [], firings = [] } = alertList.value ?? {};
    table.setRows([
      ...alerts.map((alert) => ({ alert })),
      ...firings.map((firing) => ({ alert: firing.alert, firing })),
    ]);
    render(alertList.value === undefined ? nothing : table.element, panel.root);
    panel.status(alertList.value === undefined ? 'loading' : 'ready');
  };
  panel.whileVisible((until) => {
    showFeedStatus(panel, until);
    session.watch(draw, until);
    alertList.watch(draw, until);
    alertSound.watch(table.refresh, until);
    panel.symbol.watch(table.refresh, until);
  });
}

function symbolOf({ alert, firing }: Row): string | undefined {
  return alert.symbol ?? firing?.symbols?.[0];
}

function notFired(alert: AnyAlert): unknown {
  return alert.missing === undefined
    ? html`<span class="quiet">Active</span>`
    : [html`<span class="error">Inactive</span>`, note(missingText(alert))];
}

function fired(firing: Firing): unknown {
  const { time, price, delivery } = firing;
  const when = formatRecent(Math.floor(time / 1_000), marketTime());
  const at = price === undefined ? '' : ` at\u00a0${formatDecimal(price)}`;
  return [when + at, note(deliveryText(firing), delivery.status === 'failed' ? 'error' : 'quiet')];
}

function note(text: string | undefined, tone = 'quiet'): unknown {
  return text === undefined ? nothing : html`<small class=${tone}>${text}</small>`;
}

function tools(symbol: string | undefined): unknown {
  const switchSound = (): void => {
    alertSound.set(!alertSound.value);
    if (alertSound.value) {
      chime();
    }
  };
  const isFailing = alertList.value?.webhook?.last?.delivered === false;
  const webhook = html`<button type="button" class="button" @click=${openWebhookDialog}>
    Webhook${isFailing ? html`<span class="error">failing</span>` : alertList.value?.webhook && icon('check')}
  </button>`;
  const remedy = configuration.value.signIn
    ? 'Log in to keep them active after you close it.'
    : 'This server has no user accounts, so it cannot store them.';
  return html`${symbol && html`<button type="button" class="button" title="Alert for ${symbol}" @click=${() => openAlertForm({ symbol })}>${icon('plus')}New alert</button>`}
    ${session.state === 'in' ? webhook : nothing}
    <label><input type="checkbox" .checked=${alertSound.value} @change=${switchSound} />Sound</label>
    <span class="quiet" ?hidden=${globalThis.Notification?.permission !== 'denied'}
      >Notifications are blocked by your browser</span
    >${session.state === 'in' ? nothing : html`<p class="quiet alerts-note">Alerts are only active while this page is open. ${remedy}</p>`}`;
}
