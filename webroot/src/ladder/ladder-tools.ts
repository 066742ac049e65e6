import { html, render } from 'lit';
import { faultOf, readNumber } from '../account/entered-number.ts';
import { trading } from '../account/trading.ts';
import { text } from '../format/decimal.ts';
import { iconButton, segments } from '../kit/controls.ts';
import { make } from '../kit/dom.ts';
import { toast } from '../kit/toast.ts';
import { Value } from '../kit/value.ts';
import type { Panel } from '../workspace/panel.ts';

const PRESETS = ['1', '10', '100', '500'];
const TICKS = [1, 2, 5, 10, 20, 50, 100];

/** The controls above the ladder. */
export class LadderTools {
  readonly element = make('div', 'toolbar ladder-tools');
  /** It is never saved, and it ends with the session. */
  readonly isOneClick = new Value(false);
  readonly isCumulative: Value<boolean>;
  /** Ticks in a row, 0 for automatic. */
  readonly ticks: Value<number>;
  private readonly size: Value<string>;

  constructor(
    panel: Panel,
    private readonly centre: () => void,
  ) {
    this.isCumulative = panel.setting('cumulative', false);
    this.ticks = panel.setting('ticks', 0);
    this.size = panel.setting('size', '10');
    trading.session.watch(() => this.isOneClick.set(false), panel.closed);
    for (const source of [this.isOneClick, this.isCumulative, this.size, trading.session]) {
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
    const { size, ticks, isCumulative, isOneClick } = this;
    const entered = (event: Event): string => (event.target as HTMLInputElement).value;
    const toggle = (label: string, value: Value<boolean>, isDisabled = false): unknown =>
      html`<label
        ><input
          type="checkbox"
          .checked=${value.value}
          ?disabled=${isDisabled}
          @change=${() => value.set(!value.value)}
        />${label}</label
      >`;
    const option = (count: number): unknown =>
      html`<option value=${count} ?selected=${count === ticks.value}>
        ${count} ${count === 1 ? 'tick' : 'ticks'}
      </option>`;
    return html`<div>
        <input
          class="ladder-size"
          inputmode="decimal"
          aria-label="Order size"
          title="Order size"
          aria-invalid=${faultOf(size.value) !== undefined}
          .value=${size.value}
          @input=${(event: Event) => size.set(entered(event))}
        />
        ${segments({ label: 'Size presets', options: PRESETS, value: size.value, change: (preset) => size.set(preset) })}
        ${iconButton('centre', 'Centre (Space)', this.centre)}
      </div>
      <div>
        <span class=${isOneClick.value ? 'warn' : ''}
          >${toggle('One-click', isOneClick, trading.session.role !== 'trader')}</span
        >
        ${toggle('Cumulative', isCumulative)}
        <select
          aria-label="Ticks in a row"
          title="Ticks in a row"
          @change=${(event: Event) => ticks.set(Number(entered(event)))}
        >
          <option value="0">Auto</option>
          ${TICKS.map(option)}
        </select>
      </div>`;
  }
}
