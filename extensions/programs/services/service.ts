import { createHash } from 'node:crypto';
import { durationOfMicros } from '../../../sim/format/text/number-format.ts';
import { ImpureProcessError, MILLISECOND, SECOND } from '../../../sim/index.ts';
import type { Micros, Stream, Claim } from '../../../sim/index.ts';
import { program } from '../runtime/current.ts';
import { shorten } from '../runtime/labels/short-text.ts';
import { serializeResponse, parseBody } from './content.ts';
import type { SerializedResponse } from './content.ts';
import { ServiceFaults, REQUEST_FAULTS, isRecovering, trace } from './service-faults.ts';
import type { ServiceFault } from './service-faults.ts';
import { NotSimulated, UnknownOperation, UnknownResponse } from './not-simulated.ts';
import type { Route, Router, ServiceAnswer, ServiceRequest } from './routes.ts';
import { Webhooks } from './webhooks.ts';
import type { WebhookHeaders } from './webhooks.ts';
import { recordClaim } from '../properties/audit/node-claims.ts';
import { warning } from '../../../sim/checks/property/claim.ts';

/** The reason why a mock service rejects a request. */
export interface Refusal {
  readonly reason: 'rateLimit' | 'error' | 'noRoute' | 'keyInUse' | 'keyOfAnother';
  readonly status: number;
  readonly message: string;
}

/** The configuration of a mock service, which is fixed before any run. */
export interface ServiceDefinition<State> {
  readonly state: State;
  readonly router: Router<State>;
  readonly faults: readonly ServiceFault[];
  /** Whether the routes are the user's, whose events are meant to arrive. Default: false. */
  readonly expectsWebhooks?: boolean;
  readonly quota: { readonly requests: number; readonly per: Micros } | null;
  /** Returns the lower-case name of a route's idempotency key header, or null if it has none. */
  readonly keyHeader: (method: string, path: string) => string | null;
  readonly keyRules: KeyRules;
  readonly webhooks: string | null;
  readonly webhookHeaders: WebhookHeaders;
  readonly refusal: (refusal: Refusal) => ServiceAnswer;
}

/** The details in which APIs differ in their handling of idempotency keys. */
export interface KeyRules {
  /** How long a key is remembered, in microseconds. */
  readonly lifetime: Micros;
  /** Returns the response to a key that the API does not accept, or null. */
  refuse(key: string): ServiceAnswer | null;
  /** Returns what must be equal in two requests with the same key, given their bodies. */
  compared(body: Uint8Array): Uint8Array | string;
  /** Whether a route's response is stored, which uses up the key. */
  isStored(response: SerializedResponse): boolean;
}

/** The rules of an API that accepts any key, compares requests byte by byte, and stores every response for good. */
export const PLAIN_KEYS: KeyRules = {
  lifetime: Infinity,
  refuse: () => null,
  compared: (body) => body,
  isStored: () => true,
};

/** An HTTP request whose body has been received completely. */
export interface ReceivedRequest {
  readonly method: string;
  /** The request target: the path and the query string. */
  readonly target: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly bytes: Uint8Array;
}

/** The response that a mock service sends, and its delay in microseconds. */
export interface ServiceOutcome {
  /** The response, or null to reset the connection instead. */
  readonly response: SerializedResponse | null;
  readonly after: Micros;
}

/** The stored result of a request with an idempotency key. */
interface IdempotencyRecord {
  readonly digest: string;
  readonly response: SerializedResponse;
  /** The time until which the request counts as in progress. */
  readonly doneAt: Micros;
}

/** How long a connection hangs after a lost response before it is reset, in microseconds. */
const MAX_HANG_MICROS = 30 * SECOND;

const FIRST_ID_AFTER_RESTORE = 1_000_000;

/** One mock service for the duration of a run. A crash of its node causes an outage, but loses no state. */
export class Service<State> {
  state: State;
  readonly faults: ServiceFaults;
  readonly webhooks: Webhooks;
  private readonly definition: ServiceDefinition<State>;
  private readonly idempotencyRecords = new Map<string, IdempotencyRecord>();
  /**
   * The last number given out for each prefix. Only the first `restore` clears it, so later ids never recur.
   */
  private readonly ids = new Map<string, number>();
  private firstId = 1;
  /** The arrival times of the requests that count against the quota. */
  private admitted: Micros[] = [];
  /** The end of an injected `rateLimit` fault on the node's clock, in microseconds. The quota is separate. */
  private limitedUntil = -Infinity;

  constructor(definition: ServiceDefinition<State>, random: Stream) {
    this.definition = definition;
    this.state = structuredClone(definition.state);
    this.faults = new ServiceFaults(definition.faults, random);
    this.webhooks = new Webhooks(this.faults, definition.webhookHeaders);
  }

  /**
   * Replaces the state, which may come from another run. New ids start at 1,000,000 so that they do not
   * collide with the ids in it.
   */
  restore(state: State): void {
    this.state = state;
    this.idempotencyRecords.clear();
    this.admitted = [];
    if (this.firstId === 1) this.ids.clear();
    this.firstId = FIRST_ID_AFTER_RESTORE;
  }

