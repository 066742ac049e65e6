import { html, render } from 'lit';
import { asksFirstSwitch } from '../account/asks-first.ts';
import { faultOf, readNumber } from '../account/entered-number.ts';
import { typedOrderSize } from '../account/order-size.ts';
import { trading } from '../account/trading.ts';
import { text } from '../format/decimal.ts';
import { iconButton, segments } from '../kit/controls.ts';
import { make } from '../kit/dom.ts';
import { openMenu } from '../kit/menu.ts';
import { toast } from '../kit/toast.ts';
import { Value } from '../kit/value.ts';
import type { Panel } from '../workspace/panel.ts';

const PRESETS = ['1', '10', '100', '500'];
const TICKS = [0, 1, 2, 5, 10, 20, 50, 100];
const ORDER_TYPES = [
  { value: 'limit', label: 'Limit' },
  { value: 'stop', label: 'Stop' },
] as const;

/** The controls above the ladder. */
export class LadderTools {
  readonly element = make('div', 'toolbar ladder-tools');
  /** It stays until the user changes it: a limit order at the price of a stop would trade at once. */
  readonly orderType = new Value<'limit' | 'stop'>('limit');
  readonly isCumulative: Value<boolean>;
  /** Ticks in a row, 0 for automatic. */
  readonly ticks: Value<number>;
  private readonly size: Value<string>;

  /** @param check the result of the check of the book */
  constructor(
    panel: Panel,
    private readonly centre: () => void,
    private readonly check: HTMLElement,
  ) {
    this.isCumulative = panel.setting('cumulative', false);
    this.ticks = panel.setting('ticks', 0);
    this.size = typedOrderSize(panel.closed);
    for (const source of [trading.orders.asksFirst, this.orderType, this.size, trading.session]) {
      source.watch(() => render(this.content(), this.element), panel.closed);
    }
    PRESETS.forEach((size, index) =>
      panel.hotkey({ key: String(index + 1), label: `Size ${size}`, run: () => this.size.set(size) }),
    );
  }

  /** Returns the size of the next order as a decimal text. If it is invalid, tells the user. */
  quantity(): string | undefined {
    const fault = faultOf(this.size.value);
    const number = readNumber(this.size.value);
    if (fault !== undefined || number === undefined) {
      toast(`Order size: ${fault}`, 'error');
      return undefined;
    }
    return text(number);
  }

  private content(): unknown {
    const { size, orderType } = this;
    return html`<div>
        <input
          class="ladder-size"
          inputmode="decimal"
          aria-label="Order size"
          title="Order size"
          aria-invalid=${faultOf(size.value) !== undefined}
          .value=${size.value}
          @input=${(event: Event) => size.set((event.target as HTMLInputElement).value)}
        />
        ${segments({ label: 'Size presets', options: PRESETS, value: size.value, change: (preset) => size.set(preset) })}
        ${iconButton('centre', 'Centre (Space)', this.centre)}
        ${iconButton('settings', 'Ladder settings', (event) => this.openSettings(event))}
      </div>
      <div>
        <span title="Order type. Shift+click or Shift+Enter also places a stop.">
          ${segments({ label: 'Order type', options: ORDER_TYPES, value: orderType.value, change: (type) => orderType.set(type) })}
        </span>
        ${asksFirstSwitch()} ${this.check}
      </div>`;
  }

  private openSettings(event: Event): void {
    const { ticks, isCumulative } = this;
    openMenu(event, {
      Sizes: [false, true].map((sums) => ({
        label: sums ? 'Cumulative' : 'Per level',
        checked: sums === isCumulative.value,
        run: () => isCumulative.set(sums),
      })),
      'Ticks per row': TICKS.map((count) => ({
        label: count === 0 ? 'Auto' : `${count} ${count === 1 ? 'tick' : 'ticks'}`,
        checked: count === ticks.value,
        run: () => ticks.set(count),
      })),
    });
  }
}
