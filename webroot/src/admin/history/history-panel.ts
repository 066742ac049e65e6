import { html, nothing, render } from 'lit';
import type { Schema } from '../../../../clients/typescript/src/bourse.ts';
import { numberColumn } from '../../account/columns.ts';
import { messageOf } from '../../account/problem-text.ts';
import { trading } from '../../account/trading.ts';
import { showTo, STAFF } from '../../console/access.ts';
import { formatPlain } from '../../format/number.ts';
import { make } from '../../kit/dom.ts';
import { DataTable, type Column } from '../../kit/table.ts';
import type { Panel } from '../../workspace/panel.ts';

type Row = { readonly place: number; readonly values: readonly unknown[] };

const ROWS = 10_000;
const NUMERIC = /^(U?(TINY|SMALL|BIG|HUGE)?INT(EGER)?|DECIMAL.*|DOUBLE|FLOAT)$/;

const EXAMPLES: Readonly<Record<string, string>> = {
  'Turnover by day': `SELECT day, count(*) AS trades, sum(price * quantity) AS turnover
FROM trades WHERE day > current_date - 7
GROUP BY day ORDER BY day DESC`,
  'Largest trades today': `SELECT time, symbol, price, quantity, price * quantity AS value
FROM trades WHERE day = current_date
ORDER BY value DESC LIMIT 100`,
  'Widest spreads today': `SELECT symbol, round(avg((ask - bid) / bid) * 10000, 1) AS spread_bps
FROM books WHERE day = current_date
GROUP BY symbol ORDER BY spread_bps DESC`,
  'Signals today': `SELECT engine, class, count(*) AS signals
FROM signals WHERE day = current_date
GROUP BY engine, class ORDER BY signals DESC`,
};

/** Queries of past trades, books and signals in SQL. A query runs only when it is asked to. */
export function mount(panel: Panel): void {
  showTo(panel, STAFF, () => {
    const editor = Object.assign(document.createElement('textarea'), {
      ariaLabel: 'Query',
      rows: 4,
      spellcheck: false,
      value: Object.values(EXAMPLES)[0],
    });
    const form = make('div', 'stack console-query');
    const result = make('div', 'console-list');
    let [isRunning, error] = [false, ''];
    const run = async (): Promise<void> => {
      if (!isRunning) {
        [isRunning, error] = [true, ''];
        draw();
        try {
          const answer = await trading.bourse.call('POST', '/v1/history/query', { sql: editor.value, limit: ROWS });
          result.replaceChildren(tableOf(answer));
        } catch (refusal) {
          error = messageOf(refusal);
          result.replaceChildren();
        }
        isRunning = false;
        draw();
      }
    };
    const choose = ({ target }: Event): void => {
      const select = target as HTMLSelectElement;
      editor.value = EXAMPLES[select.value] ?? editor.value;
    };
    const draw = (): unknown =>
      render(
        html`${editor}
          <div class="console-buttons">
            <button type="button" class="button primary" title="Ctrl+Enter" aria-disabled=${isRunning} @click=${run}>
              ${isRunning ? 'Running…' : 'Run'}
            </button>
            <select aria-label="Example" @change=${choose}>
              ${Object.keys(EXAMPLES).map((title) => html`<option>${title}</option>`)}
            </select>
            <span class="quiet">Tables: trades, books, bars, ticks, quotes, splits, signals. Times are in UTC.</span>
          </div>
          ${error ? html`<p class="error" role="alert">${error}</p>` : nothing}`,
        form,
      );
    editor.addEventListener(
      'keydown',
      ({ key, ctrlKey, metaKey }) => key === 'Enter' && (ctrlKey || metaKey) && void run(),
    );
    draw();
    panel.root.append(form, result);
  });
}

function tableOf({ columns, types, rows, complete }: Schema<'HistoryRows'>): HTMLElement {
  const column = (title: string, index: number): Column<Row> => {
    const text = ({ values }: Row): string => {
      const value = values[index] ?? '';
      return typeof value === 'object' ? JSON.stringify(value) : String(value);
    };
    return NUMERIC.test(types[index] ?? '') ? numberColumn(title, text) : { title, text };
  };
  const count = `${formatPlain(rows.length, 0)} ${rows.length === 1 ? 'row' : 'rows'}`;
  const table = new DataTable<Row>({
    label: 'Result',
    columns: columns.map(column),
    key: ({ place }) => place,
    filter: true,
    csv: 'history',
    empty: 'The query returned no rows.',
    tools: () =>
      html`<span role="status" class=${complete ? 'quiet' : 'warn'}
        >${complete ? count : `Showing the first ${count}`}</span
      >`,
  });
  table.setRows(rows.map((values, place) => ({ place, values })));
  return table.element;
}
