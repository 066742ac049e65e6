openapi: 3.1.0
info:
  title: Bourse sandbox control API
  version: '1'
  description: >-
    These endpoints exist only in a sandbox. Each responds once its effect is visible in all APIs.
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
      summary: Responds once the sandbox accepts orders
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
      summary: Pauses the market clock. Orders are still processed
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/NoFields'}}}}
      responses:
        '200': {$ref: '#/components/responses/State'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/sandbox/resume:
    post:
      operationId: resume
      summary: Resumes the market clock
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/NoFields'}}}}
      responses:
        '200': {$ref: '#/components/responses/State'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/sandbox/step:
    post:
      operationId: step
      summary: Advances the market clock by a duration, as fast as possible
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
      summary: Sets the market clock speed, from 0.01 to 1000 times real time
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
      summary: Saves the current state under a name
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
      summary: Restores a saved state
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
      summary: Resets the sandbox, with the original seed or a new one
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
      summary: Sets a trader's available balance in an asset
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
      summary: Sets a trader's credit limit for margin buying and short selling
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
      summary: Publishes a headline, with an optional price jump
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
      summary: Halts an instrument for a duration in market time, or until unhalt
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
      summary: Lifts a halt immediately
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
      summary: Moves a price immediately, by -90 to 1000 percent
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
      summary: Replaces a trader's faults with a script, or with faults generated from a seed
      description: >-
        Faults triggered on start change the account immediately, and the response waits until all APIs show the change.
        If their symbol or quantity is invalid, the request fails and the previous script stays in effect.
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
          description: The script items, each with its wall-clock time in microseconds and a description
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
      summary: Removes a trader's faults, including any in progress
      parameters:
        - {name: trader, in: query, required: true, schema: {$ref: '#/components/schemas/Name'}}
      responses:
        '204': {description: The trader has no faults}
        default: {$ref: '#/components/responses/Problem'}
  /v1/sandbox/faults/kinds:
    get:
      operationId: faultKinds
      summary: Lists the fault types that are available outside the crash test
      responses:
        '200': {description: '{"kinds": ["lost-answer", ...]}'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/sandbox/program:
    get:
      operationId: program
      summary: A bot's requests, rejections, faults and P&L
      description: >-
        The sandbox keeps the latest 500 rows per topic, with keys and secrets masked. A reset or restore clears the
        list and resets the change counter to 0.
      parameters:
        - {name: trader, in: query, required: true, schema: {$ref: '#/components/schemas/Name'}}
        - name: after
          in: query
          description: The changes value from an earlier response. Only rows added or changed since then are returned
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
      summary: Logs in as a trader or the operator, without a password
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
        '200': {description: 'Same as the response to POST /v1/session'}
        default: {$ref: '#/components/responses/Problem'}
components:
  securitySchemes:
    token: {type: http, scheme: bearer, description: The token that the sandbox prints when it is ready}
  responses:
    State:
      description: The state after the request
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
          description: P&L of the trader's own trades per currency, as a decimal, after fees and marked to the last price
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
              outcome: {type: string, description: 'For a request, one of waiting, accepted, refused or unknown'}
              message: {type: string, description: 'The venue error, fault description or order ID'}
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
              url: {type: string, description: The trader's own address with separate rate limits. Its faults also apply to requests without a key}
