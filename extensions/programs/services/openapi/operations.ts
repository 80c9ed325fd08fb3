import { posix } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { gap } from '../../../../sim/checks/property/claim.ts';
import { recordClaim } from '../../properties/audit/node-claims.ts';
import { isRunning } from '../../runtime/current.ts';
import { Router } from '../routes.ts';
import type { Route, Routes, ServiceAnswer, ServiceRequest } from '../routes.ts';
import { OpenApiDescription } from './description.ts';
import type { DescriptionNode } from './description.ts';
import { exampleOf } from './example.ts';
import { asLastPage, withoutNextLink } from './pagination.ts';
import { requestMismatch } from './request-mismatch.ts';
import { forgetResources, readResource, writeResource } from './resources.ts';
import type { MatchingRead, ResourceState } from './resources.ts';
import { isRecord } from '../../../../sim/primitives/values/is-record.ts';

/** The state of a mock that is defined by an OpenAPI file. */
export interface OpenApiState {
  /**
   * The requests that the mock has executed, except reads. `operation` is the `operationId`, or else the
   * route.
   */
  readonly calls: {
    readonly operation: string;
    readonly path: string;
    readonly body: ServiceRequest['body'];
  }[];
}

/** The hosts, routes and error responses of a service, as read from an OpenAPI file. */
export interface OpenApiDefinition {
  readonly digest: string;
  readonly hosts: readonly string[];
  readonly routes: Routes<OpenApiState>;
  /** Returns the lower-case name of an operation's idempotency key header, or null if it has none. */
  readonly keyHeader: (method: string, path: string) => string | null;
  /** Returns the file's first example response for an error status, or null if there is none. */
  readonly refusal: (status: number) => ServiceAnswer | null;
}

interface Operation {
  readonly method: string;
  readonly path: string;
  readonly item: Pick<DescriptionNode, 'at'>;
  readonly operation: DescriptionNode;
}

const READ_METHODS = ['get', 'head', 'query'];
const SAFE_METHODS = [...READ_METHODS, 'options', 'trace'];
const METHODS = [...SAFE_METHODS, 'post', 'put', 'patch', 'delete'];
const PATH_ITEM_FIELDS = [
  ...METHODS,
  '$ref',
  'summary',
  'description',
  'servers',
  'parameters',
  'additionalOperations',
];

/**
 * Reads an OpenAPI 3 file.
 *
 * @throws {ProgramError} with the location of the problem if the file is invalid
 */
export function loadOpenApi(file: string): OpenApiDefinition {
  const description = new OpenApiDescription();
  const root = description.open(file);
  expectVersion(root);
  description.hasRefSiblings = !/^3(\.0|$)/.test(String(root.at('openapi').value));
  const hosts = new Set<string>();
  const routes: Record<string, Route<OpenApiState>> = {};
  const keyHeaders = new Map<unknown, string>();
  const errorResponses = new Map<string, ServiceAnswer>();
  const operations = [...operationsIn(root)];
  for (const described of operations) {
    const { method, path, item, operation } = described;
    const responses = operation
      .at('responses')
      .fields()
      .filter(([status]) => !status.startsWith('x-'));
    const wrong = responses.find(([status]) => !/^([1-5](\d\d|XX)|default)$/i.test(status));
    if (wrong !== undefined)
      throw wrong[1].programError(`a response is named by its status, and not '${wrong[0]}'`);
    for (const [status, response] of responses)
      if (/^(429|5..|default)$/.test(status) && !errorResponses.has(status.toUpperCase()))
        errorResponses.set(status.toUpperCase(), exampleResponse(response.dereference()));
    const [status, response] = successOf(operation) ?? [];
    const exampleResult = {
      ...(response !== undefined && exampleResponse(response.dereference())),
      status: Number(status?.replace(/XX/i, '00')) || 200,
    };
    const id = operation.at('operationId');
    const name = id.isAbsent ? `${method.toUpperCase()} ${path}` : id.text();
    const parameters = [...item.at('parameters').items(), ...operation.at('parameters').items()].map(
      (parameter) => parameter.dereference(),
    );
    const read = matchingRead(described, operations);
    const routeAt =
      (line: string): Route<OpenApiState> =>
      (request) => {
        const mismatch = requestMismatch(request, parameters, operation.at('requestBody'));
        if (mismatch !== undefined && isRunning()) doubtRequest(name, mismatch);
        const respond = (base = exampleResult.body): unknown => fitExampleToRequest(base, request, path);
        if (SAFE_METHODS.includes(method)) {
          const stored = READ_METHODS.includes(method) ? readResource(request, line) : undefined;
          return { ...exampleResult, body: method === 'get' && stored !== undefined ? stored : respond() };
        }
        const body = writeResource(request, read, respond);
        request.state.calls.push({ operation: name, path: request.path, body: request.body as unknown });
        return { ...exampleResult, body };
      };
    const key = parameters
      .filter((parameter) => parameter.at('in').value === 'header')
      .map((parameter) => parameter.at('name').text().toLowerCase())
      .find((header) => header.includes('idempotency'));
    const [servers = []] = [operation, item, root]
      .map((part) => part.at('servers').items())
      .filter(({ length }) => length > 0);
    for (const { host, base } of servers.length === 0 ? [{ host: null, base: '' }] : servers.map(serverOf)) {
      if (host !== null) hosts.add(host);
      const line = `${method.toUpperCase()} ${base}${path}`;
      routes[line] = routeAt(line);
      if (key !== undefined) keyHeaders.set(routes[line], key);
    }
  }
  if (Object.keys(routes).length === 0)
    throw root.at('paths').programError('the file has no operation under paths');
  const router = new Router(routes);
  return {
    digest: description.digest,
    hosts: [...hosts],
    routes,
    keyHeader: (method, path) => keyHeaders.get(router.find(method, path)?.route) ?? null,
    refusal: (status) =>
      errorResponses.get(String(status)) ??
      (status >= 500 ? (errorResponses.get('5XX') ?? errorResponses.get('DEFAULT')) : null) ??
      null,
  };
}

