/*
 * Aliases for the API types in `contract.ts`, which is generated from the server's OpenAPI and AsyncAPI specifications.
 * Decimals are strings, and times are microseconds since the Unix epoch.
 */

import type { components, paths } from './contract.ts';

/** Looks up an API schema by name. */
export type Schema<Name extends keyof components['schemas']> = components['schemas'][Name];

export type Method = 'GET' | 'POST' | 'PUT' | 'DELETE';

/**
 * An endpoint's success response, such as `Answer<'GET', '/v1/orders/17'>`. It is `unknown` if the endpoint does not
 * exist or the path is not known at compile time.
 */
export type Answer<M extends Method, Target extends string> = Target extends `${infer Path}?${string}`
  ? Answer<M, Path>
  : Target extends `v1/${string}`
    ? Answer<M, `/${Target}`>
    : BodyOf<OperationOf<Target extends keyof paths ? Target : TemplateOf<Target>, Lowercase<M>>>;

/** The path of the contract, such as `/v1/orders/{id}`, that a path matches. */
type TemplateOf<Path, Template = keyof paths> = Template extends keyof paths
  ? Segments<Path> extends Segments<Template>
    ? Template
    : never
  : never;

type Segments<Path> = Path extends `${infer First}/${infer Rest}`
  ? [...Segments<First>, ...Segments<Rest>]
  : [Path extends `{${string}}` ? string : Path];

type OperationOf<Template, M> = Template extends keyof paths
  ? M extends keyof paths[Template]
    ? paths[Template][M]
    : never
  : never;

type BodyOf<Operation> = [Operation] extends [never]
  ? unknown
  : Operation extends { responses: infer Responses }
    ? Responses[keyof Responses & (200 | 201 | 202)] extends { content: { 'application/json': infer Body } }
      ? Body
      : unknown
    : unknown;

/** A type in which some optional fields are present. */
export type With<T, Present extends keyof T> = T & Required<Pick<T, Present>>;

export type Account = Schema<'Account'>;
export type Balance = Schema<'Balance'>;
export type BookMessage = Schema<'BookMessage'>;
export type Breach = Schema<'Breach'>;
export type Candle = Schema<'Candle'>;
export type ChatMessage = Schema<'ChatMessage'>;
export type ChatRoom = Schema<'ChatRoom'>;
export type Check = Schema<'Check'>;
export type Execution = Schema<'Execution'>;
export type Failover = Schema<'Failover'>;
export type FirmAccount = Schema<'FirmAccount'>;
export type FirmAccounts = Schema<'FirmAccounts'>;
export type HopBursts = Schema<'HopBursts'>;
export type HopLatency = Schema<'HopLatency'>;
/** An exchange-listed instrument. Unlike signal service instruments, it always has a base and a quote asset. */
export type Instrument = With<Schema<'Instrument'>, 'base' | 'quote'>;
export type Kill = Schema<'Kill'>;
export type KillOutcome = Schema<'KillOutcome'>;
export type Level = Schema<'Level'>;
export type LevelText = Schema<'LevelTuple'>;
export type Margin = Schema<'Margin'>;
export type MarketInstrument = With<Instrument, 'phase' | 'day'>;
export type MeterTotal = Schema<'MeterTotal'>;
export type Order = Schema<'Order'>;
export type OrderAnswer = Schema<'OrderAnswer'>;
export type OrderBook = Schema<'Book'>;
export type OrderChange = Schema<'Replacement'>;
export type PartitionOwner = Schema<'PartitionOwner'>;
export type Passage = Schema<'Passage'>;
export type Portfolio = Schema<'Positions'>;
export type Position = Schema<'Position'>;
export type PositionTotal = Schema<'PositionTotal'>;
export type StreamCount = Schema<'StreamCount'>;
export type SystemMap = Schema<'SystemMap'>;
export type SystemProcess = Schema<'SystemProcess'>;
export type Trade = Schema<'Trade'>;
export type WholeTrade = Schema<'WholeTrade'>;
export type Destination = Schema<'Destination'>;
export type Transfer = Schema<'Transfer'>;

export type Aggressor = Trade['aggressor'];
export type OrderType = Order['orderType'];
export type Role = Schema<'Tokens'>['role'];
export type Side = Order['side'];
export type TimeInForce = Order['timeInForce'];

/** Without an `orderType`, an order with a price is a limit order, and one without is a market order. */
export type NewOrder = Omit<Schema<'NewOrder'>, 'orderType'> & { readonly orderType?: OrderType };

/** The state of an open order, as derived from its events. */
export type OpenOrder = Omit<Order, 'filledQuantity' | 'status' | 'updateTime'>;

export type BatchCommand =
  | { readonly place: NewOrder }
  | { readonly replace: Schema<'BatchReplacement'> }
  | { readonly cancel: Schema<'BatchCancellation'> };

type Preview = Schema<'OrderPreview'>;

/** What an order would do now. Hidden quantity is not counted. */
export type OrderPreview =
  | (With<Preview, 'problem'> & { readonly accepted: false })
  | (With<Preview, Exclude<keyof Preview, 'problem' | 'averagePrice' | 'margin' | 'baseFee'>> & {
      readonly accepted: true;
    });

type Event = Schema<'AccountEvent'>;
type EventWith<Kind extends Event['event'], Present extends keyof Event> = With<
  Event,
  Present | 'orderId' | 'symbol' | 'side'
> & {
  readonly event: Kind;
};

type Amended = 'executionId' | 'match' | 'tradeTime' | 'revision' | 'reason' | 'before';

/** An order event. The event type determines which optional fields are present. */
export type AccountEvent =
  | EventWith<'accepted', 'orderType' | 'timeInForce' | 'postOnly' | 'quantity'>
  | EventWith<
      'executed',
      Exclude<
        keyof Execution,
        'id' | 'clientOrderId' | 'sellShort' | 'liquidation' | 'account' | 'amendment' | 'baseFee'
      >
    >
  | EventWith<'replaced', 'quantity' | 'remainingQuantity'>
  | EventWith<'trade-cancelled', Amended>
  | EventWith<'trade-corrected', Amended | Exclude<keyof Schema<'TradeTerms'>, 'baseFee'>>
  | EventWith<'triggered', never>
  | EventWith<'cancelled', 'quantity' | 'reason'>;

/** An event that changed balances: either an order event or a `balance` event. */
export type BalanceEvent = With<Event, 'balances'>;

/** The item type for each channel that supports symbol patterns. */
export interface ChannelItems {
  readonly states: Schema<'StateRow'>;
  readonly signals: Schema<'Signal'>;
  readonly news: Schema<'NewsItem'>;
  readonly trades: Trade & { readonly symbol: string };
}

/** Which signals a loop receives, and where it starts. */
export interface SignalOptions {
  /** Symbols, or patterns such as `BANK*`. The default is all symbols. */
  readonly symbols?: readonly string[];
  readonly engine?: string;
  /** A cursor, `oldest` for all retained signals, or `latest` (the default) for future ones. */
  readonly after?: string;
  /** Receives the cursor to store, after the loop has processed all signals up to it. A returned promise is awaited. */
  readonly checkpoint?: (cursor: string) => unknown;
  /** Called instead of throwing if the cursor has expired. The loop then continues with future signals. */
  readonly missed?: (() => void) | undefined;
}
