import type { AccountEvent, Execution, OpenOrder } from '../../../clients/typescript/src/bourse.ts';
import { compare, isZero, minus, parse, text } from '../format/decimal.ts';

export const MAX_ORDERS = 500;
export const MAX_EXECUTIONS = 200;

/** The open orders and newest executions of the account, up to a limit. */
export class Blotter {
  /** Open orders by id, oldest first. */
  readonly orders = new Map<string, OpenOrder>();
  /** Executions, newest first. */
  executions: readonly Execution[] = [];
  /** Whether the account has more open orders than these. */
  beyond = false;

  /** Replaces all data. `more` says that the account has further open orders. Executions are in order, oldest first. */
  load(orders: readonly OpenOrder[], more: boolean, executions: readonly Execution[]): void {
    this.orders.clear();
    orders.slice(0, MAX_ORDERS).forEach((order) => this.orders.set(order.id, order));
    this.beyond = more || orders.length > MAX_ORDERS;
    this.executions = executions.slice(-MAX_EXECUTIONS).reverse();
  }

  clear(): void {
    this.load([], false, []);
  }

  /** Applies an event. An event that is already included has no effect on the result. */
  apply(event: AccountEvent): void {
    const order = this.orders.get(event.orderId);
    switch (event.event) {
      case 'accepted':
        this.add(event);
        break;
      case 'executed':
        this.executed({ ...event, id: String(event.sequence) });
        this.changeRemaining(order, event.remainingQuantity);
        break;
      case 'replaced':
        if (order !== undefined) {
          const { event: _, sequence, time, orderId, automatic, corporateAction, reason, ...changed } = event;
          const { price, trailingDistance, trailingBps, suspended, ...unchanged } = order;
          // A new trailing distance replaces the old one, whether that was a price or basis points.
          const keepsTrail = changed.trailingDistance === undefined && changed.trailingBps === undefined;
          const trail = keepsTrail && {
            ...(trailingDistance && { trailingDistance }),
            ...(trailingBps && { trailingBps }),
          };
          this.orders.set(order.id, { ...unchanged, ...trail, ...changed });
        }
        break;
      case 'cancelled':
        this.orders.delete(event.orderId);
        break;
      case 'trade-cancelled':
      case 'trade-corrected':
        this.executions = this.executions.map((each) =>
          each.match === event.match && each.orderId === event.orderId ? amended(each, event) : each,
        );
        break;
      case 'triggered':
        if (order !== undefined) {
          this.orders.set(order.id, { ...order, triggered: true });
        }
        break;
    }
  }

  private add(event: AccountEvent & { readonly event: 'accepted' }): void {
    if (this.orders.size >= MAX_ORDERS && !this.orders.has(event.orderId)) {
      this.beyond = true;
      return;
    }
    const { event: _, sequence: __, time, orderId, ...order } = event;
    this.orders.set(orderId, { ...order, id: orderId, creationTime: time, remainingQuantity: order.quantity });
  }

  private executed(execution: Execution): void {
    if (!this.executions.some(({ sequence }) => sequence === execution.sequence)) {
      this.executions = [execution, ...this.executions].slice(0, MAX_EXECUTIONS);
    }
  }

  private changeRemaining(order: OpenOrder | undefined, remainingQuantity: string): void {
    if (order !== undefined && isZero(remainingQuantity)) {
      this.orders.delete(order.id);
    } else if (order !== undefined) {
      this.orders.set(order.id, { ...order, remainingQuantity });
    }
  }
}

function amended(
  execution: Execution,
  event: AccountEvent & { readonly event: 'trade-cancelled' | 'trade-corrected' },
): Execution {
  const { price = execution.price, quantity = '0', value = '0', fee = '0', revision, time, reason, before } = event;
  const status = event.event === 'trade-cancelled' ? 'cancelled' : 'corrected';
  const amendment = { status, revision, time, reason, matched: execution.amendment?.matched ?? before } as const;
  const baseFee = execution.baseFee === undefined ? {} : { baseFee: event.baseFee ?? '0' };
  return (execution.amendment?.revision ?? 0) < revision
    ? { ...execution, price, quantity, value, fee, ...baseFee, amendment }
    : execution;
}

/** Returns the executed quantity of an order. */
export function filled({ quantity, remainingQuantity }: OpenOrder): string {
  const [all, left] = [parse(quantity), parse(remainingQuantity)];
  return all === undefined || left === undefined || compare(all, left) < 0 ? '0' : text(minus(all, left));
}
