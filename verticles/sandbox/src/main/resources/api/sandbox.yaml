openapi: 3.1.0
info:
  title: The calls that drive a Bourse sandbox
  version: '1'
  description: >-
    These calls exist only in a sandbox. Each is answered once all APIs show its effect.
    docs/guides/sandbox.md explains them. Steps wait for the strategies that follow the WebSocket
    /v1/sandbox/clock, which docs/reference/protocol/strategy.md describes.
security:
  - token: []
paths:
  /v1/sandbox:
    get:
      operationId: state
      summary: The clock, the seed, the saves and the traders
      responses:
        '200': {$ref: '#/components/responses/State'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/sandbox/ready:
    get:
      operationId: ready
      summary: Answers once the sandbox takes orders
      security: []
      responses:
        '200': {description: '{"ready": true}'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/sandbox/openapi.json:
    get:
      operationId: contract
      summary: This contract
      security: []
      responses:
        '200': {description: 'The contract as JSON'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/sandbox/pause:
    post:
      operationId: pause
      summary: Stops the market's time. Orders are still served
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/NoFields'}}}}
      responses:
        '200': {$ref: '#/components/responses/State'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/sandbox/resume:
    post:
      operationId: resume
      summary: Lets the market's time pass again
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/NoFields'}}}}
      responses:
        '200': {$ref: '#/components/responses/State'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/sandbox/step:
    post:
      operationId: step
      summary: Lets a time pass as fast as possible
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [duration]
              properties:
                duration: {$ref: '#/components/schemas/Duration'}
      responses:
        '200': {$ref: '#/components/responses/State'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/sandbox/speed:
    post:
      operationId: speed
      summary: Sets the seconds of the market in one of the wall clock, from 0.01 to 1000
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [speed]
              properties:
                speed: {$ref: '#/components/schemas/Decimal'}
      responses:
        '200': {$ref: '#/components/responses/State'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/sandbox/open:
    post:
      operationId: open
      summary: Runs to the end of the next opening auction
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/NoFields'}}}}
      responses:
        '200': {$ref: '#/components/responses/State'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/sandbox/close:
    post:
      operationId: close
      summary: Runs to the end of the next closing auction
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/NoFields'}}}}
      responses:
        '200': {$ref: '#/components/responses/State'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/sandbox/save:
    post:
      operationId: save
      summary: Keeps the present state under a name
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [name]
              properties:
                name: {$ref: '#/components/schemas/Name'}
      responses:
        '200': {$ref: '#/components/responses/State'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/sandbox/restore:
    post:
      operationId: restore
      summary: Goes back to a save
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [name]
              properties:
                name: {$ref: '#/components/schemas/Name'}
      responses:
        '200': {$ref: '#/components/responses/State'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/sandbox/reset:
    post:
      operationId: reset
      summary: Goes back to the start, with the first seed or another one
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                seed: {type: integer, format: int64}
      responses:
        '200': {$ref: '#/components/responses/State'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/sandbox/balance:
    post:
      operationId: balance
      summary: Sets what a trader has available of an asset
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [trader, asset, amount]
              properties:
                trader: {$ref: '#/components/schemas/Name'}
                asset: {$ref: '#/components/schemas/Symbol'}
                amount: {$ref: '#/components/schemas/Decimal'}
      responses:
        '200': {$ref: '#/components/responses/State'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/sandbox/credit:
    post:
      operationId: credit
      summary: Lets a trader borrow money and shares up to an amount of a currency
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [trader, asset, amount]
              properties:
                trader: {$ref: '#/components/schemas/Name'}
                asset: {$ref: '#/components/schemas/Symbol'}
                amount: {$ref: '#/components/schemas/Decimal'}
      responses:
        '200': {$ref: '#/components/responses/State'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/sandbox/news:
    post:
      operationId: news
      summary: Publishes a headline, with which the price may jump
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [symbol, headline]
              properties:
                symbol: {$ref: '#/components/schemas/Symbol'}
                headline: {type: string, pattern: '^(?=.*\S)[^\x00-\x1f]{1,200}$', description: a line of up to 200 characters}
                percent: {$ref: '#/components/schemas/Decimal'}
      responses:
        '200': {$ref: '#/components/responses/State'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/sandbox/halt:
    post:
      operationId: halt
      summary: Halts an instrument, for some of the market's time or until unhalt
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [symbol]
              properties:
                symbol: {$ref: '#/components/schemas/Symbol'}
                duration: {$ref: '#/components/schemas/Duration'}
      responses:
        '200': {$ref: '#/components/responses/State'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/sandbox/unhalt:
    post:
      operationId: unhalt
      summary: Ends a halt at once
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [symbol]
              properties:
                symbol: {$ref: '#/components/schemas/Symbol'}
      responses:
        '200': {$ref: '#/components/responses/State'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/sandbox/jump:
    post:
      operationId: jump
      summary: Moves a price at once, by -90 to 1000 percent
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [symbol, percent]
              properties:
                symbol: {$ref: '#/components/schemas/Symbol'}
                percent: {$ref: '#/components/schemas/Decimal'}
      responses:
        '200': {$ref: '#/components/responses/State'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/sandbox/faults:
    post:
      operationId: setFaults
      summary: Replaces the faults of a trader by those of a seed or a script
      description: >-
        Faults with the event start change the account at once, and the answer comes when all APIs show that. If their
        symbol or quantity cannot be used, the call fails and the old script stays.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [trader]
              properties:
                trader: {$ref: '#/components/schemas/Name'}
                seed: {type: integer, format: int64}
                script: {$ref: '#/components/schemas/Script'}
      responses:
        '200':
          description: The script, with all defaults filled in
          content:
            application/json:
              schema:
                type: object
                required: [script]
                properties:
                  script: {$ref: '#/components/schemas/Script'}
        default: {$ref: '#/components/responses/Problem'}
    get:
      operationId: firedFaults
      summary: Lists the faults of a trader's script that have fired
      parameters:
        - {name: trader, in: query, required: true, schema: {$ref: '#/components/schemas/Name'}}
      responses:
        '200':
          description: Items of the script, each with its time on the wall clock in microseconds, and a phrase
          content:
            application/json:
              schema:
                type: object
                required: [fired]
                properties:
                  fired: {$ref: '#/components/schemas/Script'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: clearFaults
      summary: Removes the faults of a trader, and ends those that still last
      parameters:
        - {name: trader, in: query, required: true, schema: {$ref: '#/components/schemas/Name'}}
      responses:
        '204': {description: The trader has no faults}
        default: {$ref: '#/components/responses/Problem'}
  /v1/sandbox/faults/kinds:
    get:
      operationId: faultKinds
      summary: Lists the kinds of fault that a sandbox can make happen without the crash test
      responses:
        '200': {description: '{"kinds": ["lost-answer", ...]}'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/sandbox/program:
    get:
      operationId: program
      summary: The requests, refusals and faults of a trader's program, and its profit
      description: >-
        The sandbox keeps the newest 500 rows of each topic, without keys and secrets. A reset or a restore empties the
        list and counts its changes from 0 again.
      parameters:
        - {name: trader, in: query, required: true, schema: {$ref: '#/components/schemas/Name'}}
        - name: after
          in: query
          description: The field changes of an earlier answer, to get only the rows that are new or have changed since
          schema: {type: integer, format: int64, minimum: 0}
      responses:
        '200':
          description: The rows in the order of their last change
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Program'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/sandbox/session:
    post:
      operationId: session
      summary: Signs in as a trader or as operator, without a password
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [trader]
              properties:
                trader: {$ref: '#/components/schemas/Name'}
      responses:
        '200': {description: 'As the answer to POST /v1/session'}
        default: {$ref: '#/components/responses/Problem'}
components:
  securitySchemes:
    token: {type: http, scheme: bearer, description: The token that the sandbox prints when it is ready}
  responses:
    State:
      description: The state after the call
      content:
        application/json:
          schema: {$ref: '#/components/schemas/State'}
    Problem:
      description: Problem details (RFC 9457), with a code from docs/reference/protocol/errors.md
      content:
        application/problem+json:
          schema: {type: object}
  schemas:
    NoFields: {type: object, additionalProperties: false, properties: {}}
    Script:
      description: a list of faults, each an object as in docs/guides/faults.md
      type: array
      maxItems: 1000
      items: {type: object}
    Symbol: {type: string, minLength: 1, maxLength: 16}
    Name:
      description: 1 to 64 letters, digits, spaces, points, '_' or '-'
      type: string
      pattern: '^[A-Za-z0-9 ._-]{1,64}$'
    Decimal:
      description: a decimal number, with at most 20 digits before and 20 after the point
      type: string
      x-also: number
      pattern: '^[+-]?\d{1,20}(\.\d{1,20})?$'
    Duration:
      description: a time of at most 24h with its unit, such as 250ms, 90s, 45m or 2h
      type: string
      pattern: '^\d{1,8}(ms|s|m|h)$'
    Program:
      type: object
      required: [changes, requests, profit, rows]
      properties:
        changes: {type: integer, format: int64}
        requests: {type: integer, format: int64, description: All requests so far}
        profit:
          type: object
          description: By currency, a decimal with the profit of the trader's own trades after fees, at the last prices
        rows:
          type: array
          items:
            type: object
            required: [id, topic, time, text, symbol, call, outcome, message, times]
            properties:
              id: {type: integer, format: int64, description: A row replaces an earlier one with the same id}
              topic: {type: string, enum: [order, problem, fault, routine]}
              time: {type: integer, format: int64, description: On the wall clock in microseconds since 1970}
              text: {type: string, description: 'In words, such as buy 0.1 ETHUSDT at 2910'}
              symbol: {type: string}
              call: {type: string, description: 'The name of the request in its protocol, or else the protocol'}
              outcome: {type: string, description: 'For a request waiting, accepted, refused or unknown'}
              message: {type: string, description: 'The error of the venue, the phrase of a fault, or the id of an order'}
              times: {type: integer, format: int64, description: How often a query has failed in this way}
    State:
      type: object
      required: [time, paused, speed, seed, saves, fixPort, binaryPort, traders]
      properties:
        time: {type: integer, format: int64, description: The market's time in microseconds since 1970}
        paused: {type: boolean}
        speed: {$ref: '#/components/schemas/Decimal'}
        seed: {type: integer, format: int64}
        saves: {type: array, items: {$ref: '#/components/schemas/Name'}}
        fixPort: {type: integer}
        binaryPort: {type: integer}
        traders:
          type: array
          items:
            type: object
            required: [name, account, key, secret, privateKey, url]
            properties:
              name: {$ref: '#/components/schemas/Name'}
              account: {type: integer}
              key: {type: string}
              secret: {type: string}
              privateKey: {type: string, description: An Ed25519 key in PEM that signs for the same key at Binance's API}
              url: {type: string, description: Where also requests without a key meet the faults of this trader. It has its own rate limits}
