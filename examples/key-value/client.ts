import { operation } from 'lockstep/assert';

/** Writes and reads two keys through random members, and records the results as a history. */

const [name = ''] = process.argv.slice(2);
let count = 0;

const oneOf = (...items: readonly string[]): string => items[Math.floor(Math.random() * items.length)] ?? '';

async function ask(key: string, options: RequestInit): Promise<Response | null> {
  const url = `http://${oneOf('a', 'b', 'c')}:8001/${key}`;
  return fetch(url, { ...options, signal: AbortSignal.timeout(5000) }).catch(() => null);
}

/** Writes a new value to a random key. */
export async function put(): Promise<void> {
  const key = oneOf('x', 'y');
  count += 1;
  const value = `${name} ${count}`;
  const write = operation({ kind: 'put', key, value });
  const answer = await ask(key, { method: 'PUT', body: value });
  // Without a response, the outcome stays unknown: the write may have been applied.
  if (answer?.ok === true) write.ok();
}

/** Reads a random key. */
export async function get(): Promise<void> {
  const key = oneOf('x', 'y');
  const read = operation({ kind: 'get', key });
  const answer = await ask(key, {});
  if (answer?.status === 200) read.ok(await answer.text());
  if (answer?.status === 404) read.ok(null);
}
