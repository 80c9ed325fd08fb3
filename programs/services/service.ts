import { createHash } from 'node:crypto';
import { durationOfMicros } from '../../sim/format/text/number-format.ts';
import { ImpureProcessError, MILLISECOND, SECOND } from '../../sim/index.ts';
import type { Micros, Stream } from '../../sim/index.ts';
import { program } from '../runtime/current.ts';
import { shorten } from '../runtime/labels/short-text.ts';
import { serializeResponse, parseBody } from './content.ts';
import type { SerializedResponse } from './content.ts';
import { ServiceFaults, REQUEST_FAULTS, isRecovering, trace } from './service-faults.ts';
import type { ServiceFault } from './service-faults.ts';
import { NotSimulated } from './not-simulated.ts';
import type { Route, Router, ServiceAnswer, ServiceRequest } from './routes.ts';
import { Webhooks } from './webhooks.ts';
import type { WebhookHeaders } from './webhooks.ts';

/** The reason why a mock service rejects a request. */
export interface Refusal {
  readonly reason: 'rateLimit' | 'error' | 'noRoute' | 'keyInUse' | 'keyOfAnother';
  readonly status: number;
  readonly message: string;
}

/** All that is settled of a service before a run. */
export interface ServiceDefinition<State> {
  readonly state: State;
  readonly router: Router<State>;
  readonly faults: readonly ServiceFault[];
  readonly quota: { readonly requests: number; readonly per: Micros } | null;
  /** The header, in lower case, by which a request can be repeated without a second effect; null: there is none. */
  readonly keyHeader: (method: string, path: string) => string | null;
  readonly webhooks: string | null;
  readonly webhookHeaders: WebhookHeaders;
  readonly refusal: (refusal: Refusal) => ServiceAnswer;
}

/** A request that has arrived as a whole. */
export interface ReceivedRequest {
  readonly method: string;
  /** The path with the query. */
  readonly target: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly bytes: Uint8Array;
}

/** What the client gets, and when. */
export interface Outcome {
  /** Null: its connection is reset. */
  readonly answer: SerializedResponse | null;
  readonly after: Micros;
}

/** What is kept of a request with an idempotency key. */
interface IdempotencyRecord {
  readonly digest: string;
  readonly answer: SerializedResponse;
  /** Until then it counts as being under way. */
  readonly doneAt: Micros;
}

/** So long a service that has lost its answer keeps the connection open, at most. */
const MAX_HANG_MICROS = 30 * SECOND;

const FIRST_ID_AFTER_RESTORE = 1_000_000;

/** One service throughout a run: a crash of its node is an outage, and it forgets nothing. */
export class Service<State> {
  state: State;
  readonly faults: ServiceFaults;
  readonly webhooks: Webhooks;
  private readonly definition: ServiceDefinition<State>;
  private readonly idempotencyRecords = new Map<string, IdempotencyRecord>();
  private readonly ids = new Map<string, number>();
  private firstId = 1;
  /** When the requests came that count against the quota. */
  private admitted: Micros[] = [];
  private limitedUntil = -Infinity;

  constructor(definition: ServiceDefinition<State>, random: Stream) {
    this.definition = definition;
    this.state = structuredClone(definition.state);
    this.faults = new ServiceFaults(definition.faults, random);
    this.webhooks = new Webhooks(this.faults, definition.webhookHeaders);
  }

  /** Replaces the state, which may come from another run: later ids are above those in it. */
  restore(state: State): void {
    this.state = state;
    this.idempotencyRecords.clear();
    this.admitted = [];
    if (this.firstId === 1) this.ids.clear();
    this.firstId = FIRST_ID_AFTER_RESTORE;
  }

  handle(request: ReceivedRequest): Outcome {
    const { random } = this.faults;
    const { now } = program().kernel;
    const name = `${request.method} ${shorten(request.target)}`;
    if (now < this.limitedUntil && !isRecovering())
      return this.rejectRateLimited(name, this.limitedUntil - now, 'rateLimit');
    const wait = this.takeQuota(now);
    if (wait > 0) return this.rejectRateLimited(name, wait);
    const fault = this.faults.next(REQUEST_FAULTS);
    switch (fault) {
      case null:
        return { answer: this.executeOnce(request, name, now), after: 0 };
      case 'rateLimit':
        this.limitedUntil = now + random.int(1, 2) * SECOND;
        return this.rejectRateLimited(name, this.limitedUntil - now, fault);
      case 'error': {
        const status = random.pick([500, 503]);
        trace(`fails ${name} with ${status}, without any effect`, fault);
        const message = 'The service has failed. Try again.';
        return { answer: this.refusalResponse({ reason: 'error', status, message }), after: 0 };
      }
      case 'slowAnswer': {
        const after = random.pick([100, 500]) * random.int(2, 20) * MILLISECOND;
        const response = this.executeOnce(request, name, now + after);
        trace(`handles ${name}, and delays its response by ${durationOfMicros(after)}`, fault);
        return { answer: response, after };
      }
      case 'lostAnswer': {
        this.executeOnce(request, name, now);
        const [how, outcome] = random.pick<readonly [string, Outcome]>([
          ['the connection is reset', { answer: null, after: 0 }],
          ['the connection hangs', { answer: null, after: MAX_HANG_MICROS }],
          [
            'its gateway returns 504',
            { answer: serializeResponse({ status: 504, body: 'Gateway Timeout' }), after: 0 },
          ],
        ]);
        trace(`handles ${name}, and drops its response: ${how}`, fault);
        return outcome;
      }
    }
  }

