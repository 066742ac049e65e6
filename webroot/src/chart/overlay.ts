import type { IPrimitivePaneView, ISeriesPrimitive, SeriesAttachedParameter } from 'lightweight-charts';

export type Paint = (context: CanvasRenderingContext2D) => void;

/** Lets others draw on the canvas of the candles. They are called after each change, when the axes are final. */
export class Overlay implements ISeriesPrimitive {
  /** Asks the chart to draw again. */
  redraw = (): void => {};

  private readonly views: readonly IPrimitivePaneView[];

  constructor(paint: Paint) {
    this.views = [
      { renderer: () => ({ draw: (target) => target.useMediaCoordinateSpace(({ context }) => paint(context)) }) },
    ];
  }

  attached({ requestUpdate }: SeriesAttachedParameter): void {
    this.redraw = requestUpdate;
  }

  paneViews(): readonly IPrimitivePaneView[] {
    return this.views;
  }
}
