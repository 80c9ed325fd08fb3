import { isUtf8 } from 'node:buffer';
import { changedTables } from '../../record/test-recording.ts';
import type { RecordedRequest } from '../../record/test-recording.ts';

/** A request of the tests that has succeeded, with its bodies decoded. */
export interface Exchange {
  readonly recorded: RecordedRequest;
  /** The request's body; null if it is not text. */
  readonly text: string | null;
  /** The parsed body; undefined if it is not JSON. */
  readonly json: unknown;
  /** The strings and numbers of a JSON response, by the path that a placeholder has for them, the shallowest first. */
  readonly fields: ReadonlyMap<string, string>;
}

/** Selects the requests that have succeeded. */
export function exchangesOf(requests: readonly RecordedRequest[]): readonly Exchange[] {
  return requests.flatMap((recorded) => {
    const bytes = Buffer.from(recorded.body, 'base64');
    if (recorded.response.status >= 400) return [];
    const text = isUtf8(bytes) ? String(bytes) : null;
    const isJson = /^application\/json\b/.test(String(recorded.headers['content-type']));
    const fields = fieldsOf(parsed(String(Buffer.from(recorded.response.body, 'base64'))));
    return { recorded, text, json: isJson ? parsed(text ?? '') : undefined, fields };
  });
}

/** Whether a request is meant to change data. */
export function isWrite({ recorded }: Exchange): boolean {
  return !['GET', 'HEAD', 'OPTIONS'].includes(recorded.method);
}

/** The tables that a write is known to have changed, by the node of their database. The keys of Redis are not named. */
export function changesOf(
  exchange: Exchange,
): readonly (readonly [node: string, tables: readonly string[]])[] {
  const { before, after, overlaps } = exchange.recorded;
  if (!isWrite(exchange) || overlaps || before === null) return [];
  return Object.entries(after ?? {}).flatMap(([node, contents]) => {
    const tables = changedTables(before[node], contents);
    return tables.length === 0 ? [] : [[node, contents.kind === 'redis' ? [] : tables] as const];
  });
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text) as unknown;
  } catch {
    return undefined;
  }
}

function fieldsOf(body: unknown): ReadonlyMap<string, string> {
  const fields = new Map<string, string>();
  const queue: (readonly [path: readonly string[], value: unknown])[] = [[[], body]];
  for (const [path, value] of queue) {
    if (typeof value === 'object' && value !== null) {
      for (const [key, inner] of Object.entries(value))
        if (/^[a-z_$][\w$]*$/i.test(key)) queue.push([[...path, key], inner]);
    } else if (path.length > 0 && (typeof value === 'string' || typeof value === 'number'))
      fields.set(path.join('.'), String(value));
  }
  return fields;
}
