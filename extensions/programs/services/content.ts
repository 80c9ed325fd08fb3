import type { ServiceAnswer } from './routes.ts';

/** A mock service's response, ready to be sent. */
export interface SerializedResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly bytes: Uint8Array;
}

/** Serializes a route's response, so that later changes to the service's state cannot affect it. */
export function serializeResponse({ status = 200, headers = {}, body }: ServiceAnswer): SerializedResponse {
  const own = Object.fromEntries(Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value]));
  const sent = (type: string, bytes: Buffer): SerializedResponse => ({
    status,
    headers: { 'content-type': type, ...own },
    bytes,
  });
  if (body === undefined) return { status, headers: own, bytes: Buffer.alloc(0) };
  if (body instanceof Uint8Array) return sent('application/octet-stream', Buffer.from(body));
  if (typeof body === 'string') return sent('text/plain; charset=utf-8', Buffer.from(body));
  return sent('application/json', Buffer.from(JSON.stringify(body)));
}

/**
 * Parses a request body as JSON or a form, according to its content type. Anything else, including invalid
 * JSON, is returned as text.
 */
export function parseBody(bytes: Uint8Array, type = ''): unknown {
  const text = Buffer.from(bytes).toString();
  if (type.startsWith('application/x-www-form-urlencoded')) return parseForm(text);
  if (!/[/+]json\b/.test(type)) return text;
  try {
    return JSON.parse(text) as unknown;
  } catch {
    return text;
  }
}

/**
 * Parses a URL-encoded form. `metadata[order]=7` is a nested field, and `items[0]=a` or `items[]=a` is an
 * array item.
 */
export function parseForm(text: string): object {
  const form = {};
  for (const [name, value] of new URLSearchParams(text)) {
    const path = name.replaceAll(']', '').split('[');
    if (path.includes('__proto__')) continue;
    let within: object = form;
    for (const [at, part] of path.entries()) {
      const key = Array.isArray(within) && part === '' ? within.length : part;
      const next = path[at + 1];
      const known: unknown = Object.hasOwn(within, key) ? Reflect.get(within, key) : undefined;
      const inner =
        typeof known === 'object' && known !== null ? known : next === '' || next === '0' ? [] : {};
      Reflect.set(within, key, next === undefined ? value : inner);
      within = inner;
    }
  }
  return form;
}
