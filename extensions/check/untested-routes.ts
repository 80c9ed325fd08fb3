import { ANY_METHOD } from './agent/messages/messages.ts';
import type { Exchange, RegisteredRoute, RequestLine } from './agent/messages/messages.ts';

/** Compares the routes that the applications have registered with the requests of the tests. */
export class UntestedRoutes {
  private readonly registered = new Map<string, RegisteredRoute>();
  /** For each distinct request, the name of the route that its router has matched, or null if that is unknown. */
  private readonly requests = new Map<string, RequestLine & { readonly route: string | null }>();

  /** Records a request when it arrives, because its response may never be seen. */
  begin({ method, path }: RequestLine): void {
    const line = withoutQuery({ method, path });
    if (!this.requests.has(nameOf(line))) this.requests.set(nameOf(line), { ...line, route: null });
  }

  end({
    request,
    pattern,
    registered = [],
  }: Pick<Exchange, 'pattern' | 'registered'> & { readonly request: RequestLine }): void {
    const line = withoutQuery(request);
    for (const route of registered) this.registered.set(nameOf(route), route);
    if (pattern !== null)
      this.requests.set(nameOf(line), { ...line, route: nameOf({ ...line, path: pattern }) });
  }

  /**
   * The registered routes that may change data, and that no test has called. A request without a known route, such as one
   * that a middleware has refused, counts for each route that fits its path. A wildcard may be a middleware itself.
   */
  get names(): readonly string[] {
    const requests = [...this.requests.values()];
    const matched = new Set(requests.map(({ route }) => route));
    const unmatched = requests.filter(({ route }) => route === null || !this.registered.has(route));
    const isCalled = ({ method, path, expression }: RegisteredRoute): boolean => {
      const fits = matcherOf(expression);
      return (method === ANY_METHOD || path.includes('*') ? requests : unmatched).some(
        (request) => [ANY_METHOD, request.method].includes(method) && fits(request.path),
      );
    };
    return [...this.registered]
      .flatMap(([name, route]) => (matched.has(name) || isCalled(route) ? [] : name))
      .sort();
  }
}

const nameOf = ({ method, path }: RequestLine): string => `${method} ${path}`;
const withoutQuery = ({ method, path }: RequestLine): RequestLine => ({
  method,
  path: path.replace(/\?.*/s, ''),
});

/** A regular expression of the user's may be invalid without its flags. Its route is then named in any case. */
function matcherOf(expression: string): (path: string) => boolean {
  try {
    const pattern = new RegExp(expression, 'i');
    return (path) => pattern.test(path);
  } catch {
    return () => false;
  }
}
