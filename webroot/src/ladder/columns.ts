export const COLUMNS = ['Queue', 'Buys', 'Bid', 'Price', 'Ask', 'Sells', 'Volume'];
export const [QUEUE, BUYS, BID, PRICE, ASK, SELLS, VOLUME] = [0, 1, 2, 3, 4, 5, 6];

/** The width of a digit, as a part of the size of the font. */
const DIGIT = 0.6;
/** Pixels around the text of a price and of a size. */
const [PRICE_PADDING, SIZE_PADDING] = [12, 4];
/** As in `ladder.css`. */
const NARROW = 400;
/** `12.4K` needs this many characters. */
const MIN_ROOM = 5;

export interface Fit {
  /** Without its column, the volume is a bar behind the price. */
  readonly hasVolume: boolean;
  /** Pixels of the column of prices. */
  readonly priceWidth: number;
  /** Characters that fit into each other cell. */
  readonly room: number;
}

/** Shares the width of the ladder among its columns. The price gets what it needs, and the volume gives way first. */
export function fitOf(width: number, priceLength: number, fontSize: number): Fit {
  // Sizes have the smaller font in a narrow ladder.
  const digit = DIGIT * (width < NARROW ? fontSize - 1 : fontSize);
  const priceWidth = Math.ceil(Math.max(priceLength * DIGIT * fontSize + PRICE_PADDING, width / COLUMNS.length));
  const roomWith = (others: number): number => Math.floor(((width - priceWidth) / others - SIZE_PADDING) / digit);
  const hasVolume = roomWith(COLUMNS.length - 1) >= MIN_ROOM;
  return { hasVolume, priceWidth, room: roomWith(COLUMNS.length - (hasVolume ? 1 : 2)) };
}
