import { html, nothing, render, type TemplateResult } from 'lit';
import { focusByArrow, icon } from './controls.ts';
import { keyLabel } from './key-name.ts';

export interface MenuItem {
  readonly label: string;
  /** Present if the item is one of several choices. */
  readonly checked?: boolean;
  readonly key?: string | undefined;
  run(): void;
}

const MARGIN = 4;

/** Opens a menu below the button of the event. It has groups of items by heading. */
export function openMenu(
  event: Pick<Event, 'currentTarget'>,
  groups: Readonly<Record<string, readonly MenuItem[]>>,
): void {
  const anchor = event.currentTarget as HTMLElement;
  const menu = document.createElement('div');
  menu.className = 'menu';
  menu.role = 'menu';
  menu.ariaLabel = anchor.ariaLabel ?? anchor.textContent;
  menu.popover = 'auto';
  const close = (): void => {
    menu.hidePopover();
    anchor.focus();
  };
  const sections = Object.entries(groups)
    .filter(([, items]) => items.length > 0)
    .map(
      ([name, items]) =>
        html`<div role="group" aria-label=${name}>
          <p class="caption" aria-hidden="true">${name}</p>
          ${items.map((item) => entry(item, close))}
        </div>`,
    );
  render(sections, menu);
  menu.addEventListener('keydown', (key) => {
    key.stopPropagation();
    return key.key === 'Tab' ? close() : focusByArrow(key);
  });
  menu.addEventListener('toggle', ({ newState }) => newState === 'closed' && menu.remove());
  (anchor.closest('dialog, main, header, aside, footer') ?? document.body).append(menu);
  menu.showPopover();
  const { left, bottom } = anchor.getBoundingClientRect();
  menu.style.left = `${Math.min(left, innerWidth - menu.offsetWidth - MARGIN)}px`;
  menu.style.top = `${Math.min(bottom + MARGIN, innerHeight - menu.offsetHeight - MARGIN)}px`;
  menu.querySelector('button')?.focus();
}

function entry({ label, checked, key, run }: MenuItem, close: () => void): TemplateResult {
  const choose = (): void => {
    close();
    run();
  };
  return html`<button
    type="button"
    role=${checked === undefined ? 'menuitem' : 'menuitemradio'}
    aria-checked=${checked ?? nothing}
    @click=${choose}
  >
    ${label}${checked ? icon('check') : key && html`<kbd aria-hidden="true">${keyLabel(key)}</kbd>`}
  </button>`;
}
