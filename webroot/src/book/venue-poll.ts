import type { BookMessage, LevelText } from '../../../clients/typescript/src/bourse.ts';
import { fetchVenueBook, type VenueBook } from '../rest.ts';

const DEPTH = 20;
const INTERVAL = 500;
const INTERVAL_WITHOUT_BOOK = 3_000;

/** Requests the book of another venue again and again. Returns the function that stops it. */
export function pollVenue(symbol: string, receive: (book: VenueBook | undefined) => void): () => void {
  let isStopped = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const poll = async (): Promise<void> => {
    const book = await fetchVenueBook(symbol, DEPTH).catch(() => undefined);
    if (!isStopped) {
      timer = setTimeout(() => void poll(), book === undefined ? INTERVAL_WITHOUT_BOOK : INTERVAL);
      receive(book);
    }
  };
  void poll();
  return () => {
    isStopped = true;
    clearTimeout(timer);
  };
}

/** The best levels as a whole book of the exchange. */
export function asMessage({ bids, asks }: VenueBook, depth: number): BookMessage {
  const levels = (side: VenueBook['bids']): LevelText[] =>
    side.slice(0, depth).map(({ price, quantity }) => [price, quantity, 0]);
  return { symbol: '', depth, sequence: 0, time: 0, phase: '', bids: levels(bids), asks: levels(asks) };
}
