import { createServer } from 'node:http';

/** A test program that calls services and receives their webhooks. */

/** The webhooks received, each with the whole seconds since the program started. */
export const hooks: { readonly id: string; readonly at: number }[] = [];
const start = Date.now();
let failures = 0;

/** Makes the program respond to the next `times` webhooks with 500. */
export function fail(times: number): void {
  failures = times;
}

/** Sends a request. Returns the response's status, headers and body, or the reason why there is none. */
export async function ask(url: string, options: RequestInit = {}): Promise<object> {
  try {
    const response = await fetch(url, { ...options, signal: AbortSignal.timeout(15_000) });
    const text = await response.text();
    const isJson = response.headers.get('content-type')?.includes('json') === true;
    const body: unknown = isJson ? JSON.parse(text) : text;
    return { status: response.status, headers: Object.fromEntries(response.headers), body };
  } catch (error) {
    const { name, cause } = error as Error;
    return { error: cause instanceof Error ? cause.message : name };
  }
}

createServer((request, response) => {
  let text = '';
  request.on('data', (chunk) => (text += String(chunk)));
  request.on('end', () => {
    hooks.push({ id: (JSON.parse(text) as { id: string }).id, at: Math.round((Date.now() - start) / 1000) });
    failures -= 1;
    response.writeHead(failures >= 0 ? 500 : 204).end();
  });
}).listen(8080);
