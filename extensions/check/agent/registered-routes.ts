import { types } from 'node:util';
import { isMeantToRead } from '../experiments/flow/step.ts';
import { ANY_METHOD } from './messages/messages.ts';
import type { RegisteredRoute } from './messages/messages.ts';
import { alternativesOf } from './route-patterns.ts';

/** A route as its framework keeps it, without the paths at which its router is mounted. */
interface Declaration {
  readonly path?: unknown;
  readonly method?: string;
  /** Express has an object with a key for each method, and the routers of Koa have a list. */
  readonly methods?: object;
  /** A layer of Express has its route here. */
  readonly route?: Declaration;
  readonly handler?: { readonly length: number; readonly __COMPOSED_HANDLER?: { readonly length: number } };
}

/** The fields by which the applications, routers and middleware of Express and Koa lead to their routes. */
interface Part {
  readonly stack?: unknown;
  readonly middleware?: unknown;
  readonly router?: unknown;
  readonly _router?: unknown;
}

/** The alternatives of a path, each as its segments. The first gives the route its name. */
type Paths = readonly (readonly (string | RegExp)[])[];

/** A route with these methods was registered for all. */
const ALL_METHODS = ['POST', 'PUT', 'PATCH', 'DELETE', 'TRACE'];

/** Lists the routes of the applications in one process. */
export class RegisteredRoutes {
  /** Express and Koa keep a mounted router only in a closure, or without its path. */
  private readonly mounts = new WeakMap<object, { readonly path: unknown; readonly child: unknown }[]>();
  private readonly listed = new WeakSet<object>();
  private readonly names = new Set<string>();

  /** Records that `parent` passes the requests below a path to `child`. */
  mount(parent: object, path: unknown, child: unknown): void {
    this.mounts.set(parent, [...(this.mounts.get(parent) ?? []), { path, child }]);
  }

  /** Returns the routes that may change data, unless an earlier call has. `application` may also be a list of routes. */
  take(application: unknown): readonly RegisteredRoute[] {
    if (!isObject(application) || this.listed.has(application)) return [];
    this.listed.add(application);
    const byPath = new Map<string, { readonly paths: Paths; readonly methods: Set<string> }>();
    for (const { paths, methods } of this.routesIn(application, [[]], [])) {
      const name = `/${paths[0]?.join('/')}`;
      byPath.set(name, { paths, methods: new Set([...(byPath.get(name)?.methods ?? []), ...methods]) });
    }
    return [...byPath]
      .flatMap(([path, { paths, methods }]) =>
        changingMethods(methods).map((method) => ({ method, path, expression: expressionOf(paths) })),
      )
      .filter(({ method, path }) => this.names.size < this.names.add(`${method} ${path}`).size);
  }

  private routesIn(
    part: unknown,
    base: Paths,
    parents: readonly unknown[],
  ): readonly { readonly paths: Paths; readonly methods: readonly string[] }[] {
    if (!isObject(part) || parents.includes(part)) return [];
    const { stack = part, middleware, _router } = part as Part;
    // Express 4 throws if `router` is read.
    const router = 'lazyrouter' in part ? _router : (part as Part).router;
    const own = (Array.isArray(stack) ? (stack as Declaration[]) : [])
      .map((layer) => layer.route ?? layer)
      .filter((declaration) => !isMiddleware(declaration))
      .map((declaration) => ({ paths: joined(base, declaration.path), methods: methodsOf(declaration) }));
    const children = [
      ...[router, middleware].flat().map((child) => ({ path: '', child })),
      ...(this.mounts.get(part) ?? []),
    ];
    return [
      ...own.filter(({ paths, methods }) => paths.length > 0 && methods.length > 0),
      ...children.flatMap(({ path, child }) => this.routesIn(child, joined(base, path), [...parents, part])),
    ];
  }
}

const isObject = (value: unknown): value is object => Object(value) === value;

function methodsOf({ method, methods = {} }: Declaration): readonly string[] {
  const names = method ?? (Array.isArray(methods) ? (methods as string[]) : Object.keys(methods));
  return [names].flat().map((name) => (/^(?:\*|_?all)$/i.test(name) ? ANY_METHOD : name.toUpperCase()));
}

/** Hono lists its middleware as routes, for all methods or below a wildcard. It takes `next` as a second parameter. */
function isMiddleware({ method, path, handler }: Declaration): boolean {
  const takesNext = ((handler?.__COMPOSED_HANDLER ?? handler)?.length ?? 0) > 1;
  return takesNext && (method === ANY_METHOD || String(path).endsWith('/*'));
}

/** A handler for all methods beside one for a single method is a middleware. */
function changingMethods(methods: ReadonlySet<string>): readonly string[] {
  if (ALL_METHODS.every((method) => methods.has(method))) return [ANY_METHOD];
  return [...methods].filter(
    (method) => !isMeantToRead({ method }) && (method !== ANY_METHOD || methods.size === 1),
  );
}

function joined(base: Paths, path: unknown): Paths {
  const own = [path].flat(Infinity).flatMap((each): Paths => {
    if (typeof each === 'string') return alternativesOf(each.replace(/\{(\/\*\w+)\}/g, '$1'));
    // Under Jest, a regular expression comes from another context.
    return types.isRegExp(each) ? [[each]] : [];
  });
  return base.flatMap((start) => own.map((rest) => [...start, ...rest]));
}

function expressionOf(paths: Paths): string {
  const partOf = (segment: string | RegExp): string => {
    if (typeof segment !== 'string') return `.*?(?:${segment.source.replace(/^\^/, '')}).*`;
    if (segment.includes('*')) return '(?:/.*)?';
    return segment.includes(':') ? '/[^/]+' : `/${RegExp.escape(segment)}`;
  };
  return `^(?:${paths.map((segments) => segments.map(partOf).join('')).join('|')})/?$`;
}
