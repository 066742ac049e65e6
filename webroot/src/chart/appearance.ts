import {
  CrosshairMode,
  LineStyle,
  type CandlestickSeriesPartialOptions,
  type ChartOptions,
  type DeepPartial,
} from 'lightweight-charts';
import type { Palette } from '../kit/theme.ts';

export function chartOptions(colours: Palette): DeepPartial<ChartOptions> {
  const hair = { color: colours.quiet, style: LineStyle.Dashed, labelBackgroundColor: colours.label };
  return {
    layout: {
      background: { color: colours.panel },
      textColor: colours.quiet,
      fontFamily: colours.fontFamily,
      fontSize: 11,
      panes: { separatorColor: colours.border },
      // The notice is in the help dialog. The logo would need an inline style sheet.
      attributionLogo: false,
    },
    grid: { vertLines: { color: colours.grid }, horzLines: { color: colours.grid } },
    rightPriceScale: { borderColor: colours.border, entireTextOnly: true },
    timeScale: { borderColor: colours.border },
    crosshair: { mode: CrosshairMode.Normal, vertLine: hair, horzLine: hair },
  };
}

/**
 * Rising candles are hollow and falling ones filled, so that colour is not needed. In a line chart they are invisible,
 * and only determine the scale.
 */
export function candleOptions(colours: Palette, isLine: boolean): CandlestickSeriesPartialOptions {
  return {
    borderVisible: !isLine,
    wickVisible: !isLine,
    upColor: isLine ? 'transparent' : colours.panel,
    borderUpColor: colours.up,
    wickUpColor: colours.up,
    downColor: isLine ? 'transparent' : colours.down,
    borderDownColor: colours.down,
    wickDownColor: colours.down,
    priceLineVisible: false,
    lastValueVisible: false,
  };
}
