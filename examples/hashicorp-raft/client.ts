import { operation } from 'lockstep/assert';

/** A client of the store. It records each operation for the linearizability check. */
const members = process.argv.slice(2);

const TIMEOUT_MS = 4000;
const NOT_LEADER = 421;

/** The index of the member that this client takes for the leader. */
let leader = 0;

/** A request was served, certainly had no effect, or may have had one. */
type Outcome = { readonly value: string } | 'refused' | 'unknown';

const FAILURES = { refused: 'no member is the leader', unknown: 'the outcome is unknown' };

/** Tries each member once. Only a refusal is followed by another attempt, since no other failure is certain. */
async function request(method: 'GET' | 'PUT', path: string): Promise<Outcome> {
  const first = leader;
  for (let attempt = 0; attempt < members.length; attempt += 1) {
    const index = (first + attempt) % members.length;
    try {
      const signal = AbortSignal.timeout(TIMEOUT_MS);
      const response = await fetch(`http://${members[index]}:8080/${path}`, { method, signal });
      const value = await response.text();
      if (response.status === NOT_LEADER) continue;
      if (!response.ok) return 'unknown';
      leader = index;
      return { value };
    } catch {
      leader = (index + 1) % members.length;
      return 'unknown';
    }
  }
  return 'refused';
}

/** Writes a value. Throws if the write is not confirmed. */
export async function put(key: string, value: string): Promise<void> {
  const write = operation({ kind: 'put', key, value });
  const outcome = await request('PUT', `${key}?value=${value}`);
  if (outcome === 'refused') write.fail();
  if (typeof outcome === 'string') throw new Error(FAILURES[outcome]);
  write.ok(null);
}

/** Reads a value, which is null for a key that has none. */
export async function get(key: string): Promise<string | null> {
  const read = operation({ kind: 'get', key });
  const outcome = await request('GET', key);
  if (typeof outcome === 'string') {
    read.fail();
    throw new Error(FAILURES[outcome]);
  }
  const value = outcome.value === '' ? null : outcome.value;
  read.ok(value);
  return value;
}
