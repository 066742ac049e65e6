// What the tests of Node's clients share. Each runs in a sealed network, with a paused sandbox.
import { setTimeout } from 'node:timers/promises';

// The sandbox does not know this key.
export const apiKey = 'k'.repeat(64);
export const apiSecret = 's'.repeat(64);

export async function drive(call, body) {
  const answer = await fetch(`${process.env.BOURSE_URL}/v1/sandbox/${call}`, {
    method: 'POST',
    headers: { Authorization: `Bearer ${process.env.BOURSE_TOKEN}`, 'Content-Type': 'application/json' },
    body: JSON.stringify(body),
  });
  if (!answer.ok) throw new Error(await answer.text());
  return answer.json();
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
  #waiting = [];

  add = (event) => {
    this.all.push(event);
    for (const wake of this.#waiting.splice(0)) wake();
  };

  async find(wanted) {
    while (!this.all.some(wanted)) await new Promise((resolve) => this.#waiting.push(resolve));
    return this.all.find(wanted);
  }
}
