import { streams, microsOfText } from '../../../sim/index.ts';
import { Hosts } from '../os/tcp/service-hosts.ts';
import type { Hosted } from '../os/tcp/service-hosts.ts';
import { program as current } from '../runtime/current.ts';
import type { FolderOf, ProgramProcess } from '../../../platform/programs/loadable-process.ts';
import type { Code } from '../runtime/modules/code.ts';
import { pathOf } from '../runtime/program-options.ts';
import { createProgramProcess } from '../runtime/program-process.ts';
import { expectKnown, folderInStack } from '../runtime/program.ts';
import type { RunningProgram } from '../runtime/running-program.ts';
import { besideOpenApi, loadOpenApi } from './openapi/operations.ts';
import type { OpenApiState } from './openapi/operations.ts';
import { Router } from './routes.ts';
import type { Routes, ServiceAnswer } from './routes.ts';
import { serve } from './serve.ts';
import { SERVICE_FAULTS, expectServiceFault } from './service-faults.ts';
import type { ServiceFault } from './service-faults.ts';
import { PLAIN_KEYS, Service } from './service.ts';
import type { KeyRules, Refusal, ServiceDefinition } from './service.ts';
import type { WebhookHeaders } from './webhooks.ts';
import type { Duration } from '../../../sim/index.ts';

/** Options of every mock service. */
export interface CommonServiceOptions {
  /** Host names in addition to the node name: `'api.example.com'`, `'*.example.com'`, `'minio:9000'`. */
  readonly host?: string | readonly string[];
  /** The faults that seeds may inject. Default: all. */
  readonly faults?: readonly ServiceFault[];
  /** Rate limit: further requests get 429 with `Retry-After`. Default: none. */
  readonly quota?: { readonly requests: number; readonly per: Duration };
}

/** Options of {@link httpService}. */
export interface HttpServiceOptions<State extends object = object> extends CommonServiceOptions {
  /** Initial state, as JSON. Routes mutate it, and properties read it with `world.state(name)`. */
  readonly state?: State;
  /** Handlers by method and path: `'GET /orders/{id}'`. They override operations of `openapi`. */
  readonly routes?: Routes<State>;
  /**
   * An OpenAPI 3 file, in YAML or JSON. Its operations respond with their examples, or with values generated from their
   * schemas.
   */
  readonly openapi?: string;
  /**
   * Header with the idempotency key, such as `'Idempotency-Key'`; `false` disables keys. Default: the headers that
   * `openapi` names, if any.
   */
  readonly idempotencyKey?: string | false;
  /** The URL that receives the service's webhooks: `'http://shop:8080/hooks'`. Default: none. */
  readonly webhooks?: string;
  /** Computes the headers of a webhook, such as its signature. */
  readonly webhookHeaders?: WebhookHeaders;
  /** Builds the response to a rejected or failed request. Default body: `{ error: { message } }`. */
  readonly refusal?: (refusal: Refusal) => ServiceAnswer;
}

/** The keys of {@link CommonServiceOptions}, for validating options. */
export const COMMON_OPTIONS = ['host', 'faults', 'quota'];

const OPTIONS = ['state', 'routes', 'openapi', 'idempotencyKey', 'webhooks', 'webhookHeaders', 'refusal'];

/**
 * A node that mocks a third-party HTTP API. Seeds inject its faults: rate limits, errors, lost responses, and late,
 * duplicated or reordered webhooks.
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

/**
 * Creates the node of a mock service. `caller` names the public function in error messages. `calledHere` is
 * an error created in that function, whose stack locates the module that `openapi` is relative to.
 *
 * The options are validated at once. `load` adds an OpenAPI file by replacing `hosts` and `definition`, so
 * both must be read only when they are needed. `start` runs at each start of the node, and finds the same
 * `Service` throughout a run.
 */
