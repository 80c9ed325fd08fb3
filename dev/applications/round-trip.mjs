import { setTimeout as sleep } from 'node:timers/promises';

/** Less than the duration of a run, so that a client that never finishes fails it. */
const DEADLINE_MS = Number(process.env.DEADLINE_MS ?? 15_000);

/** Sends JSON to the application, and returns the response with its parsed body. Throws unless the status is 2xx. */
export async function request(method, path, { json, headers } = {}) {
  const response = await fetch(`${process.env.BASE_URL}${path}`, {
    method,
    headers: { ...(json !== undefined && { 'content-type': 'application/json' }), ...headers },
    body: JSON.stringify(json),
  });
  const text = await response.text();
  if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${text.slice(0, 300)}`);
  return { headers: response.headers, body: JSON.parse(text) };
}

/** Waits until the application listens, then runs `scenario`. An error or a timeout violates no-crash. */
export async function roundTrip(scenario) {
  const deadline = setTimeout(() => {
    throw new Error('the round trip has not finished');
  }, DEADLINE_MS);
  const isUp = () =>
    fetch(process.env.BASE_URL).then(
      (response) => response.arrayBuffer().then(() => true),
      () => false,
    );
  while (!(await isUp())) await sleep(500);
  await scenario();
  clearTimeout(deadline);
}
