import type { StepRequest } from '../flow/step.ts';
import type { Subject } from '../probes/probe.ts';
import { PARAMETER, segmentsOf } from './routes.ts';

const CREDENTIAL =
  /^(?:authorization|cookie|x-(?:api-key|auth-token|access-token|[cx]srf-token|user(?:-id)?))$/;

/**
 * Returns the credential headers of a request as one text, which identifies its user. It is empty if there
 * are none.
 */
export function userOf({ headers }: StepRequest): string {
  return Object.entries(headers)
    .flatMap(([name, value]) => (CREDENTIAL.test(name) ? [`${name}: ${String(value)}`] : []))
    .sort()
    .join('\n');
}

/** Returns `request` with the credentials of `other`. */
export function asUserOf(request: StepRequest, other: StepRequest): StepRequest {
  const headers = [
    ...Object.entries(request.headers).filter(([name]) => !CREDENTIAL.test(name)),
    ...Object.entries(other.headers).filter(([name]) => CREDENTIAL.test(name)),
  ];
  return { ...request, headers: Object.fromEntries(headers), login: other.login };
}

/**
 * Redirects a request to the resources and the user of `target`. Each test creates its own rows, so the
 * requests of two tests would otherwise never conflict. Returns null if the path of `target` lacks a resource
 * that the request needs.
 */
export function retarget(subject: Subject, target: Subject): Subject | null {
  const values = new Map(parametersOf(target).map(({ name, value }) => [name, value]));
  const segments = segmentsOf(subject.request.path);
  let { body } = subject.request;
  for (const { name, value, at } of parametersOf(subject)) {
    const replacement = values.get(name);
    if (replacement === undefined) return null;
    segments[at] = replacement;
    if (!/^\d+$/.test(value)) body = body.replaceAll(`"${value}"`, () => `"${replacement}"`);
  }
  const ids = new Map(Array.from(target.request.body.matchAll(ID_FIELD), ([field, name]) => [name, field]));
  body = body.replace(ID_FIELD, (field, name: string) => ids.get(name) ?? field);
  const query = /\?.*/s.exec(subject.request.path)?.[0] ?? '';
  const request = { ...subject.request, path: segments.join('/') + query, body };
  const hasUsers = userOf(request) !== '' && userOf(target.request) !== '';
  return { ...subject, request: hasUsers ? asUserOf(request, target.request) : request };
}

const ID_FIELD = /"(\w+(?:_id|Id))":\s?(?:\d+|"[^"\\]*")/g;

/**
 * Returns the parameters in a request's path. Each is named by the last fixed segment before it, and by its
 * distance from that segment.
 */
function parametersOf({
  route,
  request,
}: Subject): readonly { readonly name: string; readonly value: string; readonly at: number }[] {
  const pattern = segmentsOf(route.split(' ')[1] ?? '');
  return segmentsOf(request.path).flatMap((value, at) => {
    if (pattern[at] !== PARAMETER) return [];
    const fixed = pattern.slice(0, at).findLastIndex((segment) => segment !== PARAMETER);
    return [{ name: `${pattern[fixed]} ${at - fixed}`, value, at }];
  });
}

/** Variants of a request that a service is likely to refuse: one for a resource that does not exist, and one without its fields. */
export function invalidVariants({ route, request }: Subject): readonly StepRequest[] {
  const segments = segmentsOf(request.path);
  const parameter = parametersOf({ route, request }).at(-1);
  const unknown = (value: string): string =>
    /^\d+$/.test(value) ? '987654' : value.replace(/[\da-z]/gi, '0');
  return [
    ...(parameter === undefined
      ? []
      : [
          {
            ...request,
            path: segments.map((each, at) => (at === parameter.at ? unknown(each) : each)).join('/'),
          },
        ]),
    ...(/^\s*\{\s*"/.test(request.body) ? [{ ...request, body: '{}' }] : []),
  ];
}

/** Returns a request that passes the same middleware as the given one, but has no route. */
export function withoutRoute(request: StepRequest): StepRequest {
  return { ...request, path: request.path.replace(/\/?(?=\?|$)/, '/lockstep/no/such/route') };
}
