import { keepConverted, pricingTime } from '../actions/applied.ts';
import type { Priced } from '../actions/terms.ts';
import { instrumentOf, trading } from '../account/trading.ts';
import { directionTo, type Alert } from '../alerts/alert.ts';
import { alerts, removeAlert, saveAlert } from '../alerts/service.ts';
import { newClientId } from '../client-id.ts';
import { isZero } from '../format/decimal.ts';
import { toast } from '../kit/toast.ts';
import { preference } from '../account/preferences.ts';
import { figuresOfOrder, type Anchor, type Figure } from './figure.ts';
import { figuresOfPosition, isWaitingExit, type ExitCommands } from './position-figures.ts';

interface Drawing extends Priced {
  readonly id: string;
  readonly anchors: readonly Anchor[];
}

/** All drawings fit into one preference. */
const MAX_DRAWINGS = 300;
/** Further orders are shown only in the orders panel. */
const MAX_ORDERS = 30;

const drawings = preference<readonly Drawing[]>('drawings', []);
keepConverted(drawings, (drawing, convert) => ({
  ...drawing,
  anchors: drawing.anchors.map((anchor) => ({ ...anchor, price: convert(anchor.price) })),
}));

export function addDrawing(symbol: string, anchors: readonly Anchor[]): void {
  if (drawings.value.length < MAX_DRAWINGS) {
    drawings.set([...drawings.value, { id: newClientId(), symbol, anchors, pricedAt: pricingTime() }]);
  } else {
    toast(`You have reached the limit of ${MAX_DRAWINGS} drawings. Remove one first.`, 'error');
  }
}

export function removeDrawings(symbol: string): void {
  drawings.set(drawings.value.filter((drawing) => drawing.symbol !== symbol));
}

/** Reports the user's lines in an instrument, now and after each change. `last` returns its last price. */
export function watchFigures(
  symbol: string,
  last: () => string,
  changed: (figures: Figure[]) => void,
  until: AbortSignal,
): void {
  const report = (): void =>
    changed([
      ...drawings.value.filter((drawing) => drawing.symbol === symbol).map(ofDrawing),
      ...alerts.value.filter((alert) => alert.symbol === symbol).map((alert) => ofAlert(alert, last)),
      ...ofAccount(symbol, last),
    ]);
  [drawings, alerts, trading.account].forEach((source) => source.watch(report, until));
}

function ofDrawing({ id, anchors }: Drawing): Figure {
  return {
    key: id,
    kind: 'drawing',
    label: anchors.length === 1 ? 'Line' : 'Trend line',
    tone: 'accent',
    anchors,
    move: (to, index) =>
      drawings.set(
        drawings.value.map((each) => (each.id === id ? { ...each, anchors: anchors.with(index, to) } : each)),
      ),
    removal: { verb: 'Remove', run: () => drawings.set(drawings.value.filter((each) => each.id !== id)) },
  };
}

function ofAlert(alert: Alert, last: () => string): Figure {
  return {
    key: alert.id,
    kind: 'alert',
    label: 'Alert',
    tone: 'warn',
    isDashed: true,
    anchors: [{ price: alert.price }],
    move: ({ price }) => saveAlert({ ...alert, price, direction: directionTo(price, last()) }),
    removal: { verb: 'Remove', run: () => removeAlert(alert) },
  };
}

function ofAccount(symbol: string, last: () => string): Figure[] {
  const { account, orders } = trading;
  const commands: ExitCommands = {
    place: (order) => orders.place(order),
    replace: (order, change) => orders.replace(order, change),
    substitute: (id, order, before) => orders.substitute(id, order, before),
    cancel: (order) => orders.cancel(order),
    refuse: (reason) => toast(reason, 'error'),
  };
  const position = account.position(symbol);
  const isHeld = position !== undefined && !isZero(position.quantity);
  const open = account.ordersOf(symbol);
  const exits = isHeld ? open.filter(isWaitingExit) : [];
  const others = open.filter((order) => !exits.includes(order)).slice(0, MAX_ORDERS);
  return [
    ...(isHeld ? figuresOfPosition({ position, exits, ticks: instrumentOf(symbol) ?? {}, last }, commands) : []),
    ...others.flatMap((order) => figuresOfOrder(order, commands)),
  ];
}
