import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { Problem, type Bourse } from '../../../clients/typescript/src/bourse.ts';
import { Algorithms, type ParentOrder } from '../../src/account/algorithms.ts';

const ICEBERG = { id: '7', status: 'running' } as ParentOrder;

/** The algorithms of a server that answers with these lists in turn, and knows no other order. */
function withLists(...lists: ParentOrder[][]): Algorithms {
  const call = async (_method: string, path: string): Promise<unknown> =>
    path.includes('?') ? { orders: lists.shift() } : Promise.reject(new Problem(404, 'not-found', 'No such order.'));
  return new Algorithms({ call, firm: {} } as unknown as Bourse, () => {});
}

describe('the algorithms of an account', () => {
  it('include one whose only slice arrives while an older list is on its way', async () => {
    const algorithms = withLists([], [ICEBERG]);
    algorithms.expect();

    const loading = algorithms.refresh();
    algorithms.expect();
    await loading;
    await algorithms.refresh();

    assert.deepEqual(algorithms.open, [ICEBERG]);
  });

  it('lose one that the server no longer knows', async () => {
    const algorithms = withLists([]);
    algorithms.take(ICEBERG);

    await algorithms.refresh();

    assert.deepEqual(algorithms.open, []);
  });
});
