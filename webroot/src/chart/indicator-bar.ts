import { formatPlain } from '../format/number.ts';
import { FIRST_INDICATOR, type BarTuple, type IndicatorPart } from '../frame/wire.ts';
import { byId, make, setText } from '../shell/dom.ts';
import { decimalsOfLine, linesOf } from './lines.ts';

const KEY = 'bourse.indicators';
/** The limit of the server. */
const MOST_INDICATORS = 8;

/** The selected indicators with their parameters and values. The browser stores the selection. */
export class IndicatorBar {
  private names: readonly string[] = stored();
  private values: HTMLElement[] = [];
  private readonly list = byId('indicators');
  private readonly menu = byId<HTMLSelectElement>('add-indicator');

  constructor(private readonly changed: () => void) {
    this.menu.addEventListener('change', () => {
      this.select([...this.names, this.menu.value]);
      this.menu.value = '';
    });
    this.render();
  }

  /** The selection as in a view, such as `rsi:14,sma:20`. */
  get selected(): string {
    return this.names.join();
  }

  /** Shows the values at a bar, or none. */
  show(indicators: readonly IndicatorPart[], bar: BarTuple | undefined, priceDecimals: number): void {
    const lines = bar === undefined ? [] : linesOf(indicators);
    this.values.forEach((element, index) => {
      const own = lines.filter((line) => line.indicator.name === this.names[index]);
      if (element.children.length !== own.length) {
        element.replaceChildren(
          ...own.map(({ colour, column }) => Object.assign(make('b', `line-${colour}`), { title: column })),
        );
      }
      own.forEach((line, at) => {
        const value = bar?.[FIRST_INDICATOR + line.index];
        showValue(element.children[at] as HTMLElement, formatPlain(value, decimalsOfLine(line, priceDecimals)));
      });
    });
  }

  private select(names: readonly string[]): void {
    this.names = [...new Set(names)];
    try {
      localStorage.setItem(KEY, this.selected);
    } catch (error) {
      console.warn('indicators not stored:', error);
    }
    this.render();
    this.changed();
  }

  private render(): void {
    this.menu.disabled = this.names.length >= MOST_INDICATORS;
    this.values = this.names.map(() => make('span', 'number'));
    this.list.replaceChildren(...this.names.map((name, index) => this.item(name, this.values[index] as HTMLElement)));
  }

  private item(name: string, values: HTMLElement): HTMLElement {
    const [kind = '', ...parameters] = name.split(':');
    const label = [...this.menu.options].find((option) => option.value.split(':')[0] === kind)?.text ?? kind;
    const inputs = parameters.map((value, index) => {
      const input = Object.assign(document.createElement('input'), { value, required: true, inputMode: 'decimal' });
      input.pattern = '\\d{1,4}(\\.\\d{1,6})?';
      input.ariaLabel = `Parameter ${index + 1} of ${label}`;
      input.addEventListener('change', () => {
        if (input.reportValidity()) {
          const edited = [kind, ...parameters.with(index, String(Number(input.value)))].join(':');
          // The input is replaced, which must not happen while it loses the focus.
          setTimeout(() => this.select(this.names.map((each) => (each === name ? edited : each))));
        }
      });
      return input;
    });
    const remove = Object.assign(make('button', '', '×'), { type: 'button', ariaLabel: `Remove ${label}` });
    remove.addEventListener('click', () => {
      this.select(this.names.filter((each) => each !== name));
      this.menu.focus();
    });
    return make('li', '', label, ...inputs, values, remove);
  }
}

/** A value never gets narrower. Otherwise the rows would wrap differently while the crosshair moves. */
function showValue(cell: HTMLElement, text: string): void {
  setText(cell, text);
  cell.style.minWidth = `${Math.max(text.length, Number.parseInt(cell.style.minWidth) || 0)}ch`;
}

function stored(): readonly string[] {
  try {
    return localStorage.getItem(KEY)?.split(',').filter(Boolean) ?? [];
  } catch {
    // Storage is not available.
    return [];
  }
}
