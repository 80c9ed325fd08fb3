import { thrownText } from '../../../../sim/primitives/values/thrown-text.ts';
import { program } from '../current.ts';
import type { EarlierResponses } from './earlier-responses.ts';
import { fetchAs } from '../../node/http/fetch.ts';
import { setTimeout } from '../../node/timers/timers.ts';
import { withoutFields } from '../../properties/ready-made/request-template.ts';
import type {
  CallRequest,
  ScriptCall,
  HttpRequest,
  HttpResponse,
  Outcome,
  CompletedRequest,
} from './request-types.ts';
import type { RunningProgram } from '../running-program.ts';
import { openRequests } from './abandon.ts';
import { earlierResponsesOf } from './earlier-responses.ts';
import { TOO_MANY_CALLS, admitCall, closeCall } from './open-calls.ts';
import { MILLISECOND, microsOfText } from '../../../../sim/index.ts';
import { LOCALHOST } from '../../os/tcp/bindings.ts';

const DEFAULT_TIMEOUT_MS = 5000;

/**
 * Makes a program execute a request of the plan, which may take several steps, and respond with the outcome.
 */
export function handlePlanRequest(own: RunningProgram, id: number, request: unknown): void {
  own.wasCalled ||= own.hasLoaded && !own.hasTerminated;
  if (isCall(request) && request.whenLoaded === true && !admitCall(own, id)) {
    own.kernel.respond(id, { error: TOO_MANY_CALLS });
    return;
  }
  void executeRequest(request, earlierResponsesOf(own.kernel.nodes, own.name)).then((done) => {
    if (done.request !== null) own.lastCompletedRequest = done;
    closeCall(own, id);
    own.kernel.respond(id, done.answer);
  });
}

/** Executes a request of the plan. */
export async function executeRequest(planned: unknown, earlier: EarlierResponses): Promise<CompletedRequest> {
  if (!isFetch(planned)) return { request: planned, answer: await dispatchRequest(planned) };
  const given = earlier.valuesFor(planned);
  let request: HttpRequest;
  try {
    request = earlier.fill(planned);
  } catch (error) {
    return { request: null, answer: { error: reasonOf(error) } };
  }
  const outcome = await dispatchRequest(request);
  if ('body' in outcome) earlier.add(outcome.body, { ...request, given });
  return { request, answer: { ...outcome, method: methodOf(request), url: request.url } };
}

/** The valid keys of a call. */
const CALL_KEYS: Readonly<Record<keyof CallRequest, true>> = { call: true, with: true, whenLoaded: true };

/** The valid keys of an HTTP request. */
const HTTP_REQUEST_KEYS: Readonly<Record<keyof HttpRequest, true>> = {
  url: true,
  method: true,
  headers: true,
  json: true,
  body: true,
  timeout: true,
  as: true,
  expectedStatus: true,
};

async function dispatchRequest(request: unknown): Promise<Outcome> {
  if (!isScriptCall(request)) validateRequest(request);
  try {
    if (isCall(request)) return { result: await callExport(request) };
    if (isFetch(request))
      return await (program().httpSession?.send(request, sendHttpRequest) ?? sendHttpRequest(request));
  } catch (error) {
    return { error: reasonOf(error) };
  }
  throw new TypeError(
    `a request to a program must be { call: … } or { url: … }, not ${JSON.stringify(request)}`,
  );
}

type AnyFunction = (...values: readonly unknown[]) => unknown;

function isFunction(value: unknown): value is AnyFunction {
  return typeof value === 'function';
}

/** Validates a request of the plan. @throws {TypeError} if it is invalid, and so would fail in every run */
function validateRequest(request: unknown): void {
  if (!isCall(request) && !isFetch(request)) return;
  const parts = isCall(request) ? CALL_KEYS : HTTP_REQUEST_KEYS;
  const unknown = Object.keys(request).find((part) => !Object.hasOwn(parts, part));
  if (unknown !== undefined)
    throw new TypeError(`a request has no field '${unknown}'; available: ${Object.keys(parts).join(', ')}`);
  if (isFetch(request)) timeoutMsOf(request);
  const { expectedStatus = 400 } = isFetch(request) ? request : {};
  if (!Number.isInteger(expectedStatus) || expectedStatus < 400 || expectedStatus > 499)
    throw new TypeError(
      `expectedStatus must be a number from 400 to 499, not ${JSON.stringify(expectedStatus)}`,
    );
  // A module that is still loading may not have defined its exports. Calls with `whenLoaded` come from built-in
  // properties, which find the exporting nodes in a first run.
  if (isCall(request) && request.whenLoaded !== true && program().hasLoaded)
    getExportedFunction(request.call);
}

async function callExport({ call, with: values = [], whenLoaded = false }: CallRequest): Promise<unknown> {
  if (whenLoaded && !program().hasLoaded) await program().loading;
  return await getExportedFunction(call)(...values);
}

