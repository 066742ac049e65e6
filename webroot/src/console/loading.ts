import { html, nothing } from 'lit';
import { Problem } from '../../../clients/typescript/src/bourse.ts';
import { messageOf } from '../account/problem-text.ts';
import { iconButton } from '../kit/controls.ts';
import { closeOn } from '../kit/schedule.ts';
import { DataTable, type TableOptions } from '../kit/table.ts';
import { feed } from '../shell/services.ts';
import { whileVisible, type ConsoleView } from './access.ts';
import { outdated } from './calls.ts';

/** Milliseconds between two reads of public data. */
export const OFTEN = 2_000;
/** Milliseconds between two reads that go into the audit log. */
export const SELDOM = 30_000;

export interface Source<T> {
  load(): Promise<T>;
  show(value: T): void;
  failed?(): void;
  /** Milliseconds after which the value is read again without a cause. */
  readonly every?: number | undefined;
}

/**
 * Reads a value when the panel becomes visible, after each change by the user, and after a lost connection. The panel
 * shows failures. Returns a function that reads at once.
 */
export function keepLoaded<T>(view: ConsoleView, { load, show, failed, every }: Source<T>): () => void {
  const { panel } = view;
  let newest = 0;
  let hasFailed = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const cancel = (): number => {
    clearTimeout(timer);
    return ++newest;
  };
  const read = async (): Promise<void> => {
    const attempt = cancel();
    const [result] = await Promise.allSettled([load()]);
    if (attempt !== newest) {
      return;
    }
    if (result.status === 'fulfilled') {
      panel.status(hasFailed ? 'reconnected' : 'ready');
      show(result.value);
    } else {
      if (statusOf(result.reason) === 0) {
        panel.status('disconnected');
      } else {
        panel.status('stale', messageOf(result.reason));
      }
      failed?.();
    }
    hasFailed = result.status === 'rejected' && !isRefusal(result.reason);
    const pause = hasFailed ? OFTEN : every;
    timer = pause === undefined ? undefined : setTimeout(read, pause);
  };
  whileVisible(view, (until) => {
    closeOn(until, cancel);
    closeOn(
      until,
      feed.status(({ phase }) => phase === 'lost' && !hasFailed && void read()),
    );
    outdated.on(read, until);
    void read();
  });
  return () => void read();
}

export interface Page<Row> {
  readonly rows: readonly Row[];
  /** Where the next page begins. The last page has none. */
  readonly next?: string | undefined;
}

export interface RemoteOptions<Row> extends TableOptions<Row> {
  /** @param cursor `next` of the previous page, or empty for the first page */
  page(cursor: string | number): Promise<Page<Row>>;
  readonly every?: number;
}

/** A table whose rows come from the server, a page at a time. */
export class RemoteTable<Row> {
  readonly table: DataTable<Row>;

  private readonly reload: () => void;
  private pages = 1;
  private hasMore = false;
  /** The user waits for the next rows, so they must not be held back. */
  private isAwaited = false;
  /** The rows belong to an earlier filter, so they must not outlast a failure. */
  private hasOtherRows = false;

  constructor(
    view: ConsoleView,
    private readonly options: RemoteOptions<Row>,
  ) {
    // A text such as "All balances are equal" must not appear before the server has answered.
    const shown = { ...options, empty: '', tools: () => this.tools() };
    const show = (page: Page<Row>): void => {
      shown.empty = options.empty ?? '';
      this.show(page);
    };
    const failed = (): void => {
      if (this.hasOtherRows) {
        shown.empty = '';
        this.show({ rows: [] });
      }
    };
    this.table = new DataTable(shown);
    this.table.element.classList.add('console-table');
    view.panel.status('loading');
    outdated.on(() => (this.isAwaited = true), view.until);
    this.reload = keepLoaded(view, { load: () => this.load(), show, failed, every: options.every });
  }

  /** Reads the first pages again, for example for another filter. */
  restart(pages = 1): void {
    this.pages = pages;
    this.hasOtherRows ||= pages === 1;
    this.isAwaited = true;
    this.reload();
  }

  private async load(): Promise<Page<Row>> {
    let all: Page<Row> = { rows: [], next: '' };
    for (let count = 0; count < this.pages && all.next !== undefined; count++) {
      const { rows, next } = await this.options.page(all.next);
      all = { rows: [...all.rows, ...rows], next };
    }
    return all;
  }

  private show({ rows, next }: Page<Row>): void {
    this.hasMore = next !== undefined;
    this.hasOtherRows = false;
    this.table.setRows(rows);
    if (this.isAwaited) {
      this.isAwaited = false;
      this.table.release();
    }
  }

  private tools(): unknown {
    const more = html`<button type="button" class="button ghost" @click=${() => this.restart(this.pages + 1)}>
      Load more
    </button>`;
    return [
      this.options.tools?.(),
      iconButton('refresh', 'Refresh', () => outdated.emit()),
      this.hasMore ? more : nothing,
    ];
  }
}

function statusOf(error: unknown): number | undefined {
  return error instanceof Problem ? error.status : undefined;
}

/** Whether the same request would fail again. */
function isRefusal(error: unknown): boolean {
  return [400, 403, 404, 422].includes(statusOf(error) ?? 400);
}
