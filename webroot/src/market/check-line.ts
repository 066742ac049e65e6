import { humanise } from '../format/word.ts';
import { make, setText } from '../kit/dom.ts';
import type { InstrumentMarket } from './instrument-market.ts';

/** The line below a book. It says whether the book equals that of the exchange's core, or which venue it is from. */
export class CheckLine {
  readonly element = make('p', 'book-check');

  show(market: InstrumentMarket): void {
    const [text, tone] = describe(market);
    if (text !== this.element.textContent) {
      const { hash, sequence } = market.check;
      setText(this.element, text);
      this.element.className = `book-check number ${tone}`;
      this.element.title = hash && `The core's book had the hash ${hash} at sequence ${sequence}.`;
    }
  }
}

function describe({ isListed, venue, check }: InstrumentMarket): readonly [text: string, tone: string] {
  if (!isListed) {
    return [venue === undefined ? '' : `Book of ${humanise(venue)}`, 'quiet'];
  }
  switch (check.result) {
    case 'pending':
      return ['Not yet compared with the core', 'quiet'];
    case 'mismatch':
      return ['Differed from the core, reloaded', 'error'];
    case 'equal':
      return check.mismatches === 0
        ? [`✓ Matches the core · ${check.hash}`, 'quiet']
        : [`✓ Matches the core · ${check.mismatches} repaired`, 'warn'];
  }
}
