import { html, render } from 'lit';
import { trading as trader } from '../account/trading.ts';
import { make } from '../kit/dom.ts';
import { stored } from '../kit/storage.ts';
import type { Configuration } from '../rest.ts';

/**
 * Three tips, until the user dismisses them. They cover nothing and do not take the focus.
 * A sandbox has its bar in their place.
 */
export function mountTips(root: HTMLElement, { demo, trading, sandbox }: Configuration): void {
  const seen = stored('tips-seen', false);
  const start = demo ? '“Try it” gives you play money.' : 'Sign in, then click a price.';
  const how = make('span', '');
  trader.session.watch(
    () => (how.textContent = trader.session.state === 'in' ? 'Use the ticket or the chart.' : start),
  );
  const second = trading
    ? html`<b>Place an order.</b> ${how}`
    : html`<b>Use the keyboard.</b> <kbd>?</kbd> lists all keys.`;
  render(
    html`<ol>
        <li><b>Choose an instrument.</b> Click a row, or press <kbd>/</kbd>.</li>
        <li>${second}</li>
        <li><b>Arrange your desk.</b> Drag a tab, or try the layout “Order flow”.</li>
      </ol>
      <button type="button" class="button" @click=${() => seen.set(true)}>Got it</button>`,
    root,
  );
  seen.watch((isSeen) => (root.hidden = isSeen || sandbox !== undefined));
}
