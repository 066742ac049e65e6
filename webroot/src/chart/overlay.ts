import type { IPrimitivePaneView, ISeriesPrimitive, SeriesAttachedParameter } from 'lightweight-charts';
import { palette, translucent } from '../kit/theme.ts';
import type { CandleChart } from './candles.ts';
import type { Figure } from './figure.ts';

type Paint = (context: CanvasRenderingContext2D, width: number, height: number) => void;

/** Draws on the canvas of the candles: the shade of simulated history, and the user's lines. */
export class Overlay implements ISeriesPrimitive {
  /** Asks the chart to draw again. */
  redraw = (): void => {};

  private readonly views = [
    layer((context, width, height) => {
      this.shadeSimulated(context, width, height);
      this.figures().forEach((figure) => this.drawLine(context, width, figure));
      this.drawn();
    }),
  ];

  /** `drawn` is called after each drawing, when the axes are final. */
  constructor(
    private readonly chart: CandleChart,
    private readonly figures: () => readonly Figure[],
    private readonly drawn: () => void,
  ) {}

  attached({ requestUpdate }: SeriesAttachedParameter): void {
    this.redraw = requestUpdate;
  }

  paneViews(): readonly IPrimitivePaneView[] {
    return this.views;
  }

  private shadeSimulated(context: CanvasRenderingContext2D, width: number, height: number): void {
    const edge = Math.round(Math.min(width, this.chart.simulatedEdge()));
    if (edge > 0) {
      const { quiet, font } = palette.value;
      context.fillStyle = translucent(quiet, 0.05);
      context.fillRect(0, 0, edge, height);
      context.fillStyle = translucent(quiet, 0.4);
      context.fillRect(edge, 0, 1, height);
      context.fillStyle = quiet;
      context.font = font;
      context.textAlign = 'right';
      context.fillText('Simulated history', edge - 6, height * 0.83);
    }
  }

  private drawLine(context: CanvasRenderingContext2D, width: number, { anchors, tone, isDashed }: Figure): void {
    const points = anchors.map((anchor) => this.chart.pointOf(anchor));
    const y = Math.round(points[0]?.y ?? 0) + 0.5;
    context.beginPath();
    (points.length === 1
      ? [
          { x: 0, y },
          { x: width, y },
        ]
      : points
    ).forEach((point) => context.lineTo(point.x, point.y));
    context.setLineDash(isDashed ? [5, 4] : []);
    context.lineWidth = points.length === 1 ? 1 : 1.5;
    context.strokeStyle = palette.value[tone];
    context.stroke();
  }
}

function layer(paint: Paint): IPrimitivePaneView {
  return {
    renderer: () => ({
      draw: (target) =>
        target.useMediaCoordinateSpace(({ context, mediaSize }) => paint(context, mediaSize.width, mediaSize.height)),
    }),
  };
}
