import { isFetch, parseJsonOrText } from '../../../../programs/runtime/requests/requests.ts';
import type { HttpRequest, HttpResponse } from '../../../../programs/runtime/requests/request-types.ts';
import type { StepRequest } from '../../flow/step.ts';
import type { WholeResponse } from '../lab.ts';

/** An entry of a system's option `requests`, with the node that sends it. */
export interface PlannedRequest {
  readonly node: string;
  readonly body: HttpRequest;
}

/** A placeholder that is a whole JSON string can stand for a number, so the quotes belong to it. */
const PLACEHOLDER = /"?\{[\w.]+\}"?/;

/** Returns the entry of `requests` of which a request is an instance, if there is one. */
export function plannedFormOf(
  request: StepRequest,
  requests: Readonly<Record<string, readonly unknown[]>>,
): PlannedRequest | undefined {
  if (request.isInvented === true) return undefined;
  return Object.entries(requests)
    .flatMap(([node, list]) => list.filter(isFetch).map((body) => ({ node, body })))
    .find(({ body }) => isInstanceOf(request, body));
}

/** Returns a response as the client of a planned request would report it. */
export function plannedResponse(
  { method, path }: StepRequest,
  { body: planned }: PlannedRequest,
  { status, body }: WholeResponse,
): HttpResponse {
  const result =
    status === 0 ? { error: 'the connection was closed' } : { status, body: parseJsonOrText(body) };
  return { ...result, method, url: new URL(planned.url).origin + path };
}

function isInstanceOf(request: StepRequest, { url, method, headers = {}, json, body }: HttpRequest): boolean {
  const content = json === undefined ? body : JSON.stringify(json);
  const [, host, path = ''] = /^\w+:\/\/([^/]*)(.*)$/s.exec(url) ?? [];
  return (
    request.method === (method?.toUpperCase() ?? (content === undefined ? 'GET' : 'POST')) &&
    (request.host ?? host) === host &&
    fills(request.path, path || '/') &&
    fills(Buffer.from(request.body, 'latin1').toString(), content ?? '') &&
    Object.entries(headers).every(([name, value]) =>
      fills(String(request.headers[name.toLowerCase()]), value),
    )
  );
}

/** Whether a text results from a template, with any values for its placeholders. */
function fills(text: string, template: string): boolean {
  const literals = template.split(PLACEHOLDER).map((literal) => RegExp.escape(literal));
  return new RegExp(`^${literals.join('.*')}$`, 's').test(text);
}
