// What the tests of the three clients share. BinanceClientsIT runs each against a paused sandbox.
import { setTimeout } from 'node:timers/promises';

export const { BOURSE_URL: url, BOURSE_KEY: apiKey, BOURSE_SECRET: apiSecret } = process.env;
export const wsUrl = url.replace('http', 'ws');

export async function drive(call, body) {
  const answer = await fetch(`${url}/v1/sandbox/${call}`, {
    method: 'POST',
    headers: { Authorization: `Bearer ${process.env.BOURSE_TOKEN}`, 'Content-Type': 'application/json' },
    body: JSON.stringify(body),
  });
  if (!answer.ok) throw new Error(await answer.text());
}

/** Lets the crowd trade until all these streams have delivered, since no client tells when it has subscribed. */
export async function whileTrading(...streams) {
  const all = Promise.all(streams);
  while (!(await Promise.race([all, setTimeout(100)]))) await drive('step', { duration: '1s' });
  return all;
}

/** Keeps events, so that a test can wait for one that may have come already. */
export class Events {
  all = [];
  #wake = () => {};

  add = (event) => {
    this.all.push(event);
    this.#wake();
  };

  async find(wanted) {
    while (!this.all.some(wanted)) await new Promise((resolve) => (this.#wake = resolve));
    return this.all.find(wanted);
  }
}
