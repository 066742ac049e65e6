/*
 * Answers and messages of the exchange as types: docs/reference/protocol/exchange-rest.md, exchange-ws.md and
 * marketdata-ws.md. Numbers are decimal texts. Times are microseconds since 1970 UTC.
 */

export type Role = 'trader' | 'operator' | 'auditor';
export type Side = 'buy' | 'sell';
export type OrderType = 'limit' | 'market' | 'stop' | 'stop-limit' | 'oco';
export type TimeInForce = 'gtc' | 'day' | 'gtd' | 'ioc' | 'fok' | 'fok-budget';

export interface Instrument {
  readonly symbol: string;
  readonly base: string;
  readonly quote: string;
  /** Absent if prices are not decimal numbers. */
  readonly tickSize?: string;
  readonly lotSize: string;
  readonly makerFeeBps?: number;
  readonly takerFeeBps?: number;
  readonly matchingPolicy?: 'price-time' | 'pro-rata' | 'price-size-time';
}

/** An instrument with the statistics of the day. Prices are absent before the first trade. */
export interface MarketInstrument extends Instrument {
  readonly phase: string;
  readonly day: {
    readonly last?: string;
    readonly previousClose?: string;
    readonly open?: string;
    readonly high?: string;
    readonly low?: string;
    readonly vwap?: string;
    readonly volume: string;
    readonly turnover: string;
    readonly trades: number;
  };
}

/** Fields of a new order. docs/concepts/orders.md explains them. */
export interface NewOrder {
  /** An account of the user's firm. */
  readonly account?: number;
  readonly symbol: string;
  readonly side: Side;
  readonly quantity?: string | number;
  /** An amount of money, in place of the quantity. */
  readonly amount?: string | number;
  /** Without a price, it is a market order. */
  readonly price?: string | number;
  readonly orderType?: OrderType;
  readonly timeInForce?: TimeInForce;
  readonly clientOrderId?: string;
  readonly [field: string]: unknown;
}

/** The fields of one-cancels-other, trailing stop and bracket orders, and of orders for an amount. */
export interface OrderOptions {
  readonly amount?: string;
  readonly stopLimitPrice?: string;
  readonly trailingDistance?: string;
  readonly trailingBps?: number;
  readonly takeProfitPrice?: string;
  readonly stopLossPrice?: string;
  readonly stopLossLimitPrice?: string;
  /** The bracket order whose shares this order sells. */
  readonly parentId?: string;
  readonly cancelOnDisconnect?: boolean;
}

/** An order. */
export interface Order extends OrderOptions {
  /** Only for accounts of firms. */
  readonly account?: number;
  readonly id: string;
  /** Absent if the order has none. */
  readonly clientOrderId?: string;
  readonly symbol: string;
  readonly side: Side;
  readonly orderType: OrderType;
  readonly timeInForce: TimeInForce;
  readonly postOnly: boolean;
  readonly price?: string;
  readonly stopPrice?: string;
  readonly displayQuantity?: string;
  readonly quantity: string;
  readonly remainingQuantity: string;
  /** Whether a trade has reached the stop price. */
  readonly triggered?: boolean;
  readonly creationTime: number;
}

/** The answer to the command that places an order. */
export interface OrderAnswer {
  readonly id: string;
  readonly quantity?: string;
  readonly filledQuantity?: string;
  readonly remainingQuantity?: string;
  readonly status?: 'new' | 'filled' | 'cancelled';
  readonly averagePrice?: string;
  readonly cancelReason?: string;
  readonly repeated?: boolean;
}

export interface Execution {
  readonly sequence: number;
  readonly time: number;
  readonly orderId: string;
  readonly symbol: string;
  readonly side: Side;
  readonly price: string;
  readonly quantity: string;
  readonly value: string;
  readonly fee: string;
  readonly liquidity: string;
}

export interface Balance {
  readonly asset: string;
  readonly available: string;
  readonly held: string;
}

export interface Account {
  readonly account: number;
  /** Only for accounts of firms. */
  readonly name?: string;
  readonly verification: string;
  readonly killed: boolean;
  readonly balances: readonly Balance[];
}

