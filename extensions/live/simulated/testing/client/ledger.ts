import { dataOf, hosts, outcomeOf, pick, retry, send } from '../api-client.ts';
import type { ApiResponse, Outcome } from '../api-client.ts';
import type { Store } from '../machine/store-machines.ts';
import { check } from '../observations.ts';

/** The keys below this one are for other workloads. */
const FIRST_KEY = 100;
const PARALLEL_READS = 8;

/** The outcome of the only write to each key. Its value is the key. */
const outcomes = new Map<number, Outcome>();

/** Writes a new key through a member, and records the outcome. A service on `lockstep/raft` takes a kind of command. */
export async function write(host: string, kind?: Store['Command']['kind']): Promise<ApiResponse> {
  const key = FIRST_KEY + outcomes.size;
  outcomes.set(key, 'unknown');
  const response = await send(host, `PUT /store/${key}${kind === undefined ? '' : `/${kind}`}`, {
    body: String(key),
  });
  outcomes.set(key, outcomeOf(response));
  return response;
}

/** Reads every key whose write has a known outcome, and checks its value. */
export async function readBack(): Promise<void> {
  const host = pick(hosts);
  const known = [...outcomes].filter(([, outcome]) => outcome !== 'unknown');
  const read = async ([key, outcome]: [number, Outcome]): Promise<void> => {
    const { value } = dataOf(await retry(`a read through ${host}`, () => send(host, `GET /store/${key}`)));
    const problem = `the write of key ${key} was ${outcome}, and ${host} reads ${String(value)}`;
    if (outcome === 'done') check('acknowledged-is-kept', value === key, problem);
    else check('applied-at-most-once', value === null, problem);
  };
  while (known.length > 0) await Promise.all(known.splice(0, PARALLEL_READS).map(read));
}
