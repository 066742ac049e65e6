import { expect } from './browser.ts';
import { SERVER } from './system.ts';

/** Sends an item as the vendor in `bourse.properties`. */
export async function sendNews(symbol: string, headline: string): Promise<void> {
  const response = await fetch(new URL('v1/analysis/news', SERVER), {
    method: 'POST',
    headers: { authorization: 'Bearer test-vendor', 'content-type': 'application/json' },
    body: JSON.stringify({ id: crypto.randomUUID(), time: Date.now() * 1_000, symbols: [symbol], headline }),
  });
  expect(response.status).toBe(200);
}
