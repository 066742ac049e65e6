import { pathOf, type Caller, type Query } from './request.ts';
import { randomId } from './signature.ts';
import type { Destination, Schema, Transfer } from './types.ts';

/** Deposits, withdrawals and withdrawal destinations. Automatic retries never duplicate a transfer. */
export class Transfers {
  private readonly caller: Caller;

  constructor(caller: Caller) {
    this.caller = caller;
  }

  /** Returns one page of transfers, latest first. `query` takes the GET /v1/transfers parameters. */
  async list(query: Query = {}): Promise<readonly Transfer[]> {
    return (await this.caller.call('GET', pathOf('/v1/transfers', query))).transfers;
  }

  /** Requests a deposit, using `reference` as the idempotency key. For shares, `cost` is the total cost basis. */
  async deposit(
    asset: string,
    amount: string | number,
    reference = randomId(),
    cost?: string | number,
  ): Promise<Schema<'Transferred'>> {
    const body = { asset, amount, reference, ...(cost === undefined ? {} : { cost }) };
    return this.caller.call('POST', '/v1/deposits/requests', body, { repeatable: true });
  }

  /** Requests a withdrawal to a destination ID, which is optional if there is only one. Retries are idempotent. */
  async withdraw(
    asset: string,
    amount: string | number,
    destination?: string,
    reference = randomId(),
  ): Promise<Schema<'Transferred'>> {
    return this.caller.call('POST', '/v1/withdrawals', { asset, amount, destination, reference }, { repeatable: true });
  }

  /** Cancels a transfer that the bank has not sent yet. */
  async cancel(id: string): Promise<Transfer> {
    return this.caller.call('DELETE', `/v1/transfers/${id}`, undefined, { repeatable: true });
  }

  /** Freezes all withdrawals from an account or firm. Only an operator can lift the freeze. */
  async freeze(account: number): Promise<void> {
    await this.caller.call('PUT', `/v1/accounts/${account}/withdrawalFreeze`, { frozen: true }, { repeatable: true });
  }

  async destinations(): Promise<readonly Destination[]> {
    return (await this.caller.call('GET', '/v1/destinations')).destinations;
  }

  /** Adds a withdrawal destination. Requires a login session, because API keys cannot add destinations. */
  async addDestination(destination: Schema<'NewDestination'>): Promise<Destination> {
    return this.caller.call('POST', '/v1/destinations', destination, { repeatable: true });
  }

  async removeDestination(id: string): Promise<void> {
    await this.caller.call('DELETE', `/v1/destinations/${id}`, undefined, { repeatable: true });
  }
}
