import type { Execution, OpenOrder, Position, Side } from '../../../clients/typescript/src/bourse.ts';
import { isExit } from '../account/exits.ts';
import { SIDES } from '../account/order-text.ts';
import { averageText, openProfit, positionText } from '../account/profit.ts';
import { isZero } from '../format/decimal.ts';
import { marksOf } from '../ladder/own-orders.ts';
import type { InstrumentMarket } from '../market/instrument-market.ts';
import { priceText } from '../market/price-text.ts';
import { decimalText, sizeText, unitsOf } from '../market/scaled.ts';
import { secondOf } from './trail.ts';

/** The position, or the own orders of one kind at one price. */
export interface OwnLine {
  /** Scaled. An average price can have a fraction. */
  readonly price: number;
  readonly label: string;
  readonly tone: 'up' | 'down' | 'text';
  readonly isDashed: boolean;
  /** The open profit of the position. */
  readonly profit?: string;
}

export interface OwnFill {
  readonly second: number;
  readonly price: number;
  readonly side: Side;
}

/** The position comes first, and then the orders that are nearest to the last price. */
export function ownLines(
  market: InstrumentMarket,
  position: Position | undefined,
  orders: readonly OpenOrder[],
): readonly OwnLine[] {
  const { scale, last = 0 } = market;
  const marks = marksOf(orders, scale).toSorted(
    (one, other) => Math.abs(one.price - last) - Math.abs(other.price - last),
  );
  const text = priceText(
    market,
    marks.map(({ price }) => price),
  );
  const sizes = new Map<string, number>();
  const lines = new Map<string, OwnLine>();
  for (const { order, isStop, price, size } of marks) {
    const name = isExit(order)
      ? isStop || order.triggered
        ? 'Stop loss'
        : 'Take profit'
      : SIDES[order.side] + (isStop ? ' stop' : '');
    const key = `${name} ${price}`;
    const sum = size + (sizes.get(key) ?? 0);
    const label = `${name} ${sizeText(sum, scale.size)} at ${text(price)}`;
    sizes.set(key, sum);
    lines.set(key, {
      price,
      label,
      tone: order.side === 'buy' ? 'up' : 'down',
      isDashed: isStop || order.suspended === true,
    });
  }
  return [...(position === undefined ? [] : positionLine(market, position)), ...lines.values()];
}

function positionLine({ scale, last }: InstrumentMarket, position: Position): readonly OwnLine[] {
  if (position.averagePrice === undefined || isZero(position.quantity)) {
    return [];
  }
  return [
    {
      price: unitsOf(position.averagePrice, scale.price + 2) / 100,
      label: `${positionText(position)} at ${averageText(position, scale.price)}`,
      tone: 'text',
      isDashed: true,
      profit: openProfit(position, last === undefined ? undefined : decimalText(last, scale.price)),
    },
  ];
}

export function ownFills({ scale }: InstrumentMarket, fills: readonly Execution[]): readonly OwnFill[] {
  return fills.map(({ time, price, side }) => ({
    second: secondOf(time / 1_000),
    price: unitsOf(price, scale.price),
    side,
  }));
}
