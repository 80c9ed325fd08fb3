import { unescape } from 'node:querystring';

/** The type of a parsed JSON value. It is `any`, so that route handlers can read fields without casts. */
type Parsed = ReturnType<typeof JSON.parse>;

/** The argument of a mock service's route handler. */
export interface ServiceRequest<State = unknown> {
  readonly method: string;
  readonly path: string;
  /** Path parameters, such as `id` for the route `/orders/{id}`. */
  readonly params: Readonly<Record<string, string>>;
  readonly query: Readonly<Record<string, string>>;
  /** The query string without its `?`, for parameters that occur more than once. */
  readonly search?: string;
  /** Request headers, with lower-case names. */
  readonly headers: Readonly<Record<string, string>>;
  /** The request body: parsed JSON, the fields of a form, or else the text. */
  readonly body: Parsed;
  /** The raw body. */
  readonly bytes: Uint8Array;
  /** The service's state, which the handler mutates. */
  readonly state: State;
  /** The service's clock, in milliseconds since the Unix epoch. */
  readonly now: number;
  /** Returns an id that is unique in the run: the first `id('msg_')` is `msg_1`. */
  readonly id: (prefix?: string) => string;
  /** Posts an event as JSON to `url`. Default URL: the option `webhooks`. */
  readonly webhook: (event: unknown, url?: string) => void;
}

/** The response of a mock service's route handler. */
export interface ServiceAnswer {
  /** HTTP status. Default: 200. */
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
  /** The response body. A string or bytes are sent unchanged, and anything else as JSON. */
  readonly body?: unknown;
}

/** A route handler. */
export type Route<State> = (request: ServiceRequest<State>) => ServiceAnswer;

/** Handlers by method and path: `'GET /orders/{id}'`. `{rest+}` also matches slashes, and the empty string. */
export type Routes<State> = Readonly<Record<string, Route<State>>>;

const PART = /\{([^{}]+?)(\+?)\}/g;

interface Entry<State> {
  readonly method: string;
  readonly pattern: RegExp;
  readonly names: readonly string[];
  /** The number of literal characters in the route's path. A higher number takes precedence. */
  readonly literal: number;
  readonly route: Route<State>;
}

/**
 * Finds the route for a request. The route with the most literal characters wins, and among equals the first.
 */
export class Router<State> {
  private readonly entries: readonly Entry<State>[];

  /**
   * Compiles the route tables.
   *
   * @throws {TypeError} if a route is invalid
   */
  constructor(...all: readonly Routes<State>[]) {
    const entries = all.flatMap((routes) =>
      Object.entries(routes).map(([name, route]) => entryOf(name, route)),
    );
    this.entries = entries.toSorted((a, b) => b.literal - a.literal);
  }

  find(method: string, path: string): { route: Route<State>; params: Record<string, string> } | null {
    for (const { method: own, pattern, names, route } of this.entries) {
      const found = own === method ? pattern.exec(path) : null;
      if (found === null) continue;
      return {
        route,
        params: Object.fromEntries(names.map((name, at) => [name, unescape(found[at + 1] ?? '')])),
      };
    }
    return null;
  }
}

function entryOf<State>(name: string, route: Route<State>): Entry<State> {
  const [, method, path] = /^([A-Z][A-Z-]*) (\/.*)$/.exec(name) ?? [];
  if (method === undefined || path === undefined)
    throw new TypeError(`a route is named as 'POST /orders/{id}', and not '${name}'`);
  if (typeof route !== 'function') throw new TypeError(`the route '${name}' must be a function`);
  // The pieces repeat in threes: literal text, parameter name, optional plus sign.
  const pieces = path.split(PART);
  const source = pieces.map((piece, at) => {
    if (at % 3 === 0) return RegExp.escape(piece);
    return at % 3 === 1 ? '' : piece === '+' ? '(.*)' : '([^/]+)';
  });
  const names = pieces.filter((_, at) => at % 3 === 1);
  const pattern = new RegExp(`^${source.join('')}$`);
  return { method, pattern, names, literal: path.replace(PART, '').length, route };
}
