import { pathOf, type Caller, type Query } from './request.ts';
import { randomId } from './signature.ts';
import type { Side } from './types.ts';

/** The calls that take the parameter `account`. */
const OF_AN_ACCOUNT =
  /\/v1\/(orders?(\/.*)?|execution|events|account|positions|transfers|withdrawal|deposit\/request|reports\/.*)$/;

export interface FirmAccount {
  readonly account: number;
  readonly name: string;
  /** Whether the account allocates its trades to others. */
  readonly block: boolean;
  readonly closed: boolean;
}

/** A trader without a firm gets only an empty list. */
export interface FirmAccounts {
  readonly firm?: number;
  readonly name?: string;
  readonly role?: 'admin' | 'trader' | 'risk' | 'back-office' | 'viewer' | 'none';
  readonly accounts: readonly FirmAccount[];
  readonly next?: string;
}

export interface NewAllocation {
  /** An account of the firm, or another firm for a give-up. */
  readonly receiver: number;
  readonly quantity: string | number;
  readonly reference?: string;
}

export interface AllocationResult {
  readonly status: number;
  readonly allocation?: Readonly<Record<'id' | 'status' | 'quantity' | 'averagePrice' | 'value' | 'fee', string>>;
  readonly problem?: { readonly code: string; readonly detail: string };
}

/** The accounts of the user's firm. */
export class Firm {
  /** The account of all further calls and event streams that name none. */
  account: number | undefined;

  private readonly caller: Caller;

  constructor(caller: Caller) {
    this.caller = caller;
  }

  /** A page of the accounts that the user can read. `query` are the parameters of GET /v1/accounts. */
  async accounts(query: Query = {}): Promise<FirmAccounts> {
    return this.caller.call('GET', pathOf('/v1/accounts', query));
  }

  /** Allocates trades of a block account. Each part is booked once, even if the connection breaks. */
  async allocate(
    account: number,
    symbol: string,
    side: Side,
    parts: readonly NewAllocation[],
  ): Promise<readonly AllocationResult[]> {
    const body = { account, symbol, side, allocations: parts.map((part) => ({ reference: randomId(), ...part })) };
    return (await this.caller.call('POST', '/v1/allocations', body, { repeatable: true })).results;
  }

  /** Adds the chosen account to the address of a call. */
  address(url: URL): URL {
    if (this.account !== undefined && OF_AN_ACCOUNT.test(url.pathname) && !url.searchParams.has('account')) {
      url.searchParams.set('account', String(this.account));
    }
    return url;
  }
}