/** Wraps the user's routes, whose writes have an unknown effect on the resources that the mock has stored. */
export function besideOpenApi<State>(routes: Routes<State>): Routes<State> {
  const wrap =
    (route: Route<State>): Route<State> =>
    (request) => {
      if (!SAFE_METHODS.includes(request.method.toLowerCase()))
        forgetResources(request as ServiceRequest<ResourceState>);
      return route(request);
    };
  return Object.fromEntries(Object.entries(routes).map(([line, route]) => [line, wrap(route)]));
}

/** The real API may be more lenient than its file, so the mock still serves such a request. */
function doubtRequest(operation: string, mismatch: string): void {
  recordClaim((node) =>
    gap(
      `the operation ${operation} of ${node}`,
      `because a request contradicts the OpenAPI file: ${mismatch}`,
      'Correct the request or the file, or handle the operation in the option routes.',
    ),
  );
}

/** Returns the status and the description of an operation's most successful response. */
function successOf(operation: DescriptionNode): readonly [string, DescriptionNode] | undefined {
  const responses = operation.at('responses').fields();
  return [/^2/, /^3/, /^default/, /^(?!x-)/].flatMap((kind) =>
    responses.filter(([name]) => kind.test(name)),
  )[0];
}

/** Returns the schema of an operation's response as it is written, or undefined if it has none. */
function responseSchema(operation: DescriptionNode): unknown {
  const response = successOf(operation)?.[1].dereference();
  return response && preferredContent(response)?.[1].dereference().at('schema').value;
}

/** Finds the read of what an operation creates or updates, provided that both respond with the same schema. */
function matchingRead(write: Operation, operations: readonly Operation[]): MatchingRead | null {
  const schema = ['post', 'put', 'patch'].includes(write.method)
    ? responseSchema(write.operation)
    : undefined;
  if (schema === undefined) return null;
  const pathOfRead = write.method === 'post' ? `${write.path.replace(/\/$/, '')}/` : write.path;
  for (const { method, path, operation } of operations) {
    if (method !== 'get' || !path.startsWith(pathOfRead)) continue;
    const [, parameter] = /^\{([^{}]+)\}$/.exec(path.slice(pathOfRead.length)) ?? [];
    const isRead = write.method === 'post' ? parameter !== undefined : path === write.path;
    if (isRead && isDeepStrictEqual(responseSchema(operation), schema))
      return parameter === undefined ? { kind: 'self' } : { kind: 'item', parameter };
  }
  return null;
}

function expectVersion(root: DescriptionNode): void {
  if (!root.at('swagger').isAbsent)
    throw root.at('swagger').programError('this is Swagger 2: convert it to OpenAPI 3');
  const version = root.at('openapi');
  if (version.isAbsent) throw root.programError("this is not an OpenAPI file: it has no field 'openapi'");
  if (!/^3(\.|$)/.test(String(version.value)))
    throw version.expectedError('a version from 3.0 on, and before 4');
}

function* operationsIn(root: DescriptionNode): Iterable<Operation> {
  for (const [path, given] of root.at('paths').fields()) {
    if (path.startsWith('x-')) continue;
    if (!path.startsWith('/')) throw given.programError(`a path starts with a slash, and '${path}' does not`);
    // A path item has its own fields in addition to those that it refers to.
    const chain = given.referenceChain();
    const fields = new Map(chain.toReversed().flatMap((each) => each.fields()));
    const item = { at: (key: string) => fields.get(key) ?? given.at(key) };
    for (const [method, operation] of fields) {
      if (METHODS.includes(method)) yield { method, path, item, operation: operation.dereference() };
      else if (method === 'additionalOperations')
        for (const [name, other] of operation.fields()) {
          if (!/^[a-z]+(-[a-z]+)*$/i.test(name)) throw other.programError(`'${name}' is not an HTTP method`);
          yield { method: name.toLowerCase(), path, item, operation: other.dereference() };
        }
      else if (!PATH_ITEM_FIELDS.includes(method) && !method.startsWith('x-'))
        throw operation.programError(`a path has no '${method}'; available: ${PATH_ITEM_FIELDS.join(', ')}`);
    }
  }
}

