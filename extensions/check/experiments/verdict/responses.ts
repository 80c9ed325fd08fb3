import type { Outcome } from '../lab/experiment.ts';
import { excerpt, firstDifference } from './format-values.ts';
import { parseTime } from './times.ts';

/** The leaves of a JSON body by their paths, as JSON. Another body has none. */
function leavesOf(body = ''): ReadonlyMap<string, string> {
  const leaves = new Map<string, string>();
  const visit = (value: unknown, path: string): void => {
    if (typeof value === 'object' && value !== null)
      for (const [key, field] of Object.entries(value)) visit(field, path === '' ? key : `${path}.${key}`);
    else if (typeof value !== 'boolean' && value !== null && parseTime(value) === null)
      leaves.set(path, JSON.stringify(value));
  };
  try {
    visit(JSON.parse(body), '');
  } catch {
    // The body is not JSON.
  }
  return leaves;
}

/** The values of a field in the responses to A and to B. */
export function fieldOf({ bodies }: Outcome, path: string): readonly (string | undefined)[] {
  return [bodies.A, bodies.B].map((body) => leavesOf(body).get(path));
}

/** Finds a field that both clients got with the same value, although each gets its own in either sequential order. */
export function findSharedField(outcome: Outcome, orders: readonly Outcome[]): string | undefined {
  const [ofA, ofB] = [leavesOf(outcome.bodies.A), leavesOf(outcome.bodies.B)];
  const serial = orders.map(({ bodies }) => [leavesOf(bodies.A), leavesOf(bodies.B)] as const);
  return [...ofA.keys()].find(
    (path) =>
      ofA.get(path) === ofB.get(path) &&
      serial.every(([a, b]) => a.has(path) && b.has(path) && a.get(path) !== b.get(path)),
  );
}

/** Matches the path of a field that holds an id. */
const ID_FIELD = /(?:(?:^|[._])(?:uu)?id|Id)$/;
const ISO_TIME = /\d{4}-\d\d-\d\d[T ][\d:.]+/g;

/** Removes from a body the times and the ids, which differ in each experiment. An id may recur in a link. */
function withoutIds(body: string): string {
  const ids = [...leavesOf(body)].flatMap(([path, json]) =>
    ID_FIELD.test(path) ? json.replaceAll('"', '') : [],
  );
  return body.replace(ISO_TIME, '').replace(/[\w-]+/g, (word) => (ids.includes(word) ? '' : word));
}

/** Describes the body of the response to A, if nothing else tells it from the response in another outcome. */
export function describeBody(outcome: Outcome, other: Outcome): string {
  const [body = '', otherBody = ''] = [outcome, other].map(({ bodies }) =>
    bodies.A?.replace(/\s+/g, ' ').trim(),
  );
  if (outcome.statuses.A !== other.statuses.A || withoutIds(body) === withoutIds(otherBody)) return '';
  return `the response is ${body === '' ? 'empty' : excerpt(body, firstDifference(body, otherBody))}`;
}
