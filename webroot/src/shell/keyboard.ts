import { html } from 'lit';
import { openDialog } from '../kit/dialog.ts';
import { isKey, keyLabel } from '../kit/key-name.ts';
import { nextTheme } from '../kit/theme.ts';
import { toast } from '../kit/toast.ts';
import { workspaceCommands } from '../workspace/commands.ts';
import type { Layouts } from '../workspace/layouts.ts';
import type { Hotkey, PanelType } from '../workspace/panel.ts';
import { layoutLabel, PRESETS } from '../workspace/presets.ts';
import type { Workspace } from '../workspace/workspace.ts';

const TEXT_FIELDS = 'input:not([type=checkbox], [type=radio], [type=range]), select, textarea';
/** Buttons that people click several times in a row on purpose. */
const REPEATABLE = '.sandbox-bar *, .toasts *';
/** Hotkeys that are capital letters. They also work with Alt, which rules out that the user meant to type text. */
const CAPITAL = /^Shift\+[A-Z]$/;
/** Milliseconds after which a letter no longer belongs to the word before it. */
const WORD_PAUSE = 2_000;

/** The keys of the page and of its panels, and the help that lists them. */
export class Keyboard {
  constructor(
    private readonly workspace: Workspace,
    private readonly layouts: Layouts | undefined,
  ) {
    // Commands of the workspace come before the handlers of a panel, and plain keys after them.
    document.addEventListener('keydown', (event) => isChord(event) && this.pressed(event), { capture: true });
    document.addEventListener('keydown', (event) => isChord(event) || this.pressed(event));
    catchStrayText();
    ignoreRepeats();
  }

  showHelp(): void {
    const ofPanels = this.workspace.panels.filter(({ hotkeys }) => hotkeys.length > 0);
    const sections = new Map<string, readonly Hotkey[]>([
      ['Workspace', this.ofPage()],
      ...this.workspace.types
        .filter((type) => type.globalKeys)
        .map((type) => [type.title, this.ofHidden(type)] as const),
      ...ofPanels.map(({ type, hotkeys }) => [type.title, hotkeys] as const),
    ]);
    const entry = ({ key, label }: Hotkey): unknown =>
      html`<div>
        <dt>${label}</dt>
        <dd><kbd>${keyLabel(key)}</kbd></dd>
      </div>`;
    void openDialog(
      'Shortcuts and notices',
      () =>
        html` <p tabindex="-1" autofocus>
            Change is measured from the previous close. Times are shown in your time zone.
          </p>
          <p>
            Shift+letter order shortcuts always ask for confirmation. To send immediately, turn off “Confirm” and add
            Alt.
          </p>
          ${[...sections].map(
            ([title, keys]) =>
              html`<h3 class="caption">${title}</h3>
                <dl class="help-keys">${keys.map(entry)}</dl>`,
          )}
          <p class="quiet">
            Bourse is open source under the Apache License 2.0. Charts are drawn by
            <a href="https://www.tradingview.com/" rel="noopener noreferrer">TradingView</a> Lightweight Charts™,
            copyright (c) 2025 TradingView, Inc. See the <a href="./licenses.txt">licenses</a> for all libraries, the
            license for the <a href="./font-license.txt">font</a>, and the <a href="./docs/">API documentation</a>.
          </p>`,
    );
  }

  private ofPage(): readonly Hotkey[] {
    const presets = Object.keys(PRESETS).map((name, index) => ({
      key: `Alt+Shift+${index + 1}`,
      label: `${layoutLabel(name)} layout`,
      run: () => this.layouts?.choose(name),
    }));
    return [
      { key: '?', label: 'This help', run: () => this.showHelp() },
      { key: 't', label: 'Next theme', run: nextTheme },
      ...workspaceCommands(this.workspace),
      ...presets,
    ];
  }

  /** The keys of a panel that is hidden, not loaded, or not in the layout. Pressing one shows the panel first. */
  private ofHidden({ id, globalKeys = {} }: PanelType): readonly Hotkey[] {
    const run = async (key: string, mayBeText?: boolean): Promise<void> => {
      const { workspace } = this;
      const link = workspace.active?.link.value ?? 'blue';
      workspace.open(id, link);
      const ofType = workspace.panels.filter((panel) => panel.type.id === id && panel.link.value === link);
      const panel = ofType.find(({ visible }) => visible.value) ?? ofType[0];
      await panel?.mounted();
      panel?.hotkeys.find((hotkey) => hotkey.key === key)?.run(mayBeText);
    };
    return Object.entries(globalKeys).map(([key, label]) => ({
      key,
      label,
      run: (mayBeText) => void run(key, mayBeText),
    }));
  }

