import { colourOf, translucent, type Palette } from '../kit/theme.ts';
import { SHADES } from './heat.ts';

/** Places of the colours `--heat-0` and so on in the scale, as in the legend of `heatmap.css`. */
const STOPS = [0, 0.17, 0.35, 0.52, 0.66, 0.78, 0.95];
const SPRITE = 64;

/** Pictures that are drawn once for a theme, and copied in each frame. */
export class Sprites {
  readonly shades: Uint32Array;
  readonly bubbles: Readonly<Record<'buy' | 'sell' | 'auction', OffscreenCanvas>>;

  constructor(readonly colours: Palette) {
    const context = offscreen(SHADES, 1);
    const gradient = context.createLinearGradient(0, 0, SHADES, 0);
    STOPS.forEach((stop, index) => gradient.addColorStop(stop, colourOf(`heat-${index}`)));
    context.fillStyle = gradient;
    context.fillRect(0, 0, SHADES, 1);
    this.shades = new Uint32Array(context.getImageData(0, 0, SHADES, 1).data.buffer);
    this.bubbles = { buy: bubble(colours.up), sell: bubble(colours.down), auction: bubble(colours.quiet) };
  }
}

function offscreen(width: number, height: number): OffscreenCanvasRenderingContext2D {
  return new OffscreenCanvas(width, height).getContext('2d') as OffscreenCanvasRenderingContext2D;
}

function bubble(colour: string): OffscreenCanvas {
  const context = offscreen(SPRITE, SPRITE);
  const centre = SPRITE / 2;
  const light = context.createRadialGradient(centre * 0.68, centre * 0.6, 0, centre, centre, centre);
  light.addColorStop(0, '#ffffff90');
  light.addColorStop(0.55, '#ffffff00');
  light.addColorStop(1, '#00000038');
  context.arc(centre, centre, centre - 2, 0, 2 * Math.PI);
  for (const fill of [translucent(colour, 0.8), light]) {
    context.fillStyle = fill;
    context.fill();
  }
  context.lineWidth = 2;
  context.strokeStyle = colour;
  context.stroke();
  return context.canvas;
}
