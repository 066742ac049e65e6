import { html, render } from 'lit';
import { stored } from '../kit/storage.ts';
import type { Value } from '../kit/value.ts';
import type { Configuration } from '../rest.ts';

const seen = stored('tips-seen', false);

/**
 * Three tips, until the user dismisses them. They cover nothing and do not take the focus.
 * A sandbox has its bar in their place.
 */
export function mountTips(root: HTMLElement, offered: Configuration, isSignedIn: Value<boolean>): void {
  for (const source of [seen, isSignedIn]) {
    source.watch(() => draw(root, offered, isSignedIn.value));
  }
}

function draw(root: HTMLElement, { demo, trading, sandbox }: Configuration, isSignedIn: boolean): void {
  const start = demo ? '“Try it” opens a demo account.' : 'Log in, then click a price.';
  const second = trading
    ? html`<b>Place an order.</b> ${isSignedIn ? 'Use the ticket or the chart.' : start}`
    : html`<b>Use the keyboard.</b> <kbd>?</kbd> lists all shortcuts.`;
  render(
    html`<ol>
        <li><b>Choose an instrument.</b> Click a row, or press <kbd>/</kbd>.</li>
        <li>${second}</li>
        <li>
          <b>Arrange your workspace.</b> Drag a tab, or
          ${trading ? 'try the “Order flow” layout' : 'add a panel with +'}.
        </li>
      </ol>
      <button type="button" class="button" @click=${() => seen.set(true)}>Got it</button>`,
    root,
  );
  root.hidden = seen.value || sandbox !== undefined;
}
