import { html, nothing, type TemplateResult } from 'lit';

/** Strokes on a grid of 16 by 16. */
const ICONS = {
  bell: 'M4 11V7a4 4 0 0 1 8 0v4l1 1H3zM7 14h2',
  candles: 'M5 2v3M5 11v3M3.5 5h3v6h-3zM11 3v3M11 10v2M9.5 6h3v4h-3z',
  centre: 'M2 8h12M6 3l2 2 2-2M6 13l2-2 2 2',
  check: 'M3 8.5l3.2 3.2L13 4.5',
  close: 'M4 4l8 8M12 4l-8 8',
  compare: 'M2 9l4-5 3 2.5L14 2M2 14l4-3 3 1.5L14 9',
  down: 'M4.5 6.5L8 10l3.5-3.5',
  download: 'M8 2v8M5 7l3 3 3-3M3 13h10',
  edit: 'M3 13l1-3.5L11 2.5 13.5 5l-7 7z',
  help: 'M5.5 5.5A2.5 2.5 0 1 1 9 7.8C8.3 8.2 8 8.7 8 10M8 13v.1',
  layout: 'M2 3h12v10H2zM6.5 3v10M6.5 8H14',
  maximise: 'M9.5 3H13v3.5M6.5 13H3V9.5M13 3L9.5 6.5M3 13l3.5-3.5',
  more: 'M3 8h.5M7.75 8h.5M12.5 8h.5',
  pause: 'M5.5 3.5v9M10.5 3.5v9',
  play: 'M5 3l8 5-8 5z',
  plus: 'M8 3v10M3 8h10',
  refresh: 'M13 8a5 5 0 1 1-1.5-3.5L13 6M13 2.5V6H9.5',
  restore: 'M13 6.5H9.5V3M3 9.5h3.5V13',
  search: 'M11 7a4 4 0 1 1-8 0 4 4 0 0 1 8 0M10 10l3.5 3.5',
  settings: 'M2 5h12M2 11h12M5.5 3v4M10.5 9v4',
  signal: 'M9 2L4 9h4l-1 5 5-7H8z',
  study: 'M2 8c2-7 4-7 6 0s4 7 6 0',
  trash: 'M3 4.5h10M6.5 2.5h3M4.5 4.5l.5 9h6l.5-9',
  up: 'M4.5 9.5L8 6l3.5 3.5',
  user: 'M10.5 5a2.5 2.5 0 1 1-5 0 2.5 2.5 0 0 1 5 0M3 13.5c.5-4.5 9.5-4.5 10 0',
};
export type Icon = keyof typeof ICONS;

export function icon(name: Icon): TemplateResult {
  return html`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d=${ICONS[name]} /></svg>`;
}

export function iconButton(name: Icon, label: string, click: (event: MouseEvent) => void): TemplateResult {
  return html`<button type="button" class="button ghost square" title=${label} aria-label=${label} @click=${click}>
    ${icon(name)}
  </button>`;
}

export interface Segments<V> {
  readonly label: string;
  /** Values that are their own text, or values with a text. */
  readonly options: readonly (V | { readonly value: V; readonly label: string })[];
  readonly value: V | undefined;
  change(value: V): void;
}

/** The direction of each arrow key. */
export const ARROWS: Partial<Record<string, readonly [right: number, up: number]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, 1],
  ArrowDown: [0, -1],
};

const STEPS: Partial<Record<string, number>> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

/** A row of buttons with one selection. It has one tab stop, and arrow keys change the selection. */
export function segments<V extends string | number>({ label, options, value, change }: Segments<V>): TemplateResult {
  const choices = options.map((option) => (typeof option === 'object' ? option : { value: option, label: option }));
  const tabStop = choices.find((choice) => choice.value === value) ?? choices[0];
  const buttons = choices.map(
    (choice) =>
      html`<button
        type="button"
        role="radio"
        value=${choice.value}
        aria-checked=${choice.value === value}
        tabindex=${choice === tabStop ? 0 : -1}
        @click=${() => change(choice.value)}
      >
        ${choice.label}
      </button>`,
  );
  const pressed = (event: KeyboardEvent): void => focusByArrow(event)?.click();
  return html`<div class="segments" role="radiogroup" aria-label=${label} @keydown=${pressed}>${buttons}</div>`;
}

/** For an arrow key, focuses and returns the next button in the element that handles the event. */
export function focusByArrow(event: KeyboardEvent): HTMLElement | undefined {
  const step = STEPS[event.key];
  if (step === undefined || event.altKey) {
    return undefined;
  }
  event.preventDefault();
  const buttons = [...(event.currentTarget as Element).querySelectorAll<HTMLElement>('button:enabled')];
  const next = buttons.at((buttons.indexOf(event.target as HTMLElement) + step) % buttons.length);
  next?.focus();
  return next;
}

/** A control with its label above, and a hint or an error below. */
export function field(
  label: string,
  control: unknown,
  { hint, error }: { readonly hint?: string | undefined; readonly error?: string | undefined } = {},
): TemplateResult {
  const note = error ? html`<small class="error" role="alert">${error}</small>` : hint && html`<small>${hint}</small>`;
  return html`<div class="field">
    <label><span>${label}</span>${control}</label>${note ?? nothing}
  </div>`;
}

/** Values beside their names. Those that are undefined are left out. */
export function facts(values: Readonly<Record<string, unknown>> | readonly (readonly unknown[])[]): TemplateResult {
  const known = (Array.isArray(values) ? values : Object.entries(values)).filter(([, value]) => value !== undefined);
  return html`<dl class="facts">
    ${known.map(
      ([name, value]) =>
        html`<dt>${name}</dt>
          <dd>${value}</dd>`,
    )}
  </dl>`;
}