/** A deposit or a withdrawal. */
export interface Transfer {
  readonly id: string;
  readonly account: number;
  readonly type: 'deposit' | 'withdrawal';
  readonly status: 'requested' | 'approved' | 'paid' | 'refused';
  readonly asset: string;
  readonly amount: string;
  readonly reference: string;
  /** Microseconds since 1970 UTC. */
  readonly creationTime: number;
  readonly updateTime: number;
  readonly reason?: string;
  /** Id of the transfer that this one corrects. */
  readonly corrects?: string;
}

interface OfOrder {
  /** Only for accounts of firms. */
  readonly account?: number;
  readonly sequence: number;
  readonly time: number;
  readonly orderId: string;
  readonly clientOrderId?: string;
  readonly symbol: string;
  readonly side: Side;
}

/** An event of an order of the account. */
export type AccountEvent = OfOrder &
  (
    | (Pick<Order, 'orderType' | 'timeInForce' | 'postOnly' | 'price' | 'stopPrice' | 'displayQuantity' | 'quantity'> &
        OrderOptions & { readonly event: 'accepted' })
    | (Execution & { readonly event: 'executed'; readonly remainingQuantity: string })
    | {
        readonly event: 'replaced';
        readonly price?: string;
        readonly stopPrice?: string;
        readonly stopLimitPrice?: string;
        /** Whether the exchange changed the order, and not the account. */
        readonly automatic?: boolean;
        readonly quantity: string;
        readonly remainingQuantity: string;
      }
    | { readonly event: 'triggered' }
    | { readonly event: 'cancelled'; readonly quantity: string; readonly reason: string }
  );

export interface Level {
  readonly price: string;
  readonly quantity: string;
  readonly orders: number;
}

/** An order book, the best level of each side first. */
export interface OrderBook {
  readonly symbol: string;
  readonly phase: string;
  readonly sequence: number;
  readonly time: number;
  readonly bids: readonly Level[];
  readonly asks: readonly Level[];
}

export interface Candle {
  readonly start: number;
  readonly open: string;
  readonly high: string;
  readonly low: string;
  readonly close: string;
  readonly volume: string;
  readonly turnover: string;
  readonly trades: number;
}

export type LevelText = readonly [price: string, quantity: string, orders: number];

/**
 * The order book in the WebSocket of market data: as a whole, or the changes since the sequence `previous`. In a
 * change, a quantity of 0 removes the level.
 */
export interface BookMessage {
  readonly symbol: string;
  readonly depth: number;
  readonly previous?: number;
  readonly sequence: number;
  readonly time: number;
  readonly phase: string;
  /** With a whole book only. */
  readonly tickSize?: string;
  readonly lotSize?: string;
  /** Number of changes that the server left out before this whole book, because the client was slow. */
  readonly conflated?: number;
  /** The hash that the exchange's core computed of its best `levels` at this sequence. */
  readonly hash?: { readonly levels: number; readonly value: string };
  /** During an auction only. */
  readonly auction?: { readonly price: string; readonly volume: string; readonly surplus: string };
  readonly bids: readonly LevelText[];
  readonly asks: readonly LevelText[];
}

export type Aggressor = 'buy' | 'sell' | 'auction';

/** A trade of the exchange. */
export interface Trade {
  readonly id: string;
  readonly time: number;
  readonly price: string;
  readonly quantity: string;
  readonly aggressor: Aggressor;
}

/**
 * The state of an instrument. The further columns are those of docs/concepts/analysis.md. Unknown values are absent.
 */
export interface AnalysisState {
  readonly symbol: string;
  readonly sequence: number;
  readonly time: number;
  readonly last?: string;
  readonly [column: string]: string | number | undefined;
}

/** An engine has put an instrument into another class. The strength is in 1/10,000. */
export interface AnalysisSignal {
  readonly symbol: string;
  readonly sequence: number;
  readonly time: number;
  readonly engine: string;
  readonly version: string;
  readonly class: string;
  readonly strength: number;
  readonly price?: string;
}

/** The items of each channel that takes patterns. */
export interface ChannelItems {
  readonly states: AnalysisState;
  readonly signals: AnalysisSignal;
  readonly news: { readonly symbols: readonly string[]; readonly time: number; readonly headline: string };
  readonly trades: Trade & { readonly symbol: string };
}
