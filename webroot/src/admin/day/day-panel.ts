import { html } from 'lit';
import { ifOperator, showTo, STAFF } from '../../console/access.ts';
import { change, get } from '../../console/calls.ts';
import { formButton, type Form, type Input } from '../../console/form.ts';
import { OFTEN, RemoteTable } from '../../console/loading.ts';
import { badge } from '../../console/parts.ts';
import { timeText } from '../../console/values.ts';
import { formatDay } from '../../format/time.ts';
import { breakerForm, breakerText } from './circuit-breaker.ts';
import type { Panel } from '../../workspace/panel.ts';
import { freezeForm } from '../approvals/transfer-forms.ts';
import { haltForm } from './halt.ts';
import { possibleOverrides, scheduleOf, type ScheduledDay } from './schedule.ts';

const WEEKDAY = new Intl.DateTimeFormat('en', { weekday: 'long', timeZone: 'UTC' });

const OVERRIDES = {
  open: override('open', 'Open now', 'Matching starts now.'),
  close: {
    ...override(
      'close',
      'Close now',
      'The market stays closed until the next scheduled open, or until you open it manually.',
    ),
    danger: true,
  },
  extend: override('extend', 'Extend', 'Postpone today’s close.', {
    name: 'minutes',
    label: 'Minutes',
    value: '30',
  }),
  holiday: override('holiday', 'Add holiday', 'Close the market for one day within the next 30 days.', {
    name: 'date',
    label: 'Date',
    type: 'date',
  }),
};

/** The phase of the whole market, the coming days, and their exceptions. */
export function mount(panel: Panel): void {
  showTo(panel, STAFF, (view) => {
    let tools: unknown;
    const days = new RemoteTable<ScheduledDay>(view, {
      label: 'Trading days',
      columns: [
        { title: 'Date', text: ({ date }) => formatDay(date) },
        { title: 'Day', text: ({ date }) => WEEKDAY.format(Date.parse(date)) },
        { title: 'Schedule', text: ({ schedule }) => schedule, wrap: true },
        { title: 'End of day', text: ({ end }) => (end === undefined ? '' : timeText(end)) },
      ],
      key: ({ date }) => date,
      every: OFTEN,
      tools: () => tools,
      page: async () => {
        const [calendar, { halted, withdrawalsFrozen }, breaker] = await Promise.all([
          get('/v1/calendar'),
          get('/v1/market'),
          get('/v1/market/circuitBreaker'),
        ]);
        const overrides = possibleOverrides(calendar).map((action) => OVERRIDES[action]);
        tools = html`<span data-testid="market-phase">${badge(halted ? 'halted' : calendar.phase)}</span>
          ${withdrawalsFrozen ? html`<span class="badge down">Withdrawals frozen</span>` : ''}
          <span class="quiet">Calendar: ${calendar.calendar}</span>
          <span class=${breaker.halting ? 'badge down' : 'quiet'} data-testid="index">${breakerText(breaker)}</span>
          ${ifOperator([haltForm(halted), freezeForm('/v1/market', 'all accounts', withdrawalsFrozen), ...overrides, breakerForm(breaker)].map((form) => formButton(form)))}`;
        return { rows: scheduleOf(calendar) };
      },
    });
    return days.table.element;
  });
}

function override(action: string, label: string, text: string, ...inputs: Input[]): Form {
  return {
    title: label,
    text,
    inputs: [...inputs, { name: 'reason', label: 'Reason' }],
    action: label,
    done: 'Calendar updated.',
    submit: ({ minutes, ...values }) =>
      change('POST', '/v1/calendar/override', { action, ...values, ...(minutes && { seconds: Number(minutes) * 60 }) }),
  };
}
