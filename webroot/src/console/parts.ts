/* Parts from which the panels of the console are made. */

import { html, nothing, render, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { formatDecimal } from '../format/number.ts';
import { facts, iconButton } from '../kit/controls.ts';
import { make } from '../kit/dom.ts';
import type { Column } from '../kit/table.ts';
import { during, Value } from '../kit/value.ts';
import { ifOperator, type ConsoleView } from './access.ts';
import { formButton } from './form.ts';
import { keepLoaded, RemoteTable, type RemoteOptions } from './loading.ts';
import { editedLimits, wordText, type Limits, type Values } from './values.ts';

const GOOD = /^(continuous|verified|paid|enabled|done|applied|active|live|booked|filled|normal)$/;
const BAD =
  /^(halted|rejected|suspended|refused|disabled|engaged|frozen|liquidation|deficit|failed|kill-switch|unavailable)$/;
const WAITING =
  /^(pending|invited|self-registered|requested|approved|sent|scheduled|pre-open|slow|stale|catching-up|paused|margin-call)$|auction/;

/** A state of the API, in its colour. */
export function badge(word: string): TemplateResult {
  const tone = GOOD.test(word) ? 'up' : BAD.test(word) ? 'down' : WAITING.test(word) ? 'warn' : 'quiet';
  return html`<span class="badge ${tone}">${wordText(word)}</span>`;
}

export function badgeColumn<Row>(title: string, text: (row: Row) => string): Column<Row> {
  return { title, text, cell: (row) => badge(text(row)) };
}

/** A titled part of the details, with buttons for operators. */
export function section(title: string, content: unknown, ...buttons: unknown[]): TemplateResult {
  return html`<div class="stack console-section" role="group" aria-label=${title}>
    <p class="caption">${title}</p>
    ${content}${buttons.length > 0 ? ifOperator(html`<div class="console-buttons">${buttons}</div>`) : nothing}
  </div>`;
}

export interface Rule {
  readonly title: string;
  /** Sends the limits that were edited. */
  save(edited: Limits): Promise<unknown>;
  /** Texts by the names of the limits. */
  readonly labels: Values;
  readonly text?: string;
}

/** Shows the limits of an instrument or account, with a form to change them. */
export function ruleSection(subject: string, limits: Limits, rule: Rule): TemplateResult {
  const { title, save, labels, text = 'Leave a field blank for no limit. A limit of 0 allows nothing.' } = rule;
  const inputs = Object.entries(labels).map(([name, label]) => ({
    name,
    label,
    value: String(limits[name] ?? ''),
    optional: true,
    type: 'number' as const,
  }));
  const shown = inputs.map(({ label, value }) => [label, value === '' ? 'None' : formatDecimal(value)]);
  const submit = async (values: Values): Promise<unknown> => {
    const edited = editedLimits(limits, values);
    return Object.keys(edited).length > 0 && save(edited);
  };
  return section(
    title,
    facts(shown),
    formButton({ title: `${title} for ${subject}`, text, inputs, action: 'Save', submit }, 'Edit'),
  );
}

/** A field of a toolbar that filters at the server. It applies on `Enter`, or when the focus leaves it. */
export function filterInput(
  label: string,
  changed: (text: string) => void,
  type = 'search',
  value = '',
): TemplateResult {
  const apply = (event: Event): void => changed((event.target as HTMLInputElement).value.trim());
  const input = html`<input
    class="console-filter"
    type=${type}
    value=${value}
    placeholder=${label}
    aria-label=${label}
    @change=${apply}
  />`;
  return type === 'date' ? html`<label><span class="quiet">${label}</span> ${input}</label>` : input;
}

/** A choice of a toolbar among words of the API. The empty value is all of them. */
export function filterSelect(
  label: string,
  words: readonly string[],
  value: string | undefined,
  changed: (word: string) => void,
): TemplateResult {
  const apply = (event: Event): void => changed((event.target as HTMLSelectElement).value);
  const option = (word: string): unknown =>
    html`<option value=${word} .selected=${live(word === (value ?? ''))}>
      ${word ? wordText(word) : `Any ${label.toLowerCase()}`}
    </option>`;
  return html`<select aria-label=${label} @change=${apply}>
    ${['', ...words].map(option)}
  </select>`;
}

export interface ListOptions<Row> extends RemoteOptions<Row> {
  heading(row: Row): string;
  /** Reads the details of a row. It is called again after each change. */
  details(row: Row): Promise<unknown>;
}

/** A table with the details of the selected row beside it. */
export class DetailedList<Row> {
  readonly element: HTMLElement;
  readonly rows: RemoteTable<Row>;

  private readonly selected = new Value<Row | undefined>(undefined);
  private readonly pane = make('div', 'scroll console-details');

  constructor(
    { panel, until }: ConsoleView,
    private readonly options: ListOptions<Row>,
  ) {
    const { pane, selected } = this;
    this.rows = new RemoteTable(
      { panel, until },
      {
        ...options,
        activate: (row) => selected.set(row),
        isSelected: (row) => selected.value !== undefined && options.key(row) === options.key(selected.value),
      },
    );
    this.element = make('div', 'console-list', this.rows.table.element, pane);
    Object.assign(pane, { role: 'group', ariaLabel: 'Details', tabIndex: 0 });
    pane.addEventListener('keydown', ({ key }) => key === 'Escape' && this.close());
    during(selected, (row, replaced) => this.open(row, { panel, until: replaced }), until);
  }

  /** Opens the details of a row, which need not be in the table. */
  select(row: Row): void {
    this.selected.set(row);
  }

  private open(row: Row | undefined, view: ConsoleView): void {
    const { heading, details, every } = this.options;
    this.rows.table.refresh();
    this.pane.hidden = row === undefined;
    if (row !== undefined) {
      const head = html`<div class="toolbar">
        <b class="gap">${heading(row)}</b>${iconButton('close', 'Close details', () => this.close())}
      </div>`;
      const show = (content: unknown): void => void render([head, content], this.pane);
      show(html`<p class="nothing">Loading…</p>`);
      this.pane.focus();
      keepLoaded(view, { load: () => details(row), show, every });
    }
  }

  private close(): void {
    this.selected.set(undefined);
    const find = (selector: string): HTMLElement | null => this.rows.table.element.querySelector(selector);
    (find('[aria-current]') ?? find('.scroll'))?.focus();
  }
}

/** Shows the table for a choice, below a toolbar that makes the choice. */
export function showChosen<T>(
  { panel, until }: ConsoleView,
  choice: Value<T>,
  tools: () => unknown,
  build: (chosen: T, view: ConsoleView) => Node,
): void {
  const toolbar = make('div', 'toolbar');
  const body = make('div', 'console-list');
  panel.root.append(toolbar, body);
  const show = (chosen: T, replaced: AbortSignal): void => {
    render(tools(), toolbar);
    body.replaceChildren(build(chosen, { panel, until: replaced }));
  };
  during(choice, show, until);
}
