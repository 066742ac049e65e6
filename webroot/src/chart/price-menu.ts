import { html, nothing, render } from 'lit';
import type { Side } from '../../../clients/typescript/src/bourse.ts';
import { faultOf, readNumber } from '../account/entered-number.ts';
import { enterOrderSize, orderSize } from '../account/order-size.ts';
import { sideOf } from '../account/order-text.ts';
import { remember } from '../account/outdated.ts';
import { shortIfBeyond } from '../account/margin.ts';
import { instrumentOf, marketFacts, trading } from '../account/trading.ts';
import { editAlert } from '../alerts/alert-dialog.ts';
import { compare, decimal, isZero, text } from '../format/decimal.ts';
import { fieldText, formatDecimal, formatQuantity } from '../format/number.ts';
import { tickAt } from '../format/tick-sizes.ts';
import { field, focusByArrow } from '../kit/controls.ts';
import { make } from '../kit/dom.ts';
import { markets } from '../market/markets.ts';
import type { Point } from './candles.ts';
import { orderAt } from './orders-at.ts';
import { addDrawing } from './own-figures.ts';

const MARGIN = 4;

export interface PriceMenu {
  readonly symbol: string;
  readonly price: string;
  /** A point of the window. */
  readonly at: Point;
  readonly isByTouch: boolean;
  /** It gets the focus back. */
  readonly chart: HTMLElement;
  /** Closes the menu, as when the chart gets another instrument. */
  readonly until: AbortSignal;
  last(): string;
}

/** Offers orders, an alert and a line at a price. Resolves when the menu is closed. */
export async function openPriceMenu(request: PriceMenu): Promise<void> {
  const { symbol, price, at, isByTouch, chart, until, last } = request;
  const { account, orders } = trading;
  if (account.state === 'live' && markets.get(symbol)?.isListed) {
    await account.findInstrument(symbol).catch(() => undefined);
  }
  const instrument = instrumentOf(symbol);
  const ticks = instrument ?? markets.get(symbol)?.tickSizes;
  const typed = { quantity: fieldText(orderSize.value), price: fieldText(price) };
  // The buttons keep their meaning while the market moves.
  const market = last();
  const menu = Object.assign(make('div', 'menu chart-menu'), { role: 'dialog', ariaLabel: `${symbol} price actions` });
  const opened = new AbortController();
  const close = (): void => opened.abort();
  const choose = (action: () => unknown) => (): void => {
    chart.focus();
    close();
    action();
  };

  const input = (name: keyof typeof typed, label: string, error: string | undefined): unknown => {
    const edit = (event: Event): void => {
      typed[name] = (event.target as HTMLInputElement).value;
      update();
    };
    const control = html`<input
      inputmode="decimal"
      autocomplete="off"
      maxlength="24"
      aria-invalid=${error !== undefined}
      .defaultValue=${typed[name]}
      @input=${edit}
    />`;
    return field(label, control, { error });
  };
  const item = (label: string, action: () => unknown, isDisabled = false, tone = ''): unknown =>
    html`<button type="button" class=${tone} ?disabled=${isDisabled} @click=${choose(action)}>${label}</button>`;
  const orderItem = (side: Side, level: string, size: string, isDisabled: boolean): unknown => {
    const held = account.position(symbol)?.quantity ?? '0';
    const terms = orderAt({ side, price: level, quantity: size }, market, held, ticks ?? {});
    const order = shortIfBeyond(account, { symbol, ...terms });
    const place = (): unknown => {
      enterOrderSize(fieldText(size));
      return orders.place(order);
    };
    const label = `${sideOf(order)} ${formatQuantity(size)} ${order.orderType} at ${formatDecimal(level)}`;
    return item(label, place, isDisabled, side === 'buy' ? 'up' : 'down');
  };
  const update = (): void => {
    const priceFault = faultOf(typed.price, ticks && tickAt(ticks, readNumber(typed.price)));
    const sizeFault = faultOf(typed.quantity, instrument?.lotSize);
    const level = priceFault ? price : text(readNumber(typed.price) ?? decimal(price));
    const size = sizeFault ? orderSize.value : text(readNumber(typed.quantity) ?? decimal(orderSize.value));
    // The limit order comes first.
    const sides: readonly Side[] = compare(decimal(level), decimal(market)) > 0 ? ['sell', 'buy'] : ['buy', 'sell'];
    const isHeld = !isZero(account.position(symbol)?.quantity ?? '0');
    render(
      html`<div class="chart-fields">
          ${ticks ? input('quantity', 'Quantity', sizeFault) : nothing} ${input('price', 'Price', priceFault)}
        </div>
        <div @keydown=${focusByArrow}>
          ${ticks ? sides.map((side) => orderItem(side, level, size, (priceFault ?? sizeFault) !== undefined)) : nothing}
          ${item(`Add alert at ${formatDecimal(level)}`, () => editAlert({ symbol, price: level }), !!priceFault)}
          ${item(`Draw line at ${formatDecimal(level)}`, () => addDrawing(symbol, [{ price: level }]), !!priceFault)}
          ${isHeld ? item('Close position', () => orders.close(symbol)) : nothing}
        </div>`,
      menu,
    );
  };
  if (until.aborted) {
    return;
  }
  update();

  // A menu that the browser dismisses would close when the right button is released.
  menu.popover = 'manual';
  (chart.closest('main') ?? document.body).append(menu);
  menu.showPopover();
  menu.style.left = `${Math.max(MARGIN, Math.min(at.x, innerWidth - menu.offsetWidth - MARGIN))}px`;
  menu.style.top = `${Math.max(MARGIN, Math.min(at.y + MARGIN, innerHeight - menu.offsetHeight - MARGIN))}px`;
  // On a phone, a field with the focus would bring up the keyboard.
  const first = isByTouch ? null : menu.querySelector('input');
  (first ?? Object.assign(menu, { tabIndex: -1 })).focus();
  first?.select();

  const { signal } = opened;
  const closeOutside = ({ target }: Event): unknown => menu.contains(target as Node) || close();
  addEventListener('pointerdown', closeOutside, { signal, capture: true });
  addEventListener('focusin', closeOutside, { signal });
  until.addEventListener('abort', close, { signal });
  // The position decides whether an order is an exit or a short sale, and a split changes what the price means.
  const outdated = remember(() => ({ position: account.position(symbol)?.quantity ?? '0', ...marketFacts(symbol) }));
  account.watch(() => outdated() && close(), signal);
  menu.addEventListener('contextmenu', (event) => event.target instanceof HTMLInputElement || event.preventDefault());
  menu.addEventListener('keydown', (event) => {
    event.stopPropagation();
    if (event.key === 'Escape') {
      chart.focus();
    } else if (event.target instanceof HTMLInputElement && ['Enter', 'ArrowDown'].includes(event.key)) {
      event.preventDefault();
      menu.querySelector<HTMLElement>('button:enabled')?.focus();
    }
  });
  await new Promise((closed) => signal.addEventListener('abort', closed));
  menu.remove();
}
