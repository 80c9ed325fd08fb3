import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

/** A map in which the greatest value wins. Arguments: the other replica, and whether it hears of a change `once` or `again`. */
const [, , other = '', tells] = process.argv;
export const values: Record<string, string> = {};

function merge(key: string, value: string): void {
  if (value > (values[key] ?? '')) values[key] = value;
}

function tell(changes: object): void {
  const request = { method: 'POST', body: JSON.stringify(changes), signal: AbortSignal.timeout(500) };
  fetch(`http://${other}`, request).catch(() => undefined);
}

export function set(key: string, value: string): void {
  merge(key, value);
  tell({ [key]: value });
}

export function get(key: string): string | undefined {
  return values[key];
}

if (tells === 'again') setInterval(() => tell(values), 3000);

createServer((request, response) => {
  const merged = (body: string): void => {
    for (const [key, value] of Object.entries(JSON.parse(body) as typeof values)) merge(key, value);
    response.end();
  };
  text(request).then(merged, () => undefined);
}).listen(80);
