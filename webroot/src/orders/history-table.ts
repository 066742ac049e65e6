import { html, nothing } from 'lit';
import { pathOf, type Query } from '../../../clients/typescript/src/bourse.ts';
import { messageOf } from '../account/problem-text.ts';
import { trading } from '../account/trading.ts';
import { icon } from '../kit/controls.ts';
import { saveFile } from '../kit/download.ts';
import { toCsv } from '../kit/table-rows.ts';
import { DataTable, type TableOptions } from '../kit/table.ts';
import { toast } from '../kit/toast.ts';
import { configuration } from '../shell/services.ts';
import {
  matches,
  NO_FILTER,
  queryOf,
  readHistory,
  readRemembered,
  type HistoryFilter,
  type HistoryPage,
  type HistoryRow,
} from './history.ts';
import './orders.css';

const { bourse, account } = trading;

/** Milliseconds between two calls of `update`. */
export const UPDATE_EVERY = 1_000;
const FIRST_ROWS = 200;
const MAX_SHOWN = 25_000;
const MAX_EXPORTED = 500_000;

export interface HistoryOptions<Row> extends TableOptions<Row> {
  readonly report: 'orders' | 'trades';
  /** Rows that the page knows before the report has them. */
  recent?(): readonly Row[];
  /** A page of the rows that the gateway remembers. A sandbox has only those. */
  remembered(query: Query): Promise<HistoryPage<Row>>;
}

/** A report of the account as a table. The server applies the filter, so it covers the whole history. */
export class HistoryTable<Row extends HistoryRow> {
  private readonly table: DataTable<Row>;
  private filter = NO_FILTER;
  private wanted = FIRST_ROWS;
  private loaded: HistoryPage<Row> | undefined;
  /** The rows include all events up to this sequence. */
  private covered = -1;
  private error: string | undefined;
  private requests = 0;

  constructor(private readonly options: HistoryOptions<Row>) {
    this.table = new DataTable({ ...options, tools: () => this.tools() });
  }

  /** The table with the newest rows. */
  show(): HTMLElement {
    const { key, recent } = this.options;
    const rows = [...(recent?.() ?? []).filter((row) => matches(row, this.filter)), ...(this.loaded?.rows ?? [])];
    this.table.setRows([...new Map(rows.map((row) => [key(row), row])).values()]);
    return this.table.element;
  }

  /** Starts again with another filter, or for another user. */
  reset(filter = NO_FILTER): void {
    this.filter = filter;
    this.wanted = FIRST_ROWS;
    this.loaded = this.error = undefined;
    this.covered = -1;
    this.requests++;
    this.table.release();
    this.show();
  }

  /** Loads the rows if the account has newer events. */
  async update(): Promise<void> {
    if (account.state !== 'live' || this.covered >= (account.stream.sequence ?? 0)) {
      return;
    }
    const request = ++this.requests;
    const result = await this.read(this.wanted).catch(messageOf);
    if (request !== this.requests) {
      return;
    }
    if (typeof result === 'string') {
      this.error = result;
    } else {
      // A report reads its sequence after its rows, so only the next answer is sure to include that sequence.
      this.covered = this.loaded?.sequence ?? -1;
      this.loaded = result;
      this.error = undefined;
    }
    this.show();
  }

  private read(count: number): Promise<HistoryPage<Row>> {
    if (configuration.value.sandbox !== undefined) {
      return readRemembered(this.options.remembered, this.filter, count);
    }
    const page = (query: Query): Promise<HistoryPage<Row>> =>
      bourse.call('GET', pathOf(`/v1/reports/${this.options.report}`, query)) as Promise<unknown> as Promise<
        HistoryPage<Row>
      >;
    return readHistory(page, queryOf(this.filter), count);
  }

  private async loadOlder(): Promise<void> {
    this.wanted *= 5;
    this.covered = -1;
    await this.update();
    this.table.release();
  }

  private async save(): Promise<void> {
    try {
      const { rows, next } = await this.read(MAX_EXPORTED);
      saveFile(new Blob([toCsv(rows, this.options.columns)], { type: 'text/csv' }), `${this.options.report}.csv`);
      if (next !== undefined) {
        toast(
          `The export contains only the latest ${rows.length} rows. Select earlier dates to export the rest.`,
          'warning',
        );
      }
    } catch (error) {
      toast(messageOf(error), 'error');
    }
  }

  private tools(): unknown {
    const input = (name: keyof HistoryFilter, type: string, label: string): unknown => {
      const changed = (event: Event): void => {
        this.reset({ ...this.filter, [name]: (event.target as HTMLInputElement).value.trim().toUpperCase() });
        void this.update();
      };
      return html`<input
        class="orders-filter"
        type=${type}
        placeholder=${label}
        title=${label}
        aria-label=${label}
        .value=${this.filter[name]}
        @change=${changed}
      />`;
    };
    const hasOlder = this.loaded?.next !== undefined && this.wanted < MAX_SHOWN;
    return html`${this.options.tools?.()}
      ${input('symbol', 'text', 'Symbol')}${input('from', 'date', 'Start date')}${input('to', 'date', 'End date')}
      ${hasOlder ? html`<button type="button" class="button" @click=${() => this.loadOlder()}>Load older</button>` : nothing}
      <button type="button" class="button ghost" @click=${() => this.save()}>${icon('download')}CSV</button>
      <span role="status" class=${this.error ? 'error' : 'quiet'}
        >${this.error ?? (this.loaded ? '' : 'Loading…')}</span
      >`;
  }
}
