import { closeOn, inTurn } from './schedule.ts';
import { palette, type Palette } from './theme.ts';

export type Draw = (context: CanvasRenderingContext2D, width: number, height: number, colours: Palette) => void;

/** A sharp canvas that fills its place in a flex column. It draws again for a new size or theme, in CSS pixels. */
export class Surface {
  readonly element = document.createElement('div');
  readonly canvas = document.createElement('canvas');
  width = 0;
  height = 0;

  /** Clears and draws in a coming animation frame. */
  readonly invalidate = inTurn(() => this.paint());

  constructor(
    label: string,
    private readonly draw: Draw,
    until: AbortSignal,
  ) {
    this.element.className = 'surface';
    this.canvas.role = 'img';
    this.canvas.ariaLabel = label;
    this.element.append(this.canvas);
    const observer = new ResizeObserver(() => {
      this.width = this.element.clientWidth;
      this.height = this.element.clientHeight;
      this.paint();
    });
    observer.observe(this.element);
    closeOn(until, () => observer.disconnect());
    palette.watch(this.invalidate, until);
  }

  /** Returns a function that draws over the picture in a coming animation frame. */
  retouch(draw: Draw): () => void {
    return inTurn(() => this.paint(draw));
  }

  private paint(retouch?: Draw): void {
    const { canvas, width, height } = this;
    const context = canvas.getContext('2d');
    if (context === null || width === 0 || height === 0) {
      return;
    }
    const [columns, rows] = [Math.round(width * devicePixelRatio), Math.round(height * devicePixelRatio)];
    if (canvas.width !== columns || canvas.height !== rows) {
      canvas.width = columns;
      canvas.height = rows;
      retouch = undefined;
    }
    if (retouch === undefined) {
      context.reset();
    }
    context.save();
    context.scale(devicePixelRatio, devicePixelRatio);
    context.font = palette.value.font;
    (retouch ?? this.draw)(context, width, height, palette.value);
    context.restore();
  }
}
