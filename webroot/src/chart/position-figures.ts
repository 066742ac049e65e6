import type { NewOrder, OpenOrder, Position } from '../../../clients/typescript/src/bourse.ts';
import { isExit } from '../account/exits.ts';
import { openProfit, positionText, profitAt } from '../account/profit.ts';
import { abs, compare, decimal, minus, text } from '../format/decimal.ts';
import { decimalsOf, formatDecimal, formatQuantity, roundDecimal, withoutPadding } from '../format/number.ts';
import type { TickSizes } from '../format/tick-sizes.ts';
import { figuresOfOrder, type Figure, type OrderCommands } from './figure.ts';
import { stopOrder } from './orders-at.ts';

const LEGS = {
  takeProfit: { name: 'Take profit', letters: 'TP', tone: 'up', field: 'price' },
  stopLoss: { name: 'Stop loss', letters: 'SL', tone: 'down', field: 'stopPrice' },
} as const;

type Leg = keyof typeof LEGS;
/** The prices of an exit. `stopLimit` is the limit after its stop. */
type Legs = Partial<Record<Leg | 'stopLimit', string | undefined>>;

export interface ExitCommands extends OrderCommands {
  place(order: NewOrder): Promise<unknown>;
  substitute(id: string, order: NewOrder, before: NewOrder): Promise<unknown>;
  refuse(reason: string): void;
}

/** An open position with all that its tags need. */
export interface Holding {
  readonly position: Position;
  readonly exits: readonly OpenOrder[];
  readonly ticks: TickSizes;
  last(): string;
}

/** Whether an order closes the position, and has not been triggered. */
export function isWaitingExit(order: OpenOrder): boolean {
  return isExit(order) && !order.triggered;
}

/** The average price with the open profit, and each leg of each exit with the result at its price. */
export function figuresOfPosition(holding: Holding, commands: ExitCommands): Figure[] {
  const { position, exits, ticks, last } = holding;
  const average = roundDecimal(position.averagePrice ?? last(), decimalsOf(ticks.tickSize ?? '') + 2);
  const own: Figure = {
    key: 'position',
    kind: 'position',
    label: positionText(position),
    tone: 'quiet',
    isDashed: true,
    anchors: [{ price: withoutPadding(average) }],
    result: () => openProfit(position, last()),
    offers: (['takeProfit', 'stopLoss'] as const).flatMap((leg) => offerOf(leg, holding, commands)),
  };
  return [own, ...exits.flatMap((exit) => figuresOfExit(exit, holding, commands))];
}

function figuresOfExit(exit: OpenOrder, holding: Holding, commands: ExitCommands): Figure[] {
  const legs = legsOf(exit);
  const lines = figuresOfOrder(exit, commands);
  return (['takeProfit', 'stopLoss'] as const)
    .filter((leg) => legs[leg] !== undefined)
    .map((leg) => ({
      ...(lines.find(({ key }) => key === `${exit.id}/${LEGS[leg].field}`) as Figure),
      ...looksOf(leg, exit.remainingQuantity, holding),
      ...(exit.suspended && { isDashed: true }),
      // The other leg stays.
      ...(exit.orderType === 'oco' && {
        removal: { verb: 'Cancel', run: () => change(exit, { [leg]: undefined }, holding, commands) },
      }),
    }));
}

/**
 * Offers a take profit or stop loss to drag out. The new leg joins an exit that lacks it, so that one cancels the
 * other. Without such an exit, it covers the shares that have no such leg yet.
 */
function offerOf(leg: Leg, holding: Holding, commands: ExitCommands): NonNullable<Figure['offers']> {
  const { position, exits, last } = holding;
  const held = decimal(position.quantity);
  const free = exits
    .filter((exit) => legsOf(exit)[leg] !== undefined)
    .reduce((rest, { remainingQuantity }) => minus(rest, decimal(remainingQuantity)), abs(held));
  if (free.units <= 0n) {
    return [];
  }
  const single = exits.find(
    (exit) =>
      legsOf(exit)[leg] === undefined && !isTrailing(exit) && compare(decimal(exit.remainingQuantity), free) <= 0,
  );
  const quantity = single?.remainingQuantity ?? text(free);
  const way = (leg === 'takeProfit') === held.units > 0n ? 1 : -1;
  const { name, letters } = LEGS[leg];
  const move: Figure['move'] = ({ price }) => {
    if (compare(decimal(price), decimal(last())) !== way) {
      const rule = `must be ${way > 0 ? 'above' : 'below'} the last price, ${formatDecimal(last())}`;
      return commands.refuse(`The ${name.toLowerCase()} ${formatDecimal(price)} ${rule}.`);
    }
    return single === undefined
      ? commands.place(exitOrder({ [leg]: price }, quantity, holding))
      : change(single, { [leg]: price }, holding, commands);
  };
  return [
    {
      ...looksOf(leg, quantity, holding),
      key: `${position.symbol}/${leg}`,
      letters,
      // Keyboard moves start at the last price, which is one step away from a valid price.
      get anchors() {
        return [{ price: last() }];
      },
      move,
    },
  ];
}

function looksOf(leg: Leg, quantity: string, { position }: Holding): Omit<Figure, 'key' | 'anchors'> {
  return {
    kind: 'exit',
    label: `${LEGS[leg].name} ${formatQuantity(quantity)}`,
    tone: LEGS[leg].tone,
    isDashed: leg === 'stopLoss',
    result: (price) => profitAt(position, price, quantity),
  };
}

/** The type of an order cannot change, so another order takes its place. */
function change(exit: OpenOrder, legs: Legs, holding: Holding, commands: ExitCommands): Promise<unknown> {
  const { timeInForce, expireTime } = exit;
  const lasting = ['day', 'gtd'].includes(timeInForce) && { timeInForce, ...(expireTime && { expireTime }) };
  const orderWith = (all: Legs): NewOrder => ({ ...exitOrder(all, exit.remainingQuantity, holding), ...lasting });
  return commands.substitute(exit.id, orderWith({ ...legsOf(exit), ...legs }), orderWith(legsOf(exit)));
}

function exitOrder(
  { takeProfit, stopLoss, stopLimit }: Legs,
  quantity: string,
  { position, ticks }: Holding,
): NewOrder {
  const side = position.quantity.startsWith('-') ? 'buy' : 'sell';
  const order = { symbol: position.symbol, side, quantity, reduceOnly: true } as const;
  if (stopLoss === undefined) {
    return { ...order, orderType: 'limit', price: takeProfit as string };
  }
  if (takeProfit !== undefined) {
    return {
      ...order,
      orderType: 'oco',
      price: takeProfit,
      stopPrice: stopLoss,
      ...(stopLimit && { stopLimitPrice: stopLimit }),
    };
  }
  return stopLimit === undefined
    ? { ...order, ...stopOrder({ side, price: stopLoss, quantity }, true, ticks) }
    : { ...order, orderType: 'stop-limit', stopPrice: stopLoss, price: stopLimit };
}

function legsOf({ orderType, price, stopPrice, stopLimitPrice }: OpenOrder): Legs {
  return stopPrice === undefined || orderType === 'oco'
    ? { takeProfit: price, stopLoss: stopPrice, stopLimit: stopLimitPrice }
    : { stopLoss: stopPrice, stopLimit: price };
}

/** An order with two legs cannot trail. */
function isTrailing({ trailingDistance, trailingBps }: OpenOrder): boolean {
  return (trailingDistance ?? trailingBps) !== undefined;
}