  private pressed(event: KeyboardEvent): void {
    const { active, panels, types } = this.workspace;
    const isTyped = belongsToControl(event) && !(active?.type.linked && isCommandInField(event));
    if (event.defaultPrevented || isTyped || document.querySelector('dialog[open]') !== null) {
      return;
    }
    // Keys for orders must go to the instrument that the user works with.
    const linked = panels.filter(({ visible, symbol }) => visible.value && symbol.value === active?.symbol.value);
    const globals = linked.flatMap(({ hotkeys }) => hotkeys.filter(({ global }) => global));
    const hidden = types.flatMap((type) => this.ofHidden(type));
    const hotkey = [...(active?.hotkeys ?? []), ...globals, ...hidden, ...this.ofPage()].find(
      ({ key }) => isKey(event, key) || (CAPITAL.test(key) && isKey(event, `Alt+${key}`)),
    );
    if (hotkey !== undefined) {
      event.preventDefault();
      event.stopPropagation();
      // A key that is held down must not send one order after the other.
      if (!event.repeat || event.key.startsWith('Arrow')) {
        hotkey.run(!event.altKey);
      }
    }
  }
}

/**
 * Keeps a word that is typed outside the search field from running as hotkeys: its `o` must not open the ticket, its
 * digits must not change a size, and its `Enter` must not press a button or a price of the ladder.
 */
function catchStrayText(): void {
  let word: { readonly target: EventTarget | null; readonly time: number } | undefined;
  const isPlain = (event: KeyboardEvent): boolean => !isChord(event) && !event.metaKey;
  const begin = (event: KeyboardEvent): void => {
    const { target, key, timeStamp, defaultPrevented } = event;
    const isUnused = !defaultPrevented && !(target as Element).matches(`${TEXT_FIELDS}, dialog *`);
    if (isUnused && isPlain(event) && /^\p{L}$/u.test(key)) {
      word = { target, time: timeStamp };
    }
  };
  const goOn = (event: KeyboardEvent): void => {
    const { target, key, timeStamp } = event;
    const isText = /^[\p{L}\d ]$/u.test(key) && timeStamp - (word?.time ?? 0) < WORD_PAUSE;
    if (target === word?.target && isPlain(event) && (isText || key === 'Enter')) {
      event.preventDefault();
      event.stopPropagation();
      toast('No text field is selected. Press / to search.', 'warning', 'key');
      word = isText ? { target, time: timeStamp } : undefined;
    } else if (key.length > 1 && key !== 'Shift' && key !== 'Backspace') {
      word = undefined;
    }
  };
  document.addEventListener('keydown', begin);
  document.addEventListener('keydown', goOn, { capture: true });
  document.addEventListener('pointerdown', () => (word = undefined), { capture: true });
}

/**
 * Keeps one gesture from acting twice. A held `Enter` presses nothing again, and the second click of a double click
 * presses no button: neither the same one, nor one of the dialog that the first has opened.
 */
function ignoreRepeats(): void {
  const ignore = (event: Event): void => {
    event.preventDefault();
    event.stopPropagation();
  };
  const pressed = (event: KeyboardEvent): unknown =>
    event.repeat && event.key === 'Enter' && !(event.target as Element).matches('textarea') && ignore(event);
  const clicked = (event: MouseEvent): unknown =>
    event.detail > 1 && (event.target as Element).closest(`button:not(${REPEATABLE})`) && ignore(event);
  addEventListener('keydown', pressed, { capture: true });
  addEventListener('click', clicked, { capture: true });
}

function isChord({ altKey, ctrlKey }: KeyboardEvent): boolean {
  return altKey || ctrlKey;
}

/** A capital letter means nothing in a number or a list, so the keys for orders work there. */
function isCommandInField({ target, key, shiftKey }: KeyboardEvent): boolean {
  return shiftKey && /^[a-z]$/i.test(key) && (target as Element).matches('[inputmode=decimal], select');
}

function belongsToControl({ target, key, altKey, ctrlKey }: KeyboardEvent): boolean {
  const element = target as Element;
  if (element.matches(TEXT_FIELDS)) {
    // Some keyboards type brackets and other signs with Alt.
    return !altKey || ctrlKey || /^[[\]{}|\\@#~]$/.test(key);
  }
  return (key === ' ' || key === 'Enter') && element.matches('button, a, input, summary');
}
