import type { IncomingMessage } from 'node:http';
import { unescape } from 'node:querystring';
import { PARAMETER, isRandomToken } from '../experiments/plan/routes.ts';
import { liveContext } from './context.ts';
import type { RouteMatch } from './context.ts';

/** Registers the function that tells the matched route of the running request. The outermost application counts. */
export function watchRouter(match: () => RouteMatch): void {
  const context = liveContext();
  if (context?.isCopy === false) context.routers.push(match);
}

/**
 * Follows the routers of Express, which assign `params` for each path that matches, and `route` for the last of them.
 * Neither keeps the path at which a router is mounted.
 */
export function watchExpress(request: IncomingMessage): void {
  const mountParameters = new Map<string, unknown>();
  let params: unknown;
  const fields = request as {
    readonly route?: { readonly path?: unknown };
    readonly baseUrl?: string;
    readonly app?: ExpressApp;
  };
  let base = '';
  if (!('params' in request))
    Object.defineProperty(request, 'params', {
      configurable: true,
      get: () => params,
      set(next: unknown) {
        // If the base has grown, the previous parameters are those of a mount.
        const { baseUrl = '' } = fields;
        if (baseUrl.length > base.length)
          for (const [name, value] of Object.entries(params ?? {})) mountParameters.set(name, value);
        base = baseUrl;
        params = next;
        Object.defineProperty(request, 'params', { enumerable: true });
      },
    });
  watchRouter(() => ({ path: fields.route?.path, mountParameters, application: outermost(fields.app) }));
}

interface ExpressApp {
  readonly parent?: ExpressApp;
}

const outermost = (app?: ExpressApp): ExpressApp | undefined => (app?.parent ? outermost(app.parent) : app);

/**
 * Returns the pattern of a request's whole path, such as `/teams/:team/shelves/:kind`. It is null for a wildcard or a
 * regular expression, behind which the service may route on its own.
 */
export function patternOf(url: string, { path, mountParameters = new Map() }: RouteMatch): string | null {
  const actual = segmentsOf(url.replace(/\?.*/s, ''));
  const fits = (pattern: readonly string[]): boolean =>
    pattern.length <= actual.length &&
    pattern.every(
      (segment, at) =>
        segment.includes(':') || segment.toLowerCase() === actual.at(at - pattern.length)?.toLowerCase(),
    );
  const own = [path]
    .flat()
    .flatMap((each) => (typeof each === 'string' && !each.includes('*') ? alternativesOf(each) : []))
    .find(fits);
  if (own === undefined) return null;
  const unused = [...mountParameters];
  const mount = actual.slice(0, actual.length - own.length).map((segment) => {
    const at = unused.findIndex(([, value]) => value === unescape(segment));
    if (at >= 0) return `:${unused.splice(at, 1)[0]?.[0]}`;
    // No router declares the parameters in a prefix that a middleware has stripped.
    return isRandomToken(unescape(segment)) ? PARAMETER : segment;
  });
  return `/${[...mount, ...own].join('/')}`;
}

const segmentsOf = (path: string): string[] => path.split('/').filter((segment) => segment !== '');

/** Returns the segments of a route's path in one syntax, first with and then without each optional one at its end. */
export function alternativesOf(path: string): readonly (readonly string[])[] {
  const plain = path
    .replace(/\{(\/:\w+)\}/g, '$1?') // Express 5 has `{/:id}`.
    .replace(/(?<=:\w+)(?:\([^/]*\)|\{[^/]*\})/g, '') // A parameter may have a regular expression.
    .replace(/\{(\w+\??)\}/g, ':$1'); // hapi has `{id}`.
  const segments = segmentsOf(plain);
  const required = segments.findLastIndex((segment) => !segment.endsWith('?')) + 1;
  return Array.from({ length: segments.length - required + 1 }, (_, omitted) =>
    segments.slice(0, segments.length - omitted).map((segment) => segment.replace(/\?$/, '')),
  );
}
