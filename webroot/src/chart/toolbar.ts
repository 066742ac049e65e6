import { html } from 'lit';
import { ask } from '../kit/ask.ts';
import { icon, iconButton, segments } from '../kit/controls.ts';
import { openMenu, type MenuItem } from '../kit/menu.ts';
import { server } from '../rest.ts';
import { pathOf } from '../../../clients/typescript/src/bourse.ts';
import { MOST_COMPARED, MOST_STUDIES, PERIODS, STUDIES, toggled, type Choices, type Choose } from './choices.ts';
import { parsePeriod } from '../frame/period.ts';

export function periodTools({ period }: Choices, choose: Choose): unknown {
  const options = PERIODS.includes(period) ? PERIODS : [...PERIODS, period];
  const accept = (text: string): void => {
    const typed = parsePeriod(text);
    if (typed === undefined) {
      throw new Error('Enter a period such as 30s, 4h or 3mo.');
    }
    choose({ period: typed });
  };
  const question = {
    title: 'Other period',
    label: 'Length of a bar',
    hint: 'Such as 30s, 4h or 3mo',
    action: 'Show',
    accept,
  };
  return [
    segments({ label: 'Period', options, value: period, change: (value) => choose({ period: value }) }),
    iconButton('more', 'Other period', () => ask(question)),
  ];
}

export function studyTool({ studies }: Choices, choose: Choose): unknown {
  const item = ([name, label]: [string, string]): MenuItem => ({
    label,
    checked: studies.includes(name),
    run: () => choose({ studies: toggled(studies, name) }),
  });
  const groups = (): Record<string, MenuItem[]> =>
    Object.fromEntries(Object.entries(STUDIES).map(([place, group]) => [place, Object.entries(group).map(item)]));
  return menuButton('Studies', groups, studies.length >= MOST_STUDIES);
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
  const hint = 'The axis then shows the change since the first visible bar.';
  const question = { title: 'Compare with', label: 'Symbol', hint, action: 'Add', accept };
  return html`<button
    type="button"
    class="button ghost"
    ?disabled=${compared.length >= MOST_COMPARED}
    @click=${() => ask(question)}
  >
    Compare
  </button>`;
}

export function menuButton(label: string, groups: () => Record<string, MenuItem[]>, isDisabled = false): unknown {
  return html`<button
    type="button"
    class="button ghost"
    aria-haspopup="menu"
    ?disabled=${isDisabled}
    @click=${(event: Event) => openMenu(event, groups())}
  >
    ${label}${icon('down')}
  </button>`;
}
