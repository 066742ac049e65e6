import { readFileSync, statSync } from 'node:fs';
import type { ServerResponse } from 'node:http';
import { extname, join } from 'node:path';
import { SERVER } from './system.ts';

/** Folder of a built page that replaces the page of the server, so that a change needs no restart. */
const FOLDER = process.env['BOURSE_PAGE'];
const POLICY = 'content-security-policy';
const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
};

let policy: Promise<string> | undefined;

/** Sends a file of the local page under the content policy of the server. Returns false if there is no such file. */
export async function sendLocalFile(url: string, response: ServerResponse): Promise<boolean> {
  const { pathname } = new URL(url, SERVER);
  const file = FOLDER && join(FOLDER, pathname === '/' ? 'index.html' : pathname);
  if (!file || !statSync(file, { throwIfNoEntry: false })?.isFile()) {
    return false;
  }
  policy ??= fetch(SERVER).then(({ headers }) => headers.get(POLICY) ?? '');
  response.writeHead(200, {
    'cache-control': 'max-age=3600',
    'content-type': TYPES[extname(file)] ?? 'text/plain',
    [POLICY]: await policy,
  });
  response.end(readFileSync(file));
  return true;
}
