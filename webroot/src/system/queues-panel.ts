import { html } from 'lit';
import type { MeterTotal } from '../../../clients/typescript/src/bourse.ts';
import { showTo, STAFF } from '../console/access.ts';
import { humanise } from '../format/word.ts';
import { segments } from '../kit/controls.ts';
import { DataTable, type Column } from '../kit/table.ts';
import type { Panel } from '../workspace/panel.ts';
import { formatCount } from './figures.ts';
import { count, keepLive, system } from './live.ts';

const TONES = { queued: '', lost: 'down', dropped: 'warn', conflated: '' };

const COLUMNS: readonly Column<MeterTotal>[] = [
  { title: 'Metric', wrap: true, text: (row) => row.meaning, cell: described },
  { title: 'Count', numeric: true, text: (row) => String(row.value), cell: (row) => count(row.value, TONES[row.kind]) },
  { title: 'Top process', text: busiest },
];

export function mount(panel: Panel): void {
  const kind = panel.setting('kind', 'queued');
  showTo(panel, STAFF, (view) => {
    let meters: readonly MeterTotal[] = [];
    const ofKind = (wanted: string): MeterTotal[] => meters.filter((meter) => meter.kind === wanted);
    const option = (value: string): { value: string; label: string } => {
      const total = ofKind(value).reduce((sum, meter) => sum + meter.value, 0);
      // The length of queues changes all the time, which would shift the other buttons.
      return {
        value,
        label: humanise(value === 'queued' || meters.length === 0 ? value : `${value} ${formatCount(total)}`),
      };
    };
    const table = new DataTable<MeterTotal>({
      label: 'Metrics',
      empty: '',
      columns: COLUMNS,
      key: (row) => row.meter,
      tools: () =>
        segments({
          label: 'Type',
          options: Object.keys(TONES).map(option),
          value: kind.value,
          change: (next) => kind.set(next),
        }),
    });
    table.element.classList.add('system-queues');
    kind.watch((chosen) => {
      table.setRows(ofKind(chosen));
      table.release();
    }, view.until);
    keepLive(
      view,
      () => system.queues(),
      (queues) => {
        meters = queues.meters;
        table.setRows(ofKind(kind.value));
      },
    );
    return table.element;
  });
}

function described({ meter, meaning }: MeterTotal): unknown {
  const [name = '', ...labels] = meter.split(' ');
  return html`<span title=${meter}>${meaning}</span>
    <span class="quiet">${[name.split('.')[0], ...labels].join(', ')}</span>`;
}

function busiest({ processes }: MeterTotal): string {
  const max = Math.max(1, ...Object.values(processes));
  return Object.keys(processes).find((name) => processes[name] === max) ?? '';
}