  /**
   * Applies an injected rate limit that still lasts, then the quota, and only then draws a fault. A route
   * takes effect during this call, even if its response is delayed or lost.
   */
  handle(request: ReceivedRequest): ServiceOutcome {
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
        return { response: this.executeOnce(request, name, now), after: 0 };
      case 'rateLimit':
        this.limitedUntil = now + random.int(1, 2) * SECOND;
        return this.rejectRateLimited(name, this.limitedUntil - now, fault);
      case 'error': {
        const status = random.pick([500, 503]);
        trace(`fails ${name} with ${status}, without any effect`, fault);
        const message = 'The service has failed. Try again.';
        return { response: this.refusalResponse({ reason: 'error', status, message }), after: 0 };
      }
      case 'slowAnswer': {
        const after = random.pick([100, 500]) * random.int(2, 20) * MILLISECOND;
        const response = this.executeOnce(request, name, now + after);
        trace(`handles ${name}, and delays its response by ${durationOfMicros(after)}`, fault);
        return { response, after };
      }
      case 'lostAnswer': {
        this.executeOnce(request, name, now);
        const [how, outcome] = random.pick<readonly [string, ServiceOutcome]>([
          ['the connection is reset', { response: null, after: 0 }],
          ['the connection hangs', { response: null, after: MAX_HANG_MICROS }],
          [
            'its gateway returns 504',
            { response: serializeResponse({ status: 504, body: 'Gateway Timeout' }), after: 0 },
          ],
        ]);
        trace(`handles ${name}, and drops its response: ${how}`, fault);
        return outcome;
      }
    }
  }

  /** Counts a request against the quota and returns 0, or returns the time until the quota has room. */
  private takeQuota(now: Micros): Micros {
    const { quota } = this.definition;
    if (quota === null) return 0;
    this.admitted = this.admitted.filter((at) => at > now - quota.per);
    const [oldest = now] = this.admitted;
    if (this.admitted.length >= quota.requests) return oldest + quota.per - now;
    this.admitted.push(now);
    return 0;
  }

  private rejectRateLimited(name: string, wait: Micros, fault?: ServiceFault): ServiceOutcome {
    const seconds = Math.ceil(wait / SECOND);
    const why = fault === undefined ? 'the quota is used up' : 'other clients have used up the quota';
    trace(`rejects ${name} for ${seconds} s: ${why}`, fault);
    const response = this.refusalResponse({
      reason: 'rateLimit',
      status: 429,
      message: 'Too many requests.',
    });
    return {
      response: { ...response, headers: { ...response.headers, 'retry-after': String(seconds) } },
      after: 0,
    };
  }

  private refusalResponse(refusal: Refusal): SerializedResponse {
    return serializeResponse({ status: refusal.status, ...this.definition.refusal(refusal) });
  }

  /** Executes a request, or replays the stored response if its idempotency key was already used. */
  private executeOnce(request: ReceivedRequest, name: string, doneAt: Micros): SerializedResponse {
    const { method, target, headers, bytes } = request;
    const header = this.definition.keyHeader(method, target.replace(/\?.*/s, ''));
    const key = header === null || method === 'GET' ? undefined : headers[header];
    if (key === undefined || key === '') return this.execute(request, name);
    const rules = this.definition.keyRules;
    const refusal = rules.refuse(key);
    if (refusal !== null) return serializeResponse(refusal);
    const digest = createHash('sha256')
      .update(`${method} ${target} `)
      .update(rules.compared(bytes))
      .digest('hex');
    const known = this.idempotencyRecords.get(key);
    if (known === undefined || program().kernel.now - known.doneAt > rules.lifetime) {
      const response = this.execute(request, name);
      if (rules.isStored(response)) this.idempotencyRecords.set(key, { digest, response, doneAt });
      return response;
    }
    if (known.digest !== digest) {
      trace(`rejects ${name}: the idempotency key ${shorten(key)} belongs to another request`);
      const message = 'This idempotency key was used for another request.';
      return this.refusalResponse({ reason: 'keyOfAnother', status: 422, message });
    }
    if (program().kernel.now < known.doneAt) {
      trace(`rejects ${name}: the request with the idempotency key ${shorten(key)} is still in progress`);
      const message = 'A request with this idempotency key is still in progress.';
      return this.refusalResponse({ reason: 'keyInUse', status: 409, message });
    }
    trace(`knows the idempotency key ${shorten(key)}, and replays its response to ${name}`);
    return { ...known.response, headers: { ...known.response.headers, 'idempotent-replayed': 'true' } };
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
        else if (this.definition.expectsWebhooks === true) recordClaim(droppedWebhooks);
      },
    });
    if (!isRouteResponse(response))
      throw new TypeError(`the route for ${name} must return { status, headers, body }, not a promise`);
    return serializeResponse(response);
  }
}

function droppedWebhooks(node: string): Claim {
  return warning(
    `the webhooks of ${node}`,
    'are dropped, because they have no URL',
    "Give the mock the option 'webhooks'.",
  );
}

/** Calls a route handler, and ends the run if the mock does not simulate the request. */
function callRoute<State>(route: Route<State>, name: string, request: ServiceRequest<State>): unknown {
  try {
    return route(request);
  } catch (error) {
    const reason = refusalReason(error);
    if (reason === null) throw error;
    const refusal = new ImpureProcessError('call', `${program().name} gets ${name}${reason}`, error as Error);
    program().termination.failRun(refusal);
    throw refusal;
  }
}

/** Returns the text that follows the request in the message of a refusal, or null for any other error. */
function refusalReason(error: unknown): string | null {
  if (error instanceof UnknownResponse) return ` ${error.message}`;
  if (error instanceof UnknownOperation)
    return ', which is not simulated. If the real API has it, write the mock with httpService.';
  if (!(error instanceof NotSimulated)) return null;
  return (
    ` with the parameter ${shorten(error.message)}, which is not simulated. ` +
    `If the real API has it and it does not matter here, give the mock ignoreParameters: [${JSON.stringify(error.parameter)}].`
  );
}

function isRouteResponse(response: unknown): response is ServiceAnswer {
  if (typeof response !== 'object' || response === null || 'then' in response) return false;
  return Object.keys(response).every((part) => ['status', 'headers', 'body'].includes(part));
}