/** The names of a module's exported functions. */
export function exportedFunctionNames(exports: unknown): readonly string[] {
  const all = Object(exports) as Readonly<Record<string, unknown>>;
  return Object.keys(all).filter((name) => isFunction(all[name]));
}

/** The exported function of this name. */
function getExportedFunction(call: string): AnyFunction {
  const exports = program().exports as Readonly<Record<string, unknown>>;
  const action = exports[call];
  if (isFunction(action)) return action;
  if (!program().hasLoaded) throw new Error('the program has not finished loading');
  const names = exportedFunctionNames(exports);
  throw new TypeError(`the program exports no function '${call}'; it exports: ${names.join(', ') || 'none'}`);
}

/** The origin of the program's first server. */
function ownOrigin(): string {
  const { ports, name } = program().kernel;
  const port = ports.first ?? 80;
  return `http://${ports.first === null || ports.listensOn(port, 'tcp', LOCALHOST) ? 'localhost' : name}:${port}`;
}

async function sendHttpRequest(request: HttpRequest): Promise<{ status: number; body: unknown }> {
  const { url, headers = {}, json, body } = request;
  const timeout = timeoutMsOf(request);
  const controller = new AbortController();
  const timer = setTimeout(() => controller.abort(new Error(`no answer within ${timeout} ms`)), timeout);
  const open = openRequests.get().add(controller);
  try {
    const own = ownOrigin();
    const response = await fetchAs(
      { jar: program().httpSession?.jar ?? null, hasTimeouts: false },
      url.startsWith('/') ? `${own}${url}` : url,
      {
        method: methodOf(request),
        headers: json === undefined ? headers : { 'content-type': 'application/json', ...headers },
        ...(json === undefined ? (body === undefined ? {} : { body }) : { body: JSON.stringify(json) }),
        signal: controller.signal,
      },
    );
    return { status: response.status, body: parseJsonOrText(await response.text()) };
  } finally {
    timer.close();
    open.delete(controller);
  }
}

function timeoutMsOf({ timeout = DEFAULT_TIMEOUT_MS }: HttpRequest): number {
  return typeof timeout === 'number' ? timeout : microsOfText('timeout', timeout, MILLISECOND) / MILLISECOND;
}

/** The method with which an HTTP request is sent. */
export function methodOf({ method, json, body }: HttpRequest): string {
  return method ?? (json === undefined && body === undefined ? 'GET' : 'POST');
}

/**
 * Formats a request of the plan, as in `POST http://server:8080/lock {"client":"ann"}` or `work(1)`. Returns
 * undefined for any other value.
 */
export function formatRequest(request: unknown): string | undefined {
  if (isCall(request)) {
    const values = (request.with ?? []).map((value) => JSON.stringify(value));
    return `${request.call}(${values.join(', ')})`;
  }
  if (!isFetch(request)) return undefined;
  const { url, json, body } = request;
  const content = json === undefined ? body : JSON.stringify(json);
  return [methodOf(request), url, ...(content === undefined ? [] : [content])].join(' ');
}

/**
 * Formats a request's target without its arguments or body, as in `POST http://server:8080/orders/{id}` or
 * `work()`. Returns undefined for any other value.
 */
export function formatTarget(request: unknown): string | undefined {
  if (isCall(request)) return `${request.call}()`;
  return isFetch(request) ? `${methodOf(request)} ${withoutFields(request.url)}` : undefined;
}

/**
 * Formats an HTTP response, as in `200 (GET http://shop:8080/orders/o1) {"id":"o1"}`. Returns undefined for
 * any other value.
 */
export function formatResponse(response: unknown): string | undefined {
  if (!isFetch(response) || !('status' in response || 'error' in response)) return undefined;
  const { status, body, error, method = '', url } = response as HttpResponse & { readonly url: string };
  const content = typeof body === 'string' ? body : JSON.stringify(body ?? error);
  return `${status ?? 'error'} (${method} ${url}) ${content}`.trim();
}

/** Parses JSON; returns any other text unchanged. */
export function parseJsonOrText(text: string): unknown {
  try {
    return JSON.parse(text) as unknown;
  } catch {
    return text;
  }
}

function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return thrownText(error);
  const { cause } = error;
  return cause instanceof Error ? cause.message : error.message;
}

function isCall(request: unknown): request is CallRequest {
  return (
    typeof request === 'object' && request !== null && 'call' in request && typeof request.call === 'string'
  );
}

function isScriptCall(request: unknown): request is ScriptCall {
  return isCall(request) && 'from' in request && request.from === 'script';
}

/** Whether a request of the plan is an HTTP request. */
export function isFetch(request: unknown): request is HttpRequest {
  return (
    typeof request === 'object' && request !== null && 'url' in request && typeof request.url === 'string'
  );
}
