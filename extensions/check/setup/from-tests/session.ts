import { cookiesSetBy } from '../../experiments/flow/logins.ts';
import { isWrite } from './exchange.ts';
import type { Exchange } from './exchange.ts';

type Headers = Readonly<Record<string, string>>;

/** How the client of a workload authenticates. */
export interface Session {
  /** The request with which it logs in; null if it sends the credentials of the tests. */
  readonly login: Exchange | null;
  /** The headers of all its requests. With a login, they have placeholders for the fields of its response. */
  readonly headers: Headers;
  /** The first request that has changed data in this session. The workload begins with the data before it. */
  readonly first: Exchange;
}

/** Shorter values of a response occur in headers by chance. */
const MIN_TOKEN_LENGTH = 8;

/** Whether a header says who sends a request. */
export function isCredential(name: string): boolean {
  return /auth|cookie|key|session|token/.test(name) && !/idempotency/.test(name);
}

/** The headers of a request that say who sends it. */
export function credentialsOf({ recorded }: Exchange): Headers {
  const entries = Object.entries(recorded.headers).filter(([name]) => isCredential(name));
  return Object.fromEntries(entries.map(([name, value]) => [name, [value].flat().join('; ')]));
}

/** Returns the headers of a request as a client derives them from a login's response; null if that has given it none. */
function derivedHeaders(request: Exchange, login: Exchange): Headers | null {
  const { cookie = '', ...headers } = credentialsOf(request);
  const cookies = cookiesSetBy([login.recorded.response.headers['set-cookie'] ?? []].flat());
  const tokens = [...login.fields].filter(([, value]) => value.length >= MIN_TOKEN_LENGTH);
  const derived = Object.entries(headers).map(([name, value]) => {
    const token = tokens.find(([, each]) => value.endsWith(each));
    return [name, token === undefined ? value : `${value.slice(0, -token[1].length)}{${token[0]}}`] as const;
  });
  const isDerived =
    cookies.some((each) => cookie.split(/;\s*/).includes(each)) ||
    derived.some(([name, value]) => value !== headers[name]);
  return isDerived ? Object.fromEntries(derived) : null;
}

/**
 * Finds the session of the first request that changes data, preferring one with a login, and then one with credentials.
 * `isRepeatable` says whether a request can be sent again, which a registration cannot. There must be an exchange.
 */
export function sessionOf(
  exchanges: readonly Exchange[],
  isRepeatable: (login: Exchange) => boolean,
): Session {
  const writes = exchanges.filter(isWrite);
  const logins = writes.filter((each) => isRepeatable(each) && !('authorization' in each.recorded.headers));
  const authenticated = [...writes, ...exchanges].filter(
    (each) => Object.keys(credentialsOf(each)).length > 0,
  );
  for (const first of authenticated)
    for (const login of logins
      .filter((each) => exchanges.indexOf(each) < exchanges.indexOf(first))
      .reverse()) {
      const headers = derivedHeaders(first, login);
      if (headers !== null) return { login, headers, first };
    }
  const first = (authenticated[0] ?? writes[0] ?? exchanges[0]) as Exchange;
  return { login: null, headers: credentialsOf(first), first };
}
