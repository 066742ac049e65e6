import { pathOf, type Bourse, type Problem, type Schema, type Side } from '../../../clients/typescript/src/bourse.ts';
import { Emitter } from '../kit/value.ts';

/** An order that an algorithm executes in slices. */
export type ParentOrder = Schema<'ParentOrder'>;
export type Algorithm = ParentOrder['algorithm'];

const PAGE = 1_000;

/** The id of the parent order whose slice an order is. The gateway writes it into the `clientOrderId`. */
export function parentOf({ clientOrderId }: { readonly clientOrderId?: string }): string | undefined {
  return /^r(\d+)\.\d+\.[0-9a-z]+$/.exec(clientOrderId ?? '')?.[1];
}

export function isOpen({ status }: ParentOrder): boolean {
  return status === 'running' || status === 'paused';
}

/** The open parent orders of the account. No event reports their progress, so they are loaded again while any is open. */
export class Algorithms {
  /** An order that has ended or paused without a command of this page. */
  readonly stopped = new Emitter<ParentOrder>();

  private orders = new Map<string, ParentOrder>();
  /** Incremented by each command and change of user, so that a list requested earlier is discarded. */
  private version = 0;
  private isWanted = false;
  private isLoading = false;

  constructor(
    private readonly bourse: Bourse,
    private readonly changed: () => void,
  ) {}

  /** Oldest first. */
  get open(): readonly ParentOrder[] {
    return [...this.orders.values()];
  }

  get(id: string | undefined): ParentOrder | undefined {
    return this.orders.get(id ?? '');
  }

  /** The open parent orders of one instrument or of all, on one side or both. */
  of(symbol: string | undefined, side?: Side): readonly ParentOrder[] {
    return this.open.filter(
      (order) => order.symbol === (symbol ?? order.symbol) && order.side === (side ?? order.side),
    );
  }

  clear(): void {
    this.version++;
    this.orders.clear();
  }

  /** Takes the answer to a command. */
  take(order: ParentOrder): void {
    this.version++;
    if (isOpen(order)) {
      this.orders.set(order.id, order);
    } else {
      this.orders.delete(order.id);
    }
    this.changed();
  }

  /** Makes the next refresh look for parent orders that are not known yet. */
  expect(): void {
    this.isWanted = true;
  }

  /** Never fails, because the account is still usable without its algorithms. */
  async refresh(): Promise<void> {
    if (!this.isLoading && (this.isWanted || this.orders.size > 0)) {
      [this.isLoading, this.isWanted] = [true, false];
      const isLoaded = await this.load().catch((error: unknown) => console.warn('algorithms:', error));
      this.isWanted ||= !isLoaded;
      this.isLoading = false;
    }
  }

  /** Returns false if the list was outdated when it arrived. */
  private async load(): Promise<boolean> {
    const { bourse, version } = this;
    const query = { status: 'open', account: bourse.firm.account, limit: PAGE };
    const { orders } = await bourse.call('GET', pathOf('/v1/routing/orders', query));
    const open = new Map(orders.map((order) => [order.id, order]));
    const gone = this.open.filter(({ id }) => !open.has(id));
    // A restore can have taken an order away.
    const unknown = (error: Problem) => (error.status === 404 ? [] : Promise.reject(error));
    const ended = await Promise.all(
      gone.map(({ id }) => bourse.call('GET', `/v1/routing/orders/${id}`).catch(unknown)),
    );
    if (version !== this.version) {
      return false;
    }
    const paused = orders.filter(({ id, status }) => status === 'paused' && this.get(id)?.status === 'running');
    this.orders = open;
    [...ended.flat(), ...paused].forEach((order) => this.stopped.emit(order));
    this.changed();
    return true;
  }
}
