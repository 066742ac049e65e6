import assert from 'node:assert/strict';
import { Parser } from '@asyncapi/parser';
import { Ajv2019 } from 'ajv/dist/2019.js';

/** Reads an AsyncAPI document. Fails if the parser has an error or a warning. */
export async function readAsyncApi(text: string, source: string): Promise<Sockets> {
  const { document, diagnostics } = await new Parser().parse(text, { source });
  const faults = diagnostics.filter(({ severity }) => severity <= 1);
  assert.deepEqual(
    faults.map(({ path, message }) => `${path.join('.')}: ${message}`),
    [],
  );
  const ajv = new Ajv2019({ strict: false, validateFormats: false, allErrors: true });
  const messages = (document?.operations().all() ?? []).flatMap((operation) =>
    operation
      .messages()
      .all()
      .map((message) => ({
        address: operation.channels().all()[0]?.address() ?? '',
        action: operation.action(),
        name: message.id(),
        examples: message.examples().map((example) => example.payload()),
        fits: ajv.compile(closed(message.payload()?.json()) as object),
      })),
  );
  const of = (address: string, action: string) =>
    messages.filter((message) => message.address === address && message.action === action);
  return {
    names: (address, action) => of(address, action).map(({ name }) => name),
    examples: messages.flatMap(({ examples, ...message }) => examples.map((payload) => ({ ...message, payload }))),
    nameOf: (address, action, payload) => {
      const candidates = of(address, action);
      const fitting = candidates.filter(({ fits }) => fits(payload)).map(({ name }) => name);
      if (fitting.length !== 1) {
        const reasons = candidates.map(({ name, fits }) => `\n${name}: ${ajv.errorsText(fits.errors)}`);
        assert.fail(`${JSON.stringify(payload)} fits ${fitting.length} messages of ${address}${reasons.join('')}`);
      }
      return fitting[0] as string;
    },
  };
}

/** The messages of the WebSockets. `action` is that of the server: `send` or `receive`. */
export interface Sockets {
  names(address: string, action: string): readonly string[];
  /** Fails unless the payload fits exactly one message, and has no field that the document lacks. */
  nameOf(address: string, action: string, payload: unknown): string;
  readonly examples: readonly { address: string; action: string; name: string; payload: unknown }[];
}

/** The document allows new fields. This copy of a schema does not, so that an undocumented field is found. */
function closed(schema: any, isPart = false): unknown {
  if (Array.isArray(schema)) {
    return schema.map((each) => closed(each, isPart));
  }
  if (typeof schema !== 'object' || schema === null) {
    return schema;
  }
  const copy = Object.entries(schema).map(([key, value]) => [key, closed(value, key === 'allOf')]);
  const isWhole = !isPart && (schema.properties !== undefined || schema.allOf !== undefined);
  return { ...Object.fromEntries(copy), ...(isWhole && { unevaluatedProperties: false }) };
}
