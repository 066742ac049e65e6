import { html, nothing, render } from 'lit';
import { formatScaled } from '../format/number.ts';
import { humanise } from '../format/word.ts';
import { facts } from '../kit/controls.ts';
import { openDialog } from '../kit/dialog.ts';
import { make } from '../kit/dom.ts';
import type { BookCheck, InstrumentMarket } from './instrument-market.ts';

const VERDICTS = {
  pending: { word: 'Verifying…', text: 'This order book has not been verified against the exchange yet.' },
  equal: { word: '✓ Verified', text: 'This order book matched the exchange at the last check.' },
  mismatch: { word: '⚠ Mismatch', text: 'This order book is out of sync with the exchange and is reloading.' },
  repaired: { word: '⚠ Resynced', text: 'This order book was out of sync with the exchange and has been reloaded.' },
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
      render(isListed ? button : venue && html`<span>${humanise(venue)} order book</span>`, this.element);
    }
  }

  private explain(): void {
    const { check } = this;
    if (check !== undefined) {
      const proof = facts({
        'Exchange book hash': check.hash,
        'Sequence number': formatScaled(check.sequence, 0),
        Resyncs: formatScaled(check.mismatches, 0),
      });
      void openDialog(
        'Order book verification',
        () =>
          html`<p>${VERDICTS[verdictOf(check)].text}</p>
            <p class="quiet">
              Every few seconds, your browser hashes its copy of the order book and compares the result with the
              exchange’s hash.
            </p>
            ${check.result === 'pending' ? nothing : proof}`,
      );
    }
  }
}

function verdictOf({ result, mismatches }: BookCheck): keyof typeof VERDICTS {
  return result === 'equal' && mismatches > 0 ? 'repaired' : result;
}
