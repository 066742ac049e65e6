# The WebSockets of Bourse. The servers check each message of a client against its payload here, and serve this
# document at /asyncapi.json, together with the schemas that it takes from openapi.yaml.
asyncapi: 3.0.0
info:
  title: Bourse WebSockets
  version: 1.0.0
  description: >-
    Each message is one JSON object in a text frame, identified by its type field. Prices and quantities are decimal strings, and times
    are microseconds since 1970 UTC, as in the REST API (/openapi.json). Only the page channel differs. The server rejects fields that it
    does not know. A client must ignore unknown fields and messages, because later versions may add them. Actions are from the server's view.
    On a private service, the handshake of every channel except account needs a bearer token, an API key signature, or the query
    parameter access_token. If that session or key is revoked, the server drops the connection without a close frame.
  license:
    name: Apache-2.0
defaultContentType: application/json
servers:
  run:
    host: localhost:8080
    protocol: ws
    description: Address of ./bourse run

channels:
  account:
    address: /v1/stream
    x-group: gateway
    title: Orders and their events
    description: >-
      A client logs in, subscribes to its account's events, and can call any gateway endpoint. The server closes a connection with
      1003 after a binary message, 1013 if a newer connection needs the place,
      4001 without a login in 10 s, 4002 when the session or key has ended, 4008 if the client reads too slowly,
      and 4009 if a client that cancels on disconnect sends nothing in time.
    messages:
      login:
        summary: Logs in with an access token, or with a signature for GET /v1/stream. Resend it before the token expires
        payload:
          type: object
          additionalProperties: false
          required: [type]
          properties:
            type: {type: string, enum: [login]}
            id: {$ref: '#/components/schemas/MessageId'}
            token: {type: string, minLength: 1, maxLength: 1024, description: Access token. Not needed with a signature}
            key: {type: string, minLength: 1, maxLength: 64, description: Same as the header Bourse-Key}
            timestamp: {$ref: 'openapi.yaml#/components/schemas/Whole', description: 'an integer: same as the header Bourse-Timestamp'}
            nonce: {type: string, minLength: 1, maxLength: 64, description: Same as the header Bourse-Nonce}
            signature: {type: string, minLength: 1, maxLength: 128, description: Same as the header Bourse-Signature}
        examples:
          - payload: {type: login, id: '1', token: eyJ...}
      subscribe:
        summary: Subscribes to account events, optionally resuming after a sequence
        payload:
          type: object
          additionalProperties: false
          required: [type]
          properties:
            type: {type: string, enum: [subscribe]}
            id: {$ref: '#/components/schemas/MessageId'}
            after: {$ref: 'openapi.yaml#/components/schemas/Whole', description: 'an integer: the sequence of the last event received'}
            timeline: {type: integer, format: int64, minimum: 1, maximum: 500, description: 'The timeline from your last subscription response. If set, a sequence lost in a restore is rejected'}
            account: {type: integer, format: int64, minimum: 1, maximum: 4194303, description: Only this account of your firm}
            balances: {type: boolean, description: Also sends balance updates}
        examples:
          - payload: {type: subscribe, id: '2', after: 1042}
      unsubscribe:
        summary: Unsubscribes from account events
        payload:
          type: object
          additionalProperties: false
          required: [type]
          properties:
            type: {type: string, enum: [unsubscribe]}
            id: {$ref: '#/components/schemas/MessageId'}
      cancelOnDisconnect:
        summary: Enables cancel on disconnect for subsequent orders on this connection
        payload:
          type: object
          additionalProperties: false
          required: [type]
          properties:
            type: {type: string, enum: [cancel-on-disconnect]}
            id: {$ref: '#/components/schemas/MessageId'}
            seconds: {type: integer, format: int64, minimum: 5, maximum: 300, default: 10, description: Client idle timeout}
      call:
        summary: Calls a gateway endpoint, with the same parameters and body as over HTTP
        payload:
          type: object
          additionalProperties: false
          required: [type, call]
          properties:
            type: {type: string, enum: [call]}
            id: {$ref: '#/components/schemas/MessageId'}
            call: {type: string, minLength: 1, maxLength: 64, description: The endpoint's operationId}
            parameters: {type: object, description: Path and query parameters}
            body: {type: object}
            code: {type: string, minLength: 1, maxLength: 64, description: Same as the header Bourse-Code}
        examples:
          - payload: {type: call, id: '3', call: placeOrder, body: {symbol: AERO01, side: buy, orderType: limit, price: '10.05', quantity: '3'}}
          - payload: {type: call, id: '4', call: cancelOrder, parameters: {id: '17'}}
      ping: {$ref: '#/components/messages/ping'}
      answer: {$ref: '#/components/messages/answer'}
      problem: {$ref: '#/components/messages/problem'}
      pong: {$ref: '#/components/messages/pong'}
      event:
        summary: An order or balance update. Events arrive once and in order, before or after the response to their request
        payload:
          allOf:
            - {type: object, required: [type], properties: {type: {type: string, enum: [event]}}}
            - {$ref: 'openapi.yaml#/components/schemas/AccountEvent'}
      heartbeat:
        summary: Sent every second while subscribed
        payload:
          type: object
          required: [type, time, sequence]
          properties:
            type: {type: string, enum: [heartbeat]}
            time: {$ref: 'openapi.yaml#/components/schemas/Timestamp'}
            sequence: {type: integer, format: int64, description: The client has all events up to this sequence}

  marketData:
    address: /v1/marketdata/stream
    x-group: marketdata
    title: Order books, trades and candles of the exchange
    description: >-
      Up to 5 book levels are available without login. The server queues nothing for a slow client: it sends a snapshot instead of updates,
      and reports missed trades. It closes a connection with 1003 after a binary message, 1013 if a newer connection needs the place,
      4002 when the token for deeper books has expired,
      and 4008 if the client reads nothing for 30 s.
    messages:
      login:
        summary: Allows up to 50 levels of a book
        payload:
          type: object
          additionalProperties: false
          required: [type, token]
          properties:
            type: {type: string, enum: [login]}
            id: {$ref: '#/components/schemas/MessageId'}
            token: {type: string, minLength: 1, maxLength: 1024, description: Access token or entitlement key}
      subscription:
        summary: Subscribes to or unsubscribes from market data
        payload:
          type: object
          additionalProperties: false
          required: [type, channel, symbol]
          properties:
            type: {type: string, enum: [subscribe, unsubscribe]}
            id: {$ref: '#/components/schemas/MessageId'}
            channel: {type: string, enum: [book, trades, candles]}
            symbol: {$ref: '#/components/schemas/SymbolPattern'}
            depth: {type: integer, format: int64, minimum: 1, maximum: 50, default: 5, description: Price levels on each side of a book}
            resolution: {type: integer, format: int64, enum: [1, 60, 300, 3600, 86400, 604800, 2592000], default: 60, description: Length of a candle in seconds}
        examples:
          - payload: {type: subscribe, id: '1', channel: book, symbol: AERO01, depth: 5}
          - payload: {type: subscribe, id: '2', channel: trades, symbol: AERO*}
      ping: {$ref: '#/components/messages/ping'}
      answer: {$ref: '#/components/messages/answer'}
      problem: {$ref: '#/components/messages/problem'}
      pong: {$ref: '#/components/messages/pong'}
      book:
        summary: An order book snapshot. Sent first, and again after updates were conflated
        payload:
          allOf:
            - {type: object, required: [type, tickSize, lotSize], properties: {type: {type: string, enum: [book]}}}
            - {$ref: '#/components/schemas/BookMessage'}
      change:
        summary: An incremental update, with the levels that changed since the previous sequence
        payload:
          allOf:
            - {type: object, required: [type, previous], properties: {type: {type: string, enum: [change]}}}
            - {$ref: '#/components/schemas/BookMessage'}
      trades:
        summary: New trades of an instrument, oldest first
        payload:
          type: object
          required: [type, symbol, trades]
          properties:
            type: {type: string, enum: [trades]}
            symbol: {type: string}
            trades: {type: array, items: {$ref: 'openapi.yaml#/components/schemas/Trade'}}
      amended:
        summary: An operator busted or corrected a trade
        payload:
          type: object
          required: [type, symbol, match, sequence, time, tradeTime, oldPrice, oldQuantity]
          properties:
            type: {type: string, enum: [trade-cancelled, trade-corrected]}
            symbol: {type: string}
            match: {type: string, description: The trade ID}
            sequence: {type: integer, format: int64}
            time: {$ref: 'openapi.yaml#/components/schemas/Timestamp'}
            tradeTime: {$ref: 'openapi.yaml#/components/schemas/Timestamp'}
            oldPrice: {$ref: 'openapi.yaml#/components/schemas/DecimalText'}
            oldQuantity: {$ref: 'openapi.yaml#/components/schemas/DecimalText'}
            price: {$ref: 'openapi.yaml#/components/schemas/DecimalText', description: Only for a correction}
            quantity: {$ref: 'openapi.yaml#/components/schemas/DecimalText', description: Only for a correction}
      candle:
        summary: A candle. Updates are sent until it is complete
        payload:
          allOf:
            - type: object
              required: [type, symbol, resolution, complete]
              properties:
                type: {type: string, enum: [candle]}
                symbol: {type: string}
                resolution: {type: integer, format: int64, description: Length in seconds}
                complete: {type: boolean, description: Whether the candle is final}
            - {$ref: 'openapi.yaml#/components/schemas/Candle'}
      symbolChanged:
        summary: The instrument was renamed. All further messages use its current symbol
        payload:
          type: object
          required: [type, symbol, formerSymbols]
          properties:
            type: {type: string, enum: [symbol-changed]}
            symbol: {type: string}
            formerSymbols: {type: array, items: {type: string}, description: Oldest first}
      missed: {$ref: '#/components/messages/missed'}

  analysis:
    address: /v1/analysis/stream
    x-group: web
    title: States, signals and news
    description: A slow client gets the latest state of each instrument, and a count of missed news items. Signals resume from a cursor.
    messages:
      subscription:
        summary: Subscribes to or unsubscribes from states, signals or news. Requires either symbol or symbols
        payload:
          type: object
          additionalProperties: false
          required: [type, channel]
          properties:
            type: {type: string, enum: [subscribe, unsubscribe]}
            id: {$ref: '#/components/schemas/MessageId'}
            channel: {type: string, enum: [states, signals, news]}
            symbol: {$ref: '#/components/schemas/SymbolPattern'}
            symbols: {type: array, minItems: 1, maxItems: 200, items: {$ref: '#/components/schemas/SymbolPattern'}}
            engine: {type: string, pattern: '^[A-Za-z0-9._-]{1,64}$', description: Only signals of this engine}
            after: {type: string, minLength: 1, maxLength: 30000, description: 'Where signals start: a cursor, oldest, or latest (the default)'}
        examples:
          - payload: {type: subscribe, id: '1', channel: states, symbol: BANK*}
      ping: {$ref: '#/components/messages/ping'}
      answer: {$ref: '#/components/messages/answer'}
      problem: {$ref: '#/components/messages/problem'}
      pong: {$ref: '#/components/messages/pong'}
      states:
        summary: The latest states of the instruments that have changed
        payload:
          type: object
          required: [type, states]
          properties:
            type: {type: string, enum: [states]}
            states: {type: array, items: {$ref: '#/components/schemas/StateRow'}}
      signals:
        summary: New signals, in order for each instrument and engine
        payload:
          type: object
          required: [type, signals]
          properties:
            type: {type: string, enum: [signals]}
            signals: {type: array, items: {$ref: 'openapi.yaml#/components/schemas/Signal'}}
      cursor:
        summary: The cursor has moved past signals that the client has not selected. Sent at most once a second
        payload:
          type: object
          required: [type, cursor]
          properties:
            type: {type: string, enum: [cursor]}
            cursor: {type: string}
      news:
        summary: New items that name a matching symbol
        payload:
          type: object
          required: [type, news]
          properties:
            type: {type: string, enum: [news]}
            news: {type: array, items: {$ref: 'openapi.yaml#/components/schemas/NewsItem'}}
      missed: {$ref: '#/components/messages/missed'}

  page:
    address: /eventbus/websocket
    title: Web UI feed
    description: >-
      The Vert.x event bus bridge, also available over SockJS at /eventbus. It is internal to the web UI and changes with it, so
      programs should use the analysis channel. Prices and sizes are integers with the decimals of their instrument, and times are
      milliseconds since 1970 UTC. The UI registers an address, sends its view, and then gets 1 to 10 frames a second.
    messages:
      register:
        summary: Registers the frame address. Unregistering it closes the connection
        payload:
          type: object
          required: [type, address]
          properties:
            type: {type: string, enum: [register, unregister]}
            address: {type: string, pattern: '^frames\.[0-9a-f-]{36}$', description: 'frames. and a random UUID, which is the client of all requests'}
      request:
        summary: Describes all visible panels, or acknowledges frames
        payload:
          type: object
          required: [type, address, body]
          properties:
            type: {type: string, enum: [send]}
            address: {type: string, enum: [bourse.view]}
            replyAddress: {type: string, description: Reply address. If omitted only errors get a reply}
            body:
              oneOf:
                - {$ref: '#/components/schemas/PageView'}
                - type: object
                  required: [op, client, sequence]
                  properties:
                    op: {type: string, enum: [acknowledge]}
                    client: {type: string}
                    sequence: {type: integer, format: int64, description: Acknowledges all frames up to this one. At most 15 can be unacknowledged}
      ping:
        summary: Gets no response
        payload: {type: object, required: [type], properties: {type: {type: string, enum: [ping]}}}
      frame:
        summary: An incremental update of the view
        payload:
          type: object
          required: [type, address, body]
          properties:
            type: {type: string, enum: [rec]}
            address: {type: string}
            body: {$ref: '#/components/schemas/PageFrame'}
      reply:
        summary: A request was accepted
        payload:
          type: object
          required: [type, address, body]
          properties:
            type: {type: string, enum: [rec]}
            address: {type: string, description: The replyAddress of the request}
            body: {type: object, required: [ok], properties: {ok: {type: boolean}}}
      failure:
        summary: A message was rejected. If it had no replyAddress, the failure has only the body
        payload:
          type: object
          required: [type]
          properties:
            type: {type: string, enum: [err]}
            body: {type: string}
            address: {type: string, description: The replyAddress of the request}
            failureCode: {type: integer, enum: [400, 403], description: '400 for an invalid value, 403 for a message that is not allowed'}
            failureType: {type: string, enum: [RECIPIENT_FAILURE]}
            message: {type: string}

operations:
  accountRequests:
    action: receive
    channel: {$ref: '#/channels/account'}
    messages:
      - {$ref: '#/channels/account/messages/login'}
      - {$ref: '#/channels/account/messages/subscribe'}
      - {$ref: '#/channels/account/messages/unsubscribe'}
      - {$ref: '#/channels/account/messages/cancelOnDisconnect'}
      - {$ref: '#/channels/account/messages/call'}
      - {$ref: '#/channels/account/messages/ping'}
  accountMessages:
    action: send
    channel: {$ref: '#/channels/account'}
    messages:
      - {$ref: '#/channels/account/messages/answer'}
      - {$ref: '#/channels/account/messages/problem'}
      - {$ref: '#/channels/account/messages/pong'}
      - {$ref: '#/channels/account/messages/event'}
      - {$ref: '#/channels/account/messages/heartbeat'}
  marketDataRequests:
    action: receive
    channel: {$ref: '#/channels/marketData'}
    messages:
      - {$ref: '#/channels/marketData/messages/login'}
      - {$ref: '#/channels/marketData/messages/subscription'}
      - {$ref: '#/channels/marketData/messages/ping'}
  marketDataMessages:
    action: send
    channel: {$ref: '#/channels/marketData'}
    messages:
      - {$ref: '#/channels/marketData/messages/answer'}
      - {$ref: '#/channels/marketData/messages/problem'}
      - {$ref: '#/channels/marketData/messages/pong'}
      - {$ref: '#/channels/marketData/messages/book'}
      - {$ref: '#/channels/marketData/messages/change'}
      - {$ref: '#/channels/marketData/messages/trades'}
      - {$ref: '#/channels/marketData/messages/amended'}
      - {$ref: '#/channels/marketData/messages/candle'}
      - {$ref: '#/channels/marketData/messages/symbolChanged'}
      - {$ref: '#/channels/marketData/messages/missed'}
  analysisRequests:
    action: receive
    channel: {$ref: '#/channels/analysis'}
    messages:
      - {$ref: '#/channels/analysis/messages/subscription'}
      - {$ref: '#/channels/analysis/messages/ping'}
  analysisMessages:
    action: send
    channel: {$ref: '#/channels/analysis'}
    messages:
      - {$ref: '#/channels/analysis/messages/answer'}
      - {$ref: '#/channels/analysis/messages/problem'}
      - {$ref: '#/channels/analysis/messages/pong'}
      - {$ref: '#/channels/analysis/messages/states'}
      - {$ref: '#/channels/analysis/messages/signals'}
      - {$ref: '#/channels/analysis/messages/cursor'}
      - {$ref: '#/channels/analysis/messages/news'}
      - {$ref: '#/channels/analysis/messages/missed'}
  pageRequests:
    action: receive
    channel: {$ref: '#/channels/page'}
    messages:
      - {$ref: '#/channels/page/messages/register'}
      - {$ref: '#/channels/page/messages/request'}
      - {$ref: '#/channels/page/messages/ping'}
  pageMessages:
    action: send
    channel: {$ref: '#/channels/page'}
    messages:
      - {$ref: '#/channels/page/messages/frame'}
      - {$ref: '#/channels/page/messages/reply'}
      - {$ref: '#/channels/page/messages/failure'}

components:
  messages:
    ping:
      summary: Requests a pong, which shows that the connection is alive
      payload:
        type: object
        additionalProperties: false
        required: [type]
        properties:
          type: {type: string, enum: [ping]}
          id: {$ref: '#/components/schemas/MessageId'}
    pong:
      summary: The response to a ping
      correlationId: {location: $message.payload#/id}
      payload:
        type: object
        required: [type, id]
        properties:
          type: {type: string, enum: [pong]}
          id: {type: string, description: 'The id of the ping, or empty'}
    answer:
      summary: A request succeeded. Responses can arrive out of order
      correlationId: {location: $message.payload#/id}
      payload:
        type: object
        required: [type, id, status, body]
        properties:
          type: {type: string, enum: [answer]}
          id: {type: string, description: 'The id of the message, or empty'}
          status: {type: integer, format: int64, description: HTTP status code}
          body:
            type: object
            description: >-
              For a call, the REST response body. A login gets user and role, or the largest depth. A subscription gets the sequence after
              which events follow, or the number of matching instruments of the analysis. A signal subscription also gets its starting cursor.
    problem:
      summary: A message was rejected
      correlationId: {location: $message.payload#/id}
      payload:
        type: object
        required: [type, id, problem]
        properties:
          type: {type: string, enum: [problem]}
          id: {type: string, description: 'The id of the message, or empty'}
          problem: {$ref: 'openapi.yaml#/components/schemas/Problem'}
          retryAfter: {type: integer, format: int64, description: Seconds to wait before the next attempt}
    missed:
      summary: Items were dropped because the client was slow. The field named after the channel has the count. Fetch them over REST
      payload:
        type: object
        required: [type, channel]
        properties:
          type: {type: string, enum: [missed]}
          channel: {type: string, enum: [trades, news]}
          symbol: {type: string, description: Only for trades}
          trades: {type: integer, format: int64}
          news: {type: integer, format: int64}
      examples:
        - payload: {type: missed, channel: news, news: 120}

  schemas:
    MessageId:
      description: a client-assigned string of up to 64 characters, echoed in the response
      type: string
      maxLength: 64
    SymbolPattern:
      description: a symbol or a pattern of 1 to 64 characters, in which * stands for any characters and ? for one
      type: string
      pattern: '^[ -~]{1,64}$'
    BookMessage:
      description: An order book snapshot or update. In an update, quantity 0 removes a level
      type: object
      required: [symbol, depth, sequence, time, phase, bids, asks]
      properties:
        symbol: {type: string}
        depth: {type: integer, format: int64}
        previous: {type: integer, format: int64, description: Sequence of the book to which an update applies}
        sequence: {type: integer, format: int64, description: Version of the book}
        time: {$ref: 'openapi.yaml#/components/schemas/Timestamp'}
        phase: {$ref: 'openapi.yaml#/components/schemas/Phase'}
        haltReason: {type: string, enum: [circuit-breaker], description: Missing unless the circuit breaker has halted the instrument}
        tickSize: {$ref: 'openapi.yaml#/components/schemas/DecimalText', description: Only in a snapshot. The hash counts prices in it}
        tickTable: {$ref: 'openapi.yaml#/components/schemas/TickTable', description: 'In a snapshot, if not every multiple of tickSize is allowed'}
        lotSize: {$ref: 'openapi.yaml#/components/schemas/DecimalText', description: Only in a snapshot}
        conflated: {type: integer, format: int64, description: Number of updates that were conflated into this snapshot}
        hash:
          description: The exchange core's hash of the top levels at this sequence
          type: object
          required: [levels, value]
          properties:
            levels: {type: integer, format: int64}
            value: {type: string, pattern: '^[0-9a-f]{8}$'}
        auction:
          description: Result of the auction if it ended now. Missing outside auctions
          type: object
          required: [price, volume, surplus]
          properties:
            price: {$ref: 'openapi.yaml#/components/schemas/DecimalText'}
            volume: {$ref: 'openapi.yaml#/components/schemas/DecimalText'}
            surplus: {$ref: 'openapi.yaml#/components/schemas/DecimalText', description: Quantity that would remain. Negative for sell orders}
        bids: {type: array, items: {$ref: '#/components/schemas/LevelTuple'}, description: Highest price first}
        asks: {type: array, items: {$ref: '#/components/schemas/LevelTuple'}, description: Lowest price first}
    LevelTuple:
      description: 'Price, quantity and number of orders'
      type: array
      minItems: 3
      maxItems: 3
      items: [{$ref: 'openapi.yaml#/components/schemas/DecimalText'}, {$ref: 'openapi.yaml#/components/schemas/DecimalText'}, {type: integer, format: int64}]
    StateRow:
      description: The state of an instrument, with the columns of states.csv. Unknown values are missing
      type: object
      required: [symbol, sequence, time]
      properties:
        symbol: {type: string}
        sequence: {type: integer, format: int64}
        time: {$ref: 'openapi.yaml#/components/schemas/Timestamp'}
        last: {$ref: 'openapi.yaml#/components/schemas/DecimalText'}
      additionalProperties: {type: [string, number]}
    PageView:
      description: Replaces the previous view. A window or chart that keeps its id gets only what it does not have yet
      type: object
      required: [op, client]
      properties:
        op: {type: string, enum: [view]}
        client: {type: string}
        windows:
          type: array
          maxItems: 32
          items:
            description: A range of the rows that match a search, or the rows of symbols
            type: object
            required: [id]
            properties:
              id: {type: integer}
              search: {type: string, maxLength: 32}
              sort: {type: string, enum: [symbol, last, change, volume, turnover, time]}
              currency: {type: string}
              descending: {type: boolean}
              offset: {type: integer, minimum: 0}
              limit: {type: integer, minimum: 0, maximum: 200}
              symbols: {type: array, maxItems: 200, items: {type: string}}
        charts:
          type: array
          maxItems: 16
          items:
            type: object
            required: [id, symbol, period]
            properties:
              id: {type: integer}
              symbol: {type: string}
              period: {type: string, description: Such as 5m or 500t}
              indicators: {type: string, description: 'Up to 8, such as rsi:14,sma:20'}
        signals: {type: boolean}
        neutral: {type: boolean, description: "Whether signals include the returns to an engine's normal class"}
        summary: {type: boolean}
    PageFrame:
      type: object
      required: [type, sequence, time, skipped, live]
      properties:
        type: {type: string, enum: [frame]}
        sequence: {type: integer, format: int64, description: '1, 2, 3 and so on, without gaps'}
        time: {type: integer, format: int64, description: Server time in milliseconds}
        skipped: {type: integer, format: int64, description: Frames that were skipped because the browser was slow}
        live: {type: boolean, description: False while the feed is delayed}
        windows:
          type: array
          items:
            type: object
            required: [id, total, offset, instruments]
            properties:
              id: {type: integer}
              total: {type: integer}
              offset: {type: integer}
              instruments:
                type: array
                items:
                  description: 'Id, symbol, decimals of prices and decimals of sizes'
                  type: array
                  minItems: 4
                  maxItems: 4
                  items: [{type: integer}, {type: string}, {type: integer}, {type: integer}]
        rows:
          type: array
          items:
            description: >-
              Id, time, last, volume, the class of the latest signal unless it is neutral, high, low and previous close. A row ends after
              the volume or the class if the rest has not changed. Unknown values are null
            type: array
            minItems: 4
            maxItems: 8
            items: {type: [integer, string, 'null']}
        charts:
          type: array
          items:
            type: object
            required: [id]
            properties:
              id: {type: integer}
              symbol: {type: string}
              period: {type: string}
              error: {type: string, description: Why there are no bars}
              replace: {type: boolean, description: 'Whether the bars replace all earlier ones, and not only those with the same start'}
              priceDecimals: {type: integer}
              sizeDecimals: {type: integer}
              indicators:
                type: array
                items:
                  type: object
                  required: [name, unit, columns]
                  properties:
                    name: {type: string}
                    unit: {type: string, enum: [price, distance, percent, volume]}
                    columns: {type: array, items: {type: string}}
              bars:
                type: array
                items:
                  description: 'Start, open, high, low, close, volume, trades, buy volume, sell volume, vwap, and the columns of the indicators'
                  type: array
                  minItems: 7
                  items: {type: [number, 'null']}
        signals:
          type: array
          items:
            description: 'Sequence, time, symbol, engine, version, class, reason, price or null, decimals of the price, and true if it is neutral'
            type: array
            minItems: 9
            maxItems: 10
            items: {type: [integer, string, boolean, 'null']}
        signalsSkipped: {type: integer, format: int64}
        summary:
          description: The whole market, once a second. Changes are basis points since the previous close
          type: object
          required: [tradesPerSecond, instruments, advancing, declining]
          properties:
            tradesPerSecond: {type: integer, format: int64}
            instruments: {type: integer}
            advancing: {type: integer}
            declining: {type: integer}
            session: {type: string, enum: [pre-market, regular, after-hours, closed]}
            lastTick: {type: integer, format: int64, description: Event time of the latest tick in milliseconds}
            dayStart: {type: integer, format: int64, description: Start of that tick's date in milliseconds}
            barMinutes: {type: integer, description: "The feed's period in minutes: 0 for ticks, and 1440 for daily bars"}
            companiesHash: {type: integer, description: Changes when /v1/analysis/companies changes}
            index:
              type: object
              required: [level, change]
              properties:
                level: {type: integer, format: int64, description: In 1/100}
                change: {type: integer, format: int64}
            best: {$ref: '#/components/schemas/PageMover'}
            worst: {$ref: '#/components/schemas/PageMover'}
    PageMover:
      type: object
      required: [symbol, change]
      properties:
        symbol: {type: string}
        change: {type: integer, format: int64}
