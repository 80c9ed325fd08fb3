import { streams } from '../../sim/index.ts';
import type { Code } from '../runtime/modules/code.ts';
import { program as current } from '../runtime/current.ts';
import { microsOf } from '../runtime/duration.ts';
import type { Duration } from '../runtime/duration.ts';
import type { FolderOf, ProgramProcess } from '../runtime/load-programs.ts';
import { processOf } from '../runtime/program-process.ts';
import { expectKnown, folderInStack, pathOf } from '../runtime/program.ts';
import type { RunningProgram } from '../runtime/running-program.ts';
import { Hosts } from './hosts.ts';
import type { Hosted } from './hosts.ts';
import { SERVICE_FAULTS, expectServiceFault } from './service-faults.ts';
import type { Mishap } from './service-faults.ts';
import { describedBy } from './openapi/operations.ts';
import type { OpenApiState } from './openapi/operations.ts';
import { Router } from './routes.ts';
import type { Routes, ServiceAnswer } from './routes.ts';
import { serve } from './serve.ts';
import { Service } from './service.ts';
import type { Refusal, ServiceDefinition } from './service.ts';
import type { WebhookHeaders } from './webhooks.ts';

/** What can be said of every service. */
export interface CommonServiceOptions {
  /** The names by which programs reach it, beside that of its node: `'api.example.com'`, `'*.example.com'`, `'minio:9000'`. */
  readonly host?: string | readonly string[];
  /** What seeds may draw. Absent: all. */
  readonly mishaps?: readonly Mishap[];
  /** It refuses requests beyond these, with 429 and `Retry-After`. Absent: it has no limit. */
  readonly quota?: { readonly requests: number; readonly per: Duration };
}

/** What a service of others does. */
export interface HttpServiceOptions<State extends object = object> extends CommonServiceOptions {
  /** What it keeps at first, as JSON. Properties see it. */
  readonly state?: State;
  /** What it does, by method and path: `'GET /orders/{id}'`. They replace operations of `openapi`. */
  readonly routes?: Routes<State>;
  /** A file of OpenAPI 3, YAML or JSON, whose operations it answers with their examples, or else by their schemas. */
  readonly openapi?: string;
  /**
   * The header by which a request can be repeated without a second effect, such as `'Idempotency-Key'`. Absent: those that
   * `openapi` names, or none. `false`: none.
   */
  readonly idempotencyKey?: string | false;
  /** Where its webhooks go: `'http://shop:8080/hooks'`. Absent: nowhere. */
  readonly webhooks?: string;
  /** Makes the headers of a webhook, such as its signature. */
  readonly webhookHeaders?: WebhookHeaders;
  /** What it answers when it refuses or fails a request. Absent: `{ error: { message } }`. */
  readonly refusal?: (refusal: Refusal) => ServiceAnswer;
}

/** The names of {@link CommonServiceOptions}. */
export const COMMON_OPTIONS = ['host', 'mishaps', 'quota'];

const OPTIONS = ['state', 'routes', 'openapi', 'idempotencyKey', 'webhooks', 'webhookHeaders', 'refusal'];

/**
 * A node that stands in for the HTTP service of another company. Seeds draw what goes wrong there: rate limits, errors, lost
 * answers, and webhooks that come late, twice or out of order.
 *
 * ```ts
 * mail: httpService({
 *   host: 'api.mail.example',
 *   state: { sent: [] as string[] },
 *   routes: { 'POST /v1/messages': ({ body, state }) => ({ status: 201, body: { id: state.sent.push(body.to) } }) },
 * }),
 * ```
 */
export function httpService<State extends object = OpenApiState>(
  options: HttpServiceOptions<State>,
): ProgramProcess {
  expectKnown('httpService', options, [...COMMON_OPTIONS, ...OPTIONS]);
  return serviceNode('httpService', options, new Error('called here'));
}

