import './starting.css';
import { html, render } from 'lit';
import type { Feed } from '../connection/feed.ts';
import { byId, make } from '../kit/dom.ts';
import { poll } from '../kit/schedule.ts';
import { fetchConfiguration, type Configuration } from '../rest.ts';

const INTERVAL = 400;
/** How many intervals to wait for the first prices. A closed market sends none. */
const PRICE_INTERVALS = 8;

/** Shows the steps of the server's start in place of the panels. Returns the final configuration. */
export function showStart(first: Configuration, feed: Feed): Promise<Configuration> {
  const root = make('div', 'starting');
  const done = new AbortController();
  const show = ({ starting }: Configuration): void => {
    const { text, number, steps } = starting ?? { text: 'Waiting for the first prices', number: 1, steps: 0 };
    render(
      html`<h2>The market is opening</h2>
        <progress aria-label="Market startup" max=${steps + 1} value=${number}></progress>
        <p class="quiet" role="status" data-testid="starting">${text}</p>`,
      root,
    );
  };
  show(first);
  byId('workspace').append(root);
  let waited = 0;
  return new Promise((resolve) => {
    const ask = async (): Promise<void> => {
      const next = await fetchConfiguration();
      show(next);
      const isReady = next.access === 'private' || feed.link.health.phase === 'live';
      if (next.starting === undefined && (isReady || ++waited > PRICE_INTERVALS)) {
        done.abort();
        root.remove();
        resolve(next);
      }
    };
    poll(INTERVAL, ask, done.signal);
  });
}
