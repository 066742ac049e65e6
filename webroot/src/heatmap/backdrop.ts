import type { Heat } from './heat.ts';
import type { Viewport } from './viewport.ts';

/** The colours of the map, with one pixel for each cell. The browser stretches them outside of the main thread. */
export class Backdrop {
  readonly element = Object.assign(document.createElement('canvas'), {
    className: 'heatmap-cells',
    ariaHidden: 'true',
  });

  private image = new ImageData(1, 1);

  paint(heat: Heat, shades: Uint32Array, view: Viewport): void {
    if (this.image.width !== view.columns || this.image.height !== view.rows) {
      this.image = new ImageData(view.columns, view.rows);
      Object.assign(this.element, { width: view.columns, height: view.rows });
    }
    heat.paint(new Uint32Array(this.image.data.buffer), shades);
    this.element.getContext('2d')?.putImageData(this.image, 0, 0);
    const [top, bottom] = [Math.round(view.rowY(0)), Math.round(view.rowY(view.rows))];
    Object.assign(this.element.style, {
      top: `${top}px`,
      width: `${view.width}px`,
      height: `${bottom - top}px`,
      clipPath: `inset(0 0 ${bottom - view.height}px)`,
    });
  }
}
