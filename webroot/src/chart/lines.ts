import type { IndicatorPart } from '../frame/wire.ts';

/** The style sheet has the colours `--line-0` and so on. */
const LINE_COLOURS = 5;

/** The colours of the closes and of the VWAP. */
export const [CLOSE_COLOUR, VWAP_COLOUR] = [0, 4];

export function colourOfComparison(index: number): number {
  return 1 + index;
}

/** One line of an indicator on the chart. */
export interface Line {
  readonly indicator: IndicatorPart;
  readonly column: string;
  /** Position among the values of indicators in a bar. */
  readonly index: number;
  /** 0 is the pane of the candles. */
  readonly pane: number;
  readonly colour: number;
}

/** Prices are drawn over the candles, in one colour for each indicator. Other indicators get a pane each. */
export function linesOf(indicators: readonly IndicatorPart[]): readonly Line[] {
  const overlays = indicators.filter(({ unit }) => unit === 'price');
  const others = indicators.filter(({ unit }) => unit !== 'price');
  return indicators
    .flatMap((indicator) =>
      indicator.columns.map((column, at) => ({
        indicator,
        column,
        pane: others.indexOf(indicator) + 1,
        colour: (indicator.unit === 'price' ? overlays.indexOf(indicator) : at) % LINE_COLOURS,
      })),
    )
    .map((line, index) => ({ ...line, index }));
}

/** The decimals with which the values of a line are shown. */
export function decimalsOfLine({ indicator }: Line, priceDecimals: number): number {
  return { price: priceDecimals, distance: priceDecimals + 2, percent: 2, volume: 2 }[indicator.unit];
}
