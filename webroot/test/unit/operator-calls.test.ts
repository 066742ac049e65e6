/* Everything that an operator can do by the API has a place on the page. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { describe, it } from 'node:test';
import { callsIn, pageCalls } from './page-calls.ts';

const STREAMED = 'Programs poll it. The page gets the same data by a stream';
const MANAGEMENT = 'Scripts call it on the management port of a process, which a browser cannot reach';

/** What is meant for machines, by the name of a call or of its field, with the reason. */
const FOR_MACHINES: Readonly<Record<string, string>> = {
  contract: 'Generators of clients read it. People read it at /docs',
  time: 'A program sets the clock of its signatures by it',
  endedSessions: 'The other groups poll it, to refuse the tokens of ended sessions',
  caller: 'The other groups verify signed requests with it',
  recordRead: 'Reporting and the history report their reads by it',
  orderBookL1: STREAMED,
  candles: STREAMED,
  sendNews: 'A vendor sends news with its own key',
  postTicks: 'A vendor sends ticks, on a port of its own',
  cluster: MANAGEMENT,
  acceptLoss: MANAGEMENT,
  clusterInstruments: MANAGEMENT,
  addClusterInstrument: MANAGEMENT,
  removeClusterInstrument: MANAGEMENT,
};

/** Parameters of paging, which a table sets by itself or does not need. */
const PAGING = ['after', 'limit'];

interface Schema {
  readonly $ref?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly items?: Schema;
  readonly name?: string;
  readonly in?: string;
}

interface Operation {
  readonly operationId?: string;
  /** `RolesIT` proves that the gateway obeys them. A call without roles is open to each user, or to everybody. */
  readonly 'x-roles'?: readonly string[];
  readonly parameters?: readonly Schema[];
  readonly requestBody?: { readonly content: Readonly<Record<string, { readonly schema: Schema }>> };
}

const { parse } = createRequire(resolve('../clients/typescript/package.json'))('yaml');
const contract = parse(readFileSync('../shared/platform/src/main/resources/api/openapi.yaml', 'utf8'));

function resolved(schema: Schema): Schema {
  const names = schema.$ref?.split('/').slice(1);
  return names === undefined ? schema : resolved(names.reduce((part, name) => part[name], contract));
}

/** The names of all fields, also of those in lists and in nested objects. */
function fieldsOf(schema: Schema): readonly string[] {
  const { properties = {}, items } = resolved(schema);
  return items ? fieldsOf(items) : Object.entries(properties).flatMap(([name, field]) => [name, ...fieldsOf(field)]);
}

function names(code: string, field: string): boolean {
  const isPeriod = ['startTime', 'endTime'].includes(field) && code.includes('periodOf(');
  return isPeriod || new RegExp(`(?<![.\\w])${field}(?=\\s*[:,}'=])`).test(code);
}

/** The calls of operators that the page does not make, and the fields and filters that it leaves out. */
function gaps(): readonly string[] {
  const made = pageCalls();
  return Object.entries<Record<string, Operation>>(contract.paths).flatMap(([path, methods]) =>
    Object.entries(methods).flatMap(([method, operation]) => {
      const { operationId: id, 'x-roles': roles, parameters = [], requestBody } = operation;
      if (id === undefined || roles?.includes('operator') === false) {
        return [];
      }
      // An operator has no account, so a trader's panel is no place for a call about one.
      const isOfAccount = path.includes('{account}') || parameters.some((each) => resolved(each).name === 'account');
      const places = made.filter(
        ({ call, isOfConsole }) =>
          (isOfConsole || !isOfAccount) && call === `${method.toUpperCase()} ${path.replace(/\{\w+\}/g, '{}')}`,
      );
      const body = requestBody?.content['application/json']?.schema;
      const isPublic = roles?.includes('public') ?? true;
      const filters = parameters
        .map(resolved)
        .flatMap(({ name = '', in: place }) => (place !== 'query' || isPublic || PAGING.includes(name) ? [] : name));
      const missing = [
        ...(body ? fieldsOf(body) : []).filter((field) => !places.some(({ code }) => names(code, field))),
        ...filters.filter((filter) => !places.some(({ nearby }) => names(nearby, filter))),
      ];
      return places.length === 0 ? id : missing.map((field) => `${id}.${field}`);
    }),
  );
}

describe('the page of an operator', () => {
  const found = gaps();

  it('makes each call that the API allows, with all its fields and filters', () => {
    assert.deepEqual(
      found.filter((gap) => !Object.hasOwn(FOR_MACHINES, gap)),
      [],
    );
  });

  it('has no exception for a call that it makes, or that does not exist', () => {
    assert.deepEqual(
      Object.keys(FOR_MACHINES).filter((exception) => !found.includes(exception)),
      [],
    );
  });

  it('is searched for calls, and a path that is only named is none', () => {
    const code = `
      const unused = '/v1/unused';
      const path = \`/v1/users/\${name}\` as const;
      change('PUT', \`\${path}/role\`, values);
      get(path);
      function freeze(of: '/v1/market' | \`/v1/accounts/\${number}\`) { change('PUT', \`\${of}/withdrawalFreeze\`); }`;
    assert.deepEqual(callsIn(code), [
      'PUT /v1/users/{}/role',
      'GET /v1/users/{}',
      'PUT /v1/market/withdrawalFreeze',
      'PUT /v1/accounts/{}/withdrawalFreeze',
    ]);
  });
});