export function serviceNode<State extends object>(
  caller: string,
  options: HttpServiceOptions<State> & { readonly keyRules?: KeyRules },
  calledHere = new Error('called here'),
): ProgramProcess & Hosted {
  const { host, openapi, routes = {}, idempotencyKey } = options;
  let hosts: Hosts;
  let definition: ServiceDefinition<State>;
  try {
    hosts = new Hosts([host ?? []].flat());
    definition = {
      ...definitionOf(options),
      keyRules: options.keyRules ?? PLAIN_KEYS,
      expectsWebhooks: caller === 'httpService',
    };
  } catch (error) {
    throw error instanceof TypeError ? new TypeError(`${caller}: ${error.message}`) : error;
  }
  /** The service instances, keyed by a world's node list and then by node name. */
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
    program.admin = {
      kind: 'http',
      state: () => service.state,
      restore: (state) => service.restore(state as State),
      divertWebhooks(receive) {
        service.webhooks.onDiverted = receive;
      },
    };
    program.hasLoaded = true;
    const fault = (name: unknown): void => {
      expectServiceFault(name);
      service.faults.force(name);
    };
    return { fault, mishap: fault };
  };
  /** Loads an OpenAPI file, adds its operations to the service, and returns its digest. */
  const applyOpenApi = (file: string): string => {
    const described = loadOpenApi(file);
    if (host === undefined) hosts = new Hosts(described.hosts);
    definition = {
      ...definition,
      state: { calls: [], ...definition.state },
      router: new Router(besideOpenApi(routes), described.routes as Routes<object>),
      ...(idempotencyKey === undefined && { keyHeader: described.keyHeader }),
      refusal: options.refusal ?? ((refusal) => described.refusal(refusal.status) ?? defaultRefusal(refusal)),
    };
    return described.digest;
  };
  const load = (folderOf: FolderOf = folderInStack): Promise<Code> =>
    Promise.resolve().then(() => {
      return {
        digest: openapi === undefined ? '' : applyOpenApi(pathOf(openapi, folderOf(calledHere))),
        hasAssertions: false,
        start,
      };
    });
  const invocation = { file: '/service', args: [], env: {}, files: {} };
  return {
    ...createProgramProcess(
      load,
      invocation,
      (program) => serviceOf(program).state,
      () => undefined,
    ),
    isAt: (name) => hosts.has(name),
  };
}

/**
 * Validates the options and converts them to a service definition.
 *
 * @throws {TypeError} if an option is invalid
 */
function definitionOf<State extends object>(
  options: HttpServiceOptions<State>,
): Omit<ServiceDefinition<State>, 'keyRules'> {
  const {
    state = {} as State,
    routes,
    openapi,
    faults = SERVICE_FAULTS,
    quota,
    idempotencyKey = false,
    webhooks,
  } = options;
  if (routes === undefined && openapi === undefined)
    throw new TypeError('it needs routes, or a file as openapi');
  if (typeof state !== 'object' || Array.isArray(state)) throw new TypeError('state must be an object');
  if (!Array.isArray(faults))
    throw new TypeError(`faults must be a list of some of ${SERVICE_FAULTS.join(', ')}`);
  faults.forEach(expectServiceFault);
  if (idempotencyKey !== false && typeof idempotencyKey !== 'string')
    throw new TypeError("idempotencyKey is the name of a header, such as 'Idempotency-Key', or false");
  if (webhooks !== undefined && !/^https?:\/\/./.test(webhooks))
    throw new TypeError(`webhooks is a URL such as 'http://shop:8080/hooks', and not '${webhooks}'`);
  return {
    state,
    router: new Router(routes ?? {}),
    faults: faults as readonly ServiceFault[],
    quota: quota === undefined ? null : quotaOf(quota),
    keyHeader: () => (idempotencyKey === false ? null : idempotencyKey.toLowerCase()),
    webhooks: webhooks ?? null,
    webhookHeaders: options.webhookHeaders ?? (() => ({})),
    refusal: options.refusal ?? defaultRefusal,
  };
}

function quotaOf({
  requests,
  per,
}: NonNullable<CommonServiceOptions['quota']>): ServiceDefinition<never>['quota'] {
  const micros = microsOfText('quota.per', per, 1);
  if (!Number.isInteger(requests) || requests < 1)
    throw new TypeError("quota is written as { requests: 100, per: '1s' }");
  return { requests, per: micros };
}

function defaultRefusal({ message }: Refusal): ServiceAnswer {
  return { body: { error: { message } } };
}
