import { formatMinute } from '../format/time.ts';
import type { NewsItem } from '../rest.ts';
import { byId, make } from '../shell/dom.ts';

/** The news of the selected instrument. It takes no room without items. */
export class NewsList {
  private shown = '';

  /** Keeps the rows if the items are the same, so that a link keeps its focus. */
  show(items: readonly NewsItem[]): void {
    const keys = JSON.stringify(items.map(({ vendor, id }) => [vendor, id]));
    if (keys !== this.shown) {
      this.shown = keys;
      byId('news').hidden = items.length === 0;
      byId('news').replaceChildren(...items.map(row));
    }
  }
}

function row({ vendor, time, headline, summary, url, simulated }: NewsItem): HTMLElement {
  const title = make(url === undefined ? 'span' : 'a', '', headline);
  title.title = summary ?? '';
  if (url !== undefined) {
    Object.assign(title, { href: url, target: '_blank', rel: 'noopener noreferrer' });
  }
  return make(
    'li',
    '',
    make('span', 'quiet number', formatMinute(time)),
    title,
    simulated ? make('span', 'badge', 'Simulated') : make('span', 'quiet', vendor),
  );
}
