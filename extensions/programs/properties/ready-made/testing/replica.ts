import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

/**
 * A test replica of a map in which the greatest value wins. Its arguments are the other replica, and whether
 * changes are sent `once` or `again`.
 */
const [, , other = '', sendMode] = process.argv;
export const values: Record<string, string> = {};

function merge(key: string, value: string): void {
  if (value > (values[key] ?? '')) values[key] = value;
}

function replicate(changes: object): void {
  const request = { method: 'POST', body: JSON.stringify(changes), signal: AbortSignal.timeout(500) };
  fetch(`http://${other}`, request).catch(() => undefined);
}

export function set(key: string, value: string): void {
  merge(key, value);
  replicate({ [key]: value });
}

export function get(key: string): string | undefined {
  return values[key];
}

if (sendMode === 'again') setInterval(() => replicate(values), 3000);

createServer((request, response) => {
  const merged = (body: string): void => {
    for (const [key, value] of Object.entries(JSON.parse(body) as typeof values)) merge(key, value);
    response.end();
  };
  text(request).then(merged, () => undefined);
}).listen(80);
