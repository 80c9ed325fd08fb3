import { isStepOf } from '../../../programs/runtime/current.ts';
import { EarlierResponses } from '../../../programs/runtime/requests/earlier-responses.ts';
import { isFetch } from '../../../programs/runtime/requests/requests.ts';
import type { HttpRequest } from '../../../programs/runtime/requests/request-types.ts';
import { setCookieHeaders } from '../lab/simulated/http-client.ts';
import type { WholeResponse } from '../lab/lab.ts';
import { LabError } from '../lab/lab-error.ts';
import type { SimulatedLab } from '../lab/simulated/simulated-lab.ts';
import { Experiment, isFailure, locationOf } from '../lab/experiment.ts';
import { IDLE_TIME, MAX_DELAYED_WORK } from '../probes/survey.ts';
import type { Flow, FlowRequestOptions, FlowResponse } from './flow.ts';
import { cookiesSetBy } from './logins.ts';
import { changedBetween, statusOf } from './step.ts';
import type { Dialogue, Step, StepRequest } from './step.ts';

/**
 * The maximum number of webhooks after one request. A service and a mock can trigger each other without end.
 */
const MAX_WEBHOOKS = 20;

/**
 * Sends requests in sequence, and records each with a snapshot of the data before it. A webhook that a mock
 * sends is recorded as a separate step.
 */
export class FlowRecorder {
  readonly steps: Step[] = [];
  readonly dialogue: Dialogue[number][] = [];
  private readonly lab: SimulatedLab;

  constructor(lab: SimulatedLab) {
    this.lab = lab;
  }

  async send(request: StepRequest): Promise<WholeResponse> {
    const response = await this.step(request);
    const webhooks = [...this.lab.webhooks];
    for (const { url, ...options } of webhooks) {
      await this.step({ ...requestOf('POST', url, options), isWebhook: true });
      webhooks.push(...this.lab.webhooks.slice(0, Math.max(0, MAX_WEBHOOKS - webhooks.length)));
    }
    return response;
  }

  /**
   * Runs a flow, and records its requests.
   *
   * @throws {LabError} if the flow waits for real I/O or time, or sends two requests at once
   */
  async run(flow: Flow): Promise<void> {
    let isSending = false;
    await flow(async <Body>(method: string, url: string, options: FlowRequestOptions = {}) => {
      if (isSending || !isStepOf(this.lab.scheduler.program))
        throw new LabError('a flow must await each request before the next, and nothing else');
      isSending = true;
      const response = await this.send(requestOf(method, url, options));
      isSending = false;
      return responseOf(response) as FlowResponse<Body>;
    });
  }

  /** Leaves the service idle after the last request, and records a failure in that time with that request. */
  async watchAftermath(): Promise<void> {
    const { lab, steps } = this;
    const known = lab.violations.length;
    await lab.idle(IDLE_TIME);
    const last = steps.at(-1);
    if (last !== undefined && isFailure({ crash: lab.takeCrash(), violations: lab.violations.slice(known) }))
      steps.splice(-1, 1, { ...last, hasFailure: true });
  }

  private async step(request: StepRequest): Promise<WholeResponse> {
    const before = await this.lab.read();
    const experiment = new Experiment(this.lab, before, { silence: 0, aftermath: MAX_DELAYED_WORK });
    let response: WholeResponse = { status: 0, headers: [], body: '' };
    experiment.send('A', request, 1, (whole) => (response = whole));
    const outcome = await experiment.outcome();
    const hasFailure = isFailure(outcome);
    this.dialogue.push({ request: JSON.stringify(request), response: JSON.stringify(response) });
    this.steps.push({
      request,
      before,
      status: statusOf(response.status, response.body, locationOf(response)),
      changed: changedBetween(before, experiment.state),
      reads: [...new Set(outcome.calls.flatMap(({ reads }) => reads))],
      cookies: cookiesSetBy(setCookieHeaders(response)),
      ...(hasFailure && { hasFailure }),
    });
    return response;
  }
}

/**
 * Turns the HTTP requests of a system into a flow. Each client's requests keep their order, and a request
 * that uses another client's response waits for it.
 */
export function flowOfRequests(requests: Readonly<Record<string, readonly unknown[]>>): Flow {
  return async (send) => {
    const clients = new Map<string, EarlierResponses>();
    for (const name of Object.keys(requests)) clients.set(name, new EarlierResponses(clients, name));
    const waiting = [...clients].flatMap(([name, earlier]) =>
      (requests[name] ?? []).filter(isFetch).map((planned) => ({ planned, earlier })),
    );
    const isReady = ({ planned, earlier }: { planned: HttpRequest; earlier: EarlierResponses }): boolean =>
      ![...earlier.valuesFor(planned).values()].includes(undefined);
    for (let next = waiting.find(isReady); next !== undefined; next = waiting.find(isReady)) {
      const { planned, earlier } = next;
      waiting.splice(waiting.indexOf(next), 1);
      const given = earlier.valuesFor(planned);
      const request = earlier.fill(planned);
      const method =
        request.method ?? (request.json === undefined && request.body === undefined ? 'GET' : 'POST');
      earlier.add((await send(method, request.url, request)).body, { ...request, given });
    }
  };
}

function requestOf(
  method: string,
  url: string,
  { headers = {}, json, body = '' }: FlowRequestOptions,
): StepRequest {
  const isPath = url.startsWith('/');
  if (!isPath && !url.startsWith('http://'))
    throw new LabError(`check sends plain HTTP: '${url}' must be a path, or begin with http://`);
  const { host, pathname, search } = new URL(url, 'http://service');
  const named = Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value] as const);
  return {
    method: method.toUpperCase(),
    path: pathname + search,
    ...(!isPath && { host }),
    headers: {
      ...(json !== undefined && { 'content-type': 'application/json' }),
      ...Object.fromEntries(named),
    },
    body: Buffer.from(json === undefined ? body : JSON.stringify(json)).toString('latin1'),
  };
}

function responseOf({ status, headers: list, body }: WholeResponse): FlowResponse {
  const headers: Record<string, string> = {};
  for (let at = 0; at < list.length; at += 2) {
    const name = list[at]?.toLowerCase() ?? '';
    headers[name] = [headers[name] ?? [], list[at + 1] ?? ''].flat().join(', ');
  }
  try {
    return { status, headers, body: JSON.parse(body) as unknown };
  } catch {
    return { status, headers, body };
  }
}