/**
 * Parses a server URL into its host and base path. `host` is null if the URL is relative. A variable in a
 * subdomain becomes a wildcard.
 */
function serverOf(server: DescriptionNode): { host: string | null; base: string } {
  const url = server.at('url');
  const substituteVariables = (text: string): string =>
    text.replace(/\{(.*?)\}/g, (_, name: string) => {
      const value = server.at('variables').at(name).at('default');
      if (value.isAbsent) throw url.programError(`the variable ${name} has no default`);
      return String(value.value);
    });
  const [, named, base = ''] =
    /^(?:(?:[^/]*:)?\/\/([^/]*))?(.*?)\/*$/s.exec(
      substituteVariables(url.text().replace(/(?<=\/\/[^/]*)\{[^{}]*\}(?=[\w-]*\.)/g, '*')),
    ) ?? [];
  // A host that differs for each customer is left out, or its variable has a placeholder such as `<your-host>`.
  const isUnknown = named === '' || (url.text().includes('{') && /[{<]/.test(named ?? ''));
  const host = isUnknown ? undefined : named;
  // `api.example.com/v1` is formally a relative URL, but is almost certainly a mistake.
  const lacksScheme = named === undefined && /^[\w-]+([.:][\w-]+)*([.][a-z]{2,}|:\d+)(\/|$)/i.test(base);
  if (lacksScheme || (host !== undefined && !/^[\w*-]+(\.[\w*-]+)*(:[1-9]\d{0,4})?$/.test(host)))
    throw url.expectedError("an address such as 'https://api.example.com/v1' or '/v1'");
  // A relative URL is resolved as if the document were at the root.
  return { host: host ?? null, base: posix.resolve('/', base).replace(/\/$/, '') };
}

/** Returns a response's media type with its description, preferring JSON to other types. */
function preferredContent(response: DescriptionNode): readonly [string, DescriptionNode] | undefined {
  const contents = response.at('content').fields();
  return contents.find(([name]) => /json|^\*\/\*/.test(name)) ?? contents[0];
}

/** Builds the example response for a response object. */
function exampleResponse(response: DescriptionNode): ServiceAnswer {
  response.fields();
  const headers: Record<string, string> = {};
  for (const [name, header] of response.at('headers').fields()) {
    const value = exampleOf(header.dereference());
    // The mock's HTTP server sets these transport headers itself.
    if (/^(content-(length|encoding|type)|transfer-encoding|connection)$/i.test(name)) continue;
    if (typeof value !== 'string' && typeof value !== 'number' && typeof value !== 'boolean') continue;
    const text = /^link$/i.test(name) ? withoutNextLink(String(value)) : String(value);
    if (text !== undefined) headers[name] = text.trim();
  }
  const [type, content] = preferredContent(response) ?? [];
  if (type === undefined || content === undefined) return { headers };
  const value = exampleOf(content);
  const isJson = /json|^\*\/\*/.test(type);
  const body = asLastPage(isJson && typeof value === 'string' ? asJson(value) : value);
  return { headers: { ...headers, 'content-type': type.includes('*') ? 'application/json' : type }, body };
}

/**
 * Parses a JSON example that is written as a string, as in many OpenAPI files. Any other string is encoded as
 * a JSON string.
 */
function asJson(text: string): unknown {
  try {
    const value: unknown = JSON.parse(text);
    if (typeof value === 'object') return value;
  } catch {
    // The text is not JSON, so it is the example itself.
  }
  return JSON.stringify(text);
}

/**
 * Adapts an example to a request: fields that the request also has take its values, and a created resource
 * gets a unique id.
 */
function fitExampleToRequest(
  example: unknown,
  { method, params, body, id }: ServiceRequest,
  route: string,
): unknown {
  if (!isRecord(example)) return example;
  const [, last] = /\{([^{}]+)\}$/.exec(route) ?? [];
  const named = { ...params, ...(last !== undefined && { id: params[last] }) };
  const given: Readonly<Record<string, unknown>> = { ...(isRecord(body) && body), ...named };
  const isNew = method === 'POST' && !('id' in given);
  const fields = Object.entries(example).map(([name, value]) => {
    if (name === 'id' && isNew) return [name, numberId(value, id())];
    const other = Object.hasOwn(given, name) ? given[name] : undefined;
    if (typeof value === 'number' && typeof other === 'string' && /^\d+$/.test(other))
      return [name, Number(other)];
    return [name, typeof other === typeof value ? other : value];
  });
  return Object.fromEntries(fields);
}

/** Returns an id in the same format as the example, ending in the given number. */
function numberId(example: unknown, number: string): unknown {
  if (typeof example === 'number') return Number(number);
  if (typeof example !== 'string') return example;
  const isUuid = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i.test(example);
  return example.replace(isUuid ? /.{12}$/ : /\d*$/, (end) => number.padStart(end.length, '0'));
}
