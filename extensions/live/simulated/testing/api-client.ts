import { Agent, request } from 'node:https';
import { setTimeout as sleep } from 'node:timers/promises';
import { AUTHORITY, CERTIFICATES } from './certificates.generated.ts';
import { HOSTS, PEER_PORT, WEB_PORT, ownDeployment } from './deployment.ts';
import { observe } from './observations.ts';

/** A response of the HTTP API. */
export interface ApiResponse {
  /** It is 0 if no response has arrived. */
  readonly status: number;
  readonly text: string;
}

/** A refused write was certainly not applied. One with an unknown outcome may have been, or may still be. */
export type Outcome = 'done' | 'refused' | 'unknown';

/** The machines of the cluster. */
export const hosts: readonly string[] = HOSTS[ownDeployment().role];

/** Longer than the product's own timeouts, so that its responses to those arrive. */
const TIMEOUT_MS = 12_000;
const RETRY_MS = 1000;

const operatorAgent = new Agent({ ca: AUTHORITY, ...CERTIFICATES['operator'], keepAlive: true });

/** Returns a whole number from 0 up to, but excluding, `limit`. In a program, the seed decides it. */
export const randomBelow = (limit: number): number => Math.floor(Math.random() * limit);

/** Returns one of the items. */
export const pick = <Item>(items: readonly Item[]): Item => items[randomBelow(items.length)] as Item;

/** Sends one request, such as `GET /members`, by default with an operator's certificate. */
export function send(
  host: string,
  route: string,
  { body = '', agent = operatorAgent, timeout = TIMEOUT_MS } = {},
): Promise<ApiResponse> {
  const [method, path] = route.split(' ');
  return new Promise((resolve) => {
    const fail = ({ message }: Error): void => resolve({ status: 0, text: message });
    const outgoing = request({ host, port: WEB_PORT, method, path, agent }, (response) => {
      let text = '';
      response.setEncoding('utf8').on('data', (piece: string) => (text += piece));
      response.on('error', fail).on('end', () => resolve({ status: response.statusCode ?? 0, text }));
    });
    const timer = setTimeout(() => outgoing.destroy(new Error('timeout')), timeout);
    outgoing.on('close', () => clearTimeout(timer));
    outgoing.on('error', fail).end(body);
  });
}

/** Returns the field `data` of a successful response. */
export const dataOf = ({ text }: ApiResponse): Readonly<Record<string, unknown>> =>
  (JSON.parse(text) as { readonly data: Record<string, unknown> }).data;

/** Returns what the manual promises about a write with this response. */
export function outcomeOf({ status, text }: ApiResponse): Outcome {
  if (status === 200 || text.includes('APPLIED_WITHOUT_RESULT')) return 'done';
  return status === 0 || text.includes('UNKNOWN_OUTCOME') ? 'unknown' : 'refused';
}

/** Repeats a request until its response is acceptable. `goal` names it in the report of a run in which it never is. */
export async function retry(
  goal: string,
  attempt: () => Promise<ApiResponse>,
  isAcceptable = ({ status }: ApiResponse): boolean => status === 200,
): Promise<ApiResponse> {
  for (;;) {
    const response = await attempt();
    if (isAcceptable(response)) return response;
    observe({
      kind: 'waiting',
      reason: `waiting for ${goal}: ${response.status} ${response.text.slice(0, 400)}`,
    });
    await sleep(RETRY_MS);
  }
}

/** Waits until a member lists all machines as voters. */
export async function allVote(host: string): Promise<void> {
  const isComplete = ({ text }: ApiResponse): boolean =>
    text.match(/"isVoter":true/g)?.length === hosts.length;
  await retry(`${host} to list all voters`, () => send(host, 'GET /members'), isComplete);
}

/** Does what `ctl add` does, on one of the machines `via`, until it succeeds. */
export async function addController(name: string, via: readonly string[]): Promise<void> {
  await retry(`the addition of ${name}`, () =>
    send(pick(via), `POST /members?address=tls:${name}:${PEER_PORT}`),
  );
}
