import type { Step, StepRequest } from './step.ts';

/** Returns the `name=value` part of each `Set-Cookie` header. */
export function cookiesSetBy(headers: readonly string[]): readonly string[] {
  return headers.map((header) => header.replace(/;.*/s, '').trim());
}

/** Returns the `name=value` pairs of a request's `Cookie` header. */
export function cookiesOf({ headers }: StepRequest): readonly string[] {
  return [headers['cookie'] ?? []].flat().flatMap((header) => header.split(/;\s*/));
}

/**
 * Sets the `login` of each request to the earlier request that set one of its cookies without changing any
 * data. Such a session can only be stored in the cookie or in the service's memory.
 */
export function withLogins(steps: readonly Step[]): readonly Step[] {
  const firstSetBy = new Map<string, Step>();
  return steps.map((step) => {
    const login = cookiesOf(step.request)
      .map((cookie) => firstSetBy.get(percentDecode(cookie)))
      .findLast((each) => each?.changed.length === 0);
    for (const cookie of (step.cookies ?? []).map(percentDecode))
      if (!firstSetBy.has(cookie)) firstSetBy.set(cookie, step);
    return login === undefined ? step : { ...step, request: { ...step.request, login: login.request } };
  });
}

/** Decodes a cookie for comparison, because test clients may escape other characters than the server did. */
function percentDecode(cookie: string): string {
  return cookie.replace(/%([\da-f]{2})/gi, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));
}