/** `caller`: the function that the user has called. `calledHere`: made in it; the path of `openapi` is taken from its caller. */
export function serviceNode<State extends object>(
  caller: string,
  options: HttpServiceOptions<State>,
  calledHere = new Error('called here'),
): ProgramProcess & Hosted {
  const { host, openapi, routes = {}, idempotencyKey } = options;
  let hosts: Hosts;
  let definition: ServiceDefinition<State>;
  try {
    hosts = new Hosts([host ?? []].flat());
    definition = definitionOf(options);
  } catch (error) {
    throw error instanceof TypeError ? new TypeError(`${caller}: ${error.message}`) : error;
  }
  /** By the list of a world's nodes, and by name. */
  const worlds = new WeakMap<readonly string[], Map<string, Service<State>>>();
  const serviceOf = ({ kernel, name }: RunningProgram): Service<State> => {
    const services = worlds.get(kernel.nodes) ?? new Map<string, Service<State>>();
    const service =
      services.get(name) ?? new Service(definition, streams(kernel.incarnation).stream('mishaps'));
    worlds.set(kernel.nodes, services.set(name, service));
    return service;
  };
  const start = (): unknown => {
    const program = current();
    const service = serviceOf(program);
    serve(hosts.ports, (request) => service.handle(request));
    service.webhooks.resume();
    program.hasLoaded = true;
    return {
      mishap(name: unknown): void {
        expectServiceFault(name);
        service.mishaps.order(name);
      },
    };
  };
  /** Adds what the file says. Returns its digest. */
  const describe = (file: string): string => {
    const described = describedBy(file);
    if (host === undefined) hosts = new Hosts(described.hosts);
    definition = {
      ...definition,
      state: { calls: [], ...definition.state },
      router: new Router(routes, described.routes as Routes<object>),
      ...(idempotencyKey === undefined && { keyHeader: described.keyHeader }),
      refusal: options.refusal ?? ((refusal) => described.refusal(refusal.status) ?? plainRefusal(refusal)),
    };
    return described.digest;
  };
  const load = (folderOf: FolderOf = folderInStack): Promise<Code> =>
    Promise.resolve().then(() => {
      return {
        digest: openapi === undefined ? '' : describe(pathOf(openapi, folderOf(calledHere))),
        hasAssertions: false,
        start,
      };
    });
  const invocation = { file: '/service', args: [], env: {}, files: {} };
  return {
    ...processOf(
      load,
      invocation,
      (program) => serviceOf(program).state,
      () => undefined,
    ),
    isAt: (name) => hosts.has(name),
  };
}

/** @throws {TypeError} if an option makes no sense */
function definitionOf<State extends object>(options: HttpServiceOptions<State>): ServiceDefinition<State> {
  const {
    state = {} as State,
    routes,
    openapi,
    mishaps = SERVICE_FAULTS,
    quota,
    idempotencyKey = false,
    webhooks,
  } = options;
  if (routes === undefined && openapi === undefined)
    throw new TypeError('it needs routes, or a file as openapi');
  if (typeof state !== 'object' || Array.isArray(state)) throw new TypeError('state must be an object');
  if (!Array.isArray(mishaps))
    throw new TypeError(`mishaps must be a list of some of ${SERVICE_FAULTS.join(', ')}`);
  mishaps.forEach(expectServiceFault);
  if (idempotencyKey !== false && typeof idempotencyKey !== 'string')
    throw new TypeError("idempotencyKey is the name of a header, such as 'Idempotency-Key', or false");
  if (webhooks !== undefined && !/^https?:\/\/./.test(webhooks))
    throw new TypeError(`webhooks is a URL such as 'http://shop:8080/hooks', and not '${webhooks}'`);
  return {
    state,
    router: new Router(routes ?? {}),
    mishaps: mishaps as readonly Mishap[],
    quota: quota === undefined ? null : quotaOf(quota),
    keyHeader: () => (idempotencyKey === false ? null : idempotencyKey.toLowerCase()),
    webhooks: webhooks ?? null,
    webhookHeaders: options.webhookHeaders ?? (() => ({})),
    refusal: options.refusal ?? plainRefusal,
  };
}

function quotaOf({
  requests,
  per,
}: NonNullable<CommonServiceOptions['quota']>): ServiceDefinition<never>['quota'] {
  const micros = microsOf(per);
  if (micros === null || !Number.isInteger(requests) || requests < 1)
    throw new TypeError("quota is written as { requests: 100, per: '1s' }");
  return { requests, per: micros };
}

function plainRefusal({ message }: Refusal): ServiceAnswer {
  return { body: { error: { message } } };
}
