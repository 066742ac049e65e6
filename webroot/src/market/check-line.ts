import { html, nothing, render } from 'lit';
import { formatScaled } from '../format/number.ts';
import { humanise } from '../format/word.ts';
import { facts } from '../kit/controls.ts';
import { openDialog } from '../kit/dialog.ts';
import { make } from '../kit/dom.ts';
import type { BookCheck, InstrumentMarket } from './instrument-market.ts';

const VERDICTS = {
  pending: { word: 'Verifying…', text: 'This book has not been compared with that of the exchange yet.' },
  equal: { word: '✓ Verified', text: 'This book was equal to that of the exchange at the last comparison.' },
  mismatch: { word: '⚠ Mismatch', text: 'This book differs from that of the exchange, and is being loaded again.' },
  repaired: { word: '⚠ Repaired', text: 'This book differed from that of the exchange. It is right again.' },
};

/** Says in a word whether a book equals that of the exchange, or which venue it is from. A click shows the proof. */
export class CheckLine {
  readonly element = make('div', 'book-check');
  private check: BookCheck | undefined;
  private shown: string | undefined;

  show({ isListed, venue, check }: InstrumentMarket): void {
    const verdict = verdictOf(check);
    const state = isListed ? verdict : `venue ${venue}`;
    this.check = check;
    if (state !== this.shown) {
      this.shown = state;
      const { word, text } = VERDICTS[verdict];
      const button = html`<button type="button" class=${verdict} title=${text} @click=${() => this.explain()}>
          ${word}
        </button>
        ${verdict === 'mismatch' ? html`<span class="unseen" role="alert">${text}</span>` : nothing}`;
      render(isListed ? button : venue && html`<span>Book of ${humanise(venue)}</span>`, this.element);
    }
  }

  private explain(): void {
    const { check } = this;
    if (check !== undefined) {
      const proof = facts({
        "Hash of the exchange's book": check.hash,
        'At sequence': formatScaled(check.sequence, 0),
        Repairs: formatScaled(check.mismatches, 0),
      });
      void openDialog(
        'Check of the order book',
        () =>
          html`<p>${VERDICTS[verdictOf(check)].text}</p>
            <p class="quiet">
              Every few seconds, the exchange and this page each hash their book, and compare the results.
            </p>
            ${check.result === 'pending' ? nothing : proof}`,
      );
    }
  }
}

function verdictOf({ result, mismatches }: BookCheck): keyof typeof VERDICTS {
  return result === 'equal' && mismatches > 0 ? 'repaired' : result;
}