  /** How long it takes until the quota has room for a request; 0: it has, and this one counts. */
  private takeQuota(now: Micros): Micros {
    const { quota } = this.definition;
    if (quota === null) return 0;
    this.admitted = this.admitted.filter((at) => at > now - quota.per);
    const [oldest = now] = this.admitted;
    if (this.admitted.length >= quota.requests) return oldest + quota.per - now;
    this.admitted.push(now);
    return 0;
  }

  private rejectRateLimited(name: string, wait: Micros, fault?: ServiceFault): Outcome {
    const seconds = Math.ceil(wait / SECOND);
    const why = fault === undefined ? 'the quota is used up' : 'other clients have used up the quota';
    trace(`rejects ${name} for ${seconds} s: ${why}`, fault);
    const response = this.refusalResponse({
      reason: 'rateLimit',
      status: 429,
      message: 'Too many requests.',
    });
    return {
      answer: { ...response, headers: { ...response.headers, 'retry-after': String(seconds) } },
      after: 0,
    };
  }

  private refusalResponse(refusal: Refusal): SerializedResponse {
    return serializeResponse({ status: refusal.status, ...this.definition.refusal(refusal) });
  }

  /** Carries out a request, unless it has been with the same idempotency key. */
  private executeOnce(request: ReceivedRequest, name: string, doneAt: Micros): SerializedResponse {
    const { method, target, headers, bytes } = request;
    const header = this.definition.keyHeader(method, target.replace(/\?.*/s, ''));
    const key = header === null || method === 'GET' ? undefined : headers[header];
    if (key === undefined || key === '') return this.execute(request, name);
    const digest = createHash('sha256').update(`${method} ${target} `).update(bytes).digest('hex');
    const known = this.idempotencyRecords.get(key);
    if (known === undefined) {
      const response = this.execute(request, name);
      this.idempotencyRecords.set(key, { digest, answer: response, doneAt });
      return response;
    }
    if (known.digest !== digest) {
      trace(`rejects ${name}: the idempotency key ${shorten(key)} belongs to another request`);
      const message = 'This idempotency key was used for another request.';
      return this.refusalResponse({ reason: 'keyOfAnother', status: 422, message });
    }
    if (program().kernel.now < known.doneAt) {
      trace(`rejects ${name}: the request with the idempotency key ${shorten(key)} is still in progress`);
      const message = 'A request with this idempotency key is still under way.';
      return this.refusalResponse({ reason: 'keyInUse', status: 409, message });
    }
    trace(`knows the idempotency key ${shorten(key)}, and replays its response to ${name}`);
    return { ...known.answer, headers: { ...known.answer.headers, 'idempotent-replayed': 'true' } };
  }

  private execute({ method, target, headers, bytes }: ReceivedRequest, name: string): SerializedResponse {
    const [path = '', ...query] = target.split('?');
    const found = this.definition.router.find(method, path);
    if (found === null) {
      trace(`has no route for ${name}`);
      return this.refusalResponse({
        reason: 'noRoute',
        status: 404,
        message: `There is no route for ${method} ${path}.`,
      });
    }
    const response = callRoute(found.route, name, {
      method,
      path,
      params: found.params,
      query: Object.fromEntries(new URLSearchParams(query.join('?'))),
      search: query.join('?'),
      headers,
      body: parseBody(bytes, headers['content-type']),
      bytes,
      state: this.state,
      now: Math.floor(program().kernel.milliseconds),
      id: (prefix = '') => {
        const number = (this.ids.get(prefix) ?? this.firstId - 1) + 1;
        this.ids.set(prefix, number);
        return `${prefix}${number}`;
      },
      webhook: (event, url) => {
        const to = url ?? this.definition.webhooks;
        if (to !== null) this.webhooks.add(to, event);
      },
    });
    if (!isRouteResponse(response))
      throw new TypeError(`the route for ${name} must return { status, headers, body }, not a promise`);
    return serializeResponse(response);
  }
}

/** An unimplemented parameter ends the run. */
function callRoute<State>(route: Route<State>, name: string, request: ServiceRequest<State>): unknown {
  try {
    return route(request);
  } catch (error) {
    if (!(error instanceof NotSimulated)) throw error;
    const message =
      `${program().name} gets ${name} with the parameter ${shorten(error.message)}, which is not simulated. ` +
      `If the real API has it and it does not matter here, give the mock ignoreParameters: [${JSON.stringify(error.parameter)}].`;
    const refusal = new ImpureProcessError('call', message, error);
    program().termination.failRun(refusal);
    throw refusal;
  }
}

function isRouteResponse(response: unknown): response is ServiceAnswer {
  if (typeof response !== 'object' || response === null || 'then' in response) return false;
  return Object.keys(response).every((part) => ['status', 'headers', 'body'].includes(part));
}
