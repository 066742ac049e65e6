import { formatCompact, formatPlain, formatScaled } from '../format/number.ts';
import { dateOf, formatClock, formatDate, formatMinute } from '../format/time.ts';
import type { BarTuple, Period } from '../frame/wire.ts';
import { byId, setText } from '../shell/dom.ts';
import { hasSeconds, isIntraday } from './period.ts';

/** The values of the bar under the crosshair, or of the newest bar. */
export class Legend {
  private readonly element = byId('legend');
  private readonly cells = [...this.element.querySelectorAll('b')];

  show(bar: BarTuple | undefined, period: Period, priceDecimals: number, sizeDecimals: number): void {
    this.element.hidden = bar === undefined;
    if (bar === undefined) {
      return;
    }
    const [start, open, high, low, close, volume, , bought = 0, sold = 0, vwap] = bar;
    const prices = [open, high, low, close].map((price) => formatScaled(price, priceDecimals));
    const volumes = [volume, bought, sold].map((size) => formatCompact(size, sizeDecimals));
    const texts = [timeText(start, period), ...prices, formatPlain(vwap, priceDecimals), ...volumes];
    byId('legend-sides').hidden = bought + sold === 0;
    this.cells.forEach((cell, index) => setText(cell, texts[index] ?? ''));
  }
}

function timeText(start: number, period: Period): string {
  if (hasSeconds(period)) {
    return `${formatDate(start)} ${formatClock(start)}`;
  }
  return isIntraday(period) ? formatMinute(start) : formatDate(dateOf(start));
}
