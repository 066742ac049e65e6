import { html, nothing } from 'lit';
import { ask } from '../kit/ask.ts';
import { icon, iconButton, segments, type Icon } from '../kit/controls.ts';
import { openMenu, type MenuItem } from '../kit/menu.ts';
import type { Value } from '../kit/value.ts';
import { server } from '../rest.ts';
import { pathOf } from '../../../clients/typescript/src/bourse.ts';
import {
  MAX_COMPARED,
  MAX_STUDIES,
  PERIODS,
  STUDIES,
  toggled,
  type Choices,
  type Choose,
  type Style,
} from './choices.ts';
import { parsePeriod } from '../frame/period.ts';

const FEW_PERIODS = ['1m', '5m', '1h', '1d'];
const SOME_PERIODS = PERIODS.slice(0, 6);

/** The periods that have a button in a toolbar of this width. The others are in the menu. */
export function periodsFor(width: number): readonly string[] {
  return width < 440 ? FEW_PERIODS : width < 540 ? SOME_PERIODS : PERIODS;
}

export function periodTools({ period }: Choices, choose: Choose, offered: readonly string[]): unknown {
  const options = [...new Set([...PERIODS, period])].filter((each) => each === period || offered.includes(each));
  const accept = (text: string): void => {
    const typed = parsePeriod(text);
    if (typed === undefined) {
      throw new Error('Enter an interval such as 30s, 4h or 3mo.');
    }
    choose({ period: typed });
  };
  const question = {
    title: 'Custom interval',
    label: 'Bar interval',
    hint: 'For example: 30s, 4h or 3mo',
    action: 'Apply',
    accept,
  };
  const items = [
    ...PERIODS.map((each) => ({ label: each, checked: each === period, run: () => choose({ period: each }) })),
    { label: 'Custom interval…', run: () => ask(question) },
  ];
  return [
    segments({ label: 'Interval', options, value: period, change: (value) => choose({ period: value }) }),
    iconButton('down', 'All intervals', (event) => openMenu(event, { Interval: items })),
  ];
}

export function styleTool(style: Value<Style>): unknown {
  const item = (label: string, field: keyof Style, value: boolean | undefined): MenuItem => ({
    label,
    checked: style.value[field] === value,
    run: () => style.set({ ...style.value, [field]: value }),
  });
  return menuButton('candles', 'Chart type', () => ({
    'Chart type': [
      item('Automatic', 'isLine', undefined),
      item('Candles', 'isLine', false),
      item('Line', 'isLine', true),
    ],
    Scale: [item('Linear', 'isLogarithmic', false), item('Logarithmic', 'isLogarithmic', true)],
  }));
}

export function studyTool({ studies, vwap = false }: Choices, choose: Choose): unknown {
  const item = ([name, label]: [string, string]): MenuItem => ({
    label,
    checked: studies.includes(name),
    run: () => choose({ studies: toggled(studies, name) }),
  });
  const groups = (): Record<string, MenuItem[]> => ({
    Session: [{ label: 'VWAP', checked: vwap, run: () => choose({ vwap: !vwap }) }],
    ...Object.fromEntries(Object.entries(STUDIES).map(([place, group]) => [place, Object.entries(group).map(item)])),
  });
  return menuButton('study', 'Indicators', groups, studies.length >= MAX_STUDIES);
}

export function comparisonTool({ compared }: Choices, choose: Choose): unknown {
  const accept = async (search: string): Promise<void> => {
    const { instruments } = await server.call('GET', pathOf('v1/analysis/instruments', { search }));
    const symbols = instruments.map(({ symbol }) => symbol);
    const found =
      symbols.length === 1 ? symbols[0] : symbols.find((symbol) => symbol.toLowerCase() === search.toLowerCase());
    if (found === undefined) {
      throw new Error(
        symbols.length === 0
          ? `No instrument matches ${search}.`
          : `Enter one symbol, such as ${symbols.slice(0, 4).join(', ')}.`,
      );
    }
    choose({ compared: [...new Set([...compared, found])] });
  };
  const hint = 'The axis will show the change since the first visible bar.';
  const question = { title: 'Compare with', label: 'Symbol', hint, action: 'Add', accept };
  return tool('compare', 'Compare', () => ask(question), { isDisabled: compared.length >= MAX_COMPARED });
}

export function menuButton(
  name: Icon,
  label: string,
  groups: () => Record<string, MenuItem[]>,
  isDisabled = false,
): unknown {
  return tool(name, label, (event) => openMenu(event, groups()), { isDisabled, hasMenu: true });
}

/** A button with an icon, and with its word where the toolbar has room. */
export function tool(
  name: Icon,
  label: string,
  click: (event: Event) => void,
  { isDisabled = false, hasMenu, isPressed }: { isDisabled?: boolean; hasMenu?: true; isPressed?: boolean } = {},
): unknown {
  return html`<button
    type="button"
    class="button ghost"
    title=${label}
    aria-label=${label}
    aria-haspopup=${hasMenu ? 'menu' : nothing}
    aria-pressed=${isPressed ?? nothing}
    ?disabled=${isDisabled}
    @click=${click}
  >
    ${icon(name)}<span class="chart-wide">${label}</span>
  </button>`;
}
