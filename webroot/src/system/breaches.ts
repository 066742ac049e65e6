import { html } from 'lit';
import type { Breach, Passage } from '../../../clients/typescript/src/bourse.ts';
import { messageOf } from '../account/problem-text.ts';
import type { ConsoleView } from '../console/access.ts';
import { timeText } from '../console/values.ts';
import { formatMillis } from '../format/time.ts';
import { Surface } from '../kit/canvas.ts';
import { openDialog } from '../kit/dialog.ts';
import { DataTable } from '../kit/table.ts';
import { toast } from '../kit/toast.ts';
import { formatCount, formatNanos } from './figures.ts';
import { countColumn, keepLive, nanosColumn, system } from './live.ts';
import { drawTraffic } from './plots.ts';

/** The list of breaches. A row opens the traffic around it. */
export function breachList(view: ConsoleView): HTMLElement {
  const table = new DataTable<Breach>({
    label: 'Breaches',
    empty: 'No latency threshold breaches.',
    key: ({ process, late }) => `${process} ${late.time}`,
    columns: [
      { title: 'Time', text: ({ late }) => timeText(late.time) },
      { title: 'Hop', text: ({ late }) => late.hop },
      nanosColumn('Latency', ({ late }) => late.nanos),
      nanosColumn('Threshold', (breach) => breach.thresholdNanos),
      { title: 'Process', text: (breach) => breach.process },
    ],
    activate: (breach) => void system.traffic(breach).then(showTraffic, (error) => toast(messageOf(error), 'error')),
  });
  keepLive(
    view,
    () => system.breaches(),
    (breaches) => table.setRows(breaches),
  );
  return table.element;
}

async function showTraffic(breach: Breach): Promise<void> {
  const { process, late, traffic } = breach;
  const closed = new AbortController();
  const plot = new Surface('Message latency over time', (...canvas) => drawTraffic(breach, ...canvas), closed.signal);
  const table = new DataTable<Passage & { index: number }>({
    label: 'Traffic',
    filter: true,
    csv: `breach-${process}-${late.time}`,
    key: (row) => row.index,
    tools: () => html`<span class="quiet">${formatCount(traffic.length)} messages, slowest first</span>`,
    columns: [
      { title: 'Time', text: (row) => String(row.time), cell: (row) => formatMillis(Math.floor(row.time / 1_000)) },
      { title: 'Hop', text: (row) => row.hop },
      nanosColumn('Latency', (row) => row.nanos),
      countColumn('Items', (row) => row.items),
      { title: 'Partition', numeric: true, text: (row) => (row.partition < 0 ? '' : String(row.partition)) },
      { title: 'Sequence', numeric: true, text: (row) => String(row.sequence || '') },
    ],
  });
  table.setRows(traffic.map((row, index) => ({ ...row, index })).sort((left, right) => right.nanos - left.nanos));
  await openDialog(
    `${late.hop} took ${formatNanos(late.nanos)} in ${process}`,
    () =>
      html`<p class="quiet">Large dots belong to this hop. The lines mark the threshold and the breach.</p>
        <div class="system-traffic">${plot.element}${table.element}</div>`,
  );
  closed.abort();
}
