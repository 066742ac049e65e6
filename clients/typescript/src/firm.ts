import { pathOf, type Caller, type Query } from './request.ts';
import { randomId } from './signature.ts';
import type { Answer, FirmAccounts, Schema, Side } from './types.ts';

/** The calls that take the parameter `account`. */
const OF_AN_ACCOUNT =
  /\/v1\/(orders?(\/.*)?|execution|events|account|positions|transfers|withdrawals|destinations(\/.*)?|deposits\/requests|reports\/.*)$/;

/** The accounts of the user's firm. */
export class Firm {
  /** The default account for subsequent requests and event streams. */
  account: number | undefined;

  private readonly caller: Caller;

  constructor(caller: Caller) {
    this.caller = caller;
  }

  /** Returns one page of the accounts that the user can access. `query` takes the GET /v1/accounts parameters. */
  async accounts(query: Query = {}): Promise<FirmAccounts> {
    return this.caller.call('GET', pathOf('/v1/accounts', query));
  }

  /** Allocates a block account's trades. Automatic retries never book an allocation twice. */
  async allocate(
    account: number,
    symbol: string,
    side: Side,
    parts: readonly (Omit<Schema<'NewAllocation'>, 'reference'> & { readonly reference?: string })[],
  ): Promise<Answer<'POST', '/v1/allocations'>['results']> {
    const body = { account, symbol, side, allocations: parts.map((part) => ({ reference: randomId(), ...part })) };
    return (await this.caller.call('POST', '/v1/allocations', body, { repeatable: true })).results;
  }

  /** Adds the default account to a request URL. */
  address(url: URL): URL {
    if (this.account !== undefined && OF_AN_ACCOUNT.test(url.pathname) && !url.searchParams.has('account')) {
      url.searchParams.set('account', String(this.account));
    }
    return url;
  }
}
