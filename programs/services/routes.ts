import { unescape } from 'node:querystring';

/** What JSON turns out to be: who wants to have it checked names its type. */
type Parsed = ReturnType<typeof JSON.parse>;

/** What a route of a service is given. */
export interface ServiceRequest<State = unknown> {
  readonly method: string;
  readonly path: string;
  /** The parts of the path that the route names, as `{id}`. */
  readonly params: Readonly<Record<string, string>>;
  readonly query: Readonly<Record<string, string>>;
  /** Their names are in lower case. */
  readonly headers: Readonly<Record<string, string>>;
  /** The value of JSON, the fields of a form, or else the text. */
  readonly body: Parsed;
  readonly bytes: Uint8Array;
  /** What the service keeps. The route changes it in place. */
  readonly state: State;
  /** The service's clock, in milliseconds since 1970. */
  readonly now: number;
  /** An id that no other has in the run: `id('msg_')` is `msg_1` at first. */
  readonly id: (prefix?: string) => string;
  /** Sends an event as JSON, to the address of the option `webhooks` or to this one. */
  readonly webhook: (event: unknown, url?: string) => void;
}

/** What a route answers. */
export interface ServiceAnswer {
  /** Absent: 200. */
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
  /** A text or bytes are sent as they are, and anything else as JSON. */
  readonly body?: unknown;
}

/** Carries out a request. */
export type Route<State> = (request: ServiceRequest<State>) => ServiceAnswer;

/** By method and path: `'GET /orders/{id}'`. `{rest+}` takes slashes, too, and may be empty. */
export type Routes<State> = Readonly<Record<string, Route<State>>>;

const PART = /\{([^{}]+?)(\+?)\}/g;

interface Entry<State> {
  readonly method: string;
  readonly pattern: RegExp;
  readonly names: readonly string[];
  /** How much of its path is spelt out. */
  readonly literal: number;
  readonly route: Route<State>;
}

/** Finds the route of a request: the one that spells out most of its path, and of those the first. */
export class Router<State> {
  private readonly entries: readonly Entry<State>[];

  /** @throws {TypeError} if a route makes no sense */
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
  const [, method, path] = /^([A-Z]+) (\/.*)$/.exec(name) ?? [];
  if (method === undefined || path === undefined)
    throw new TypeError(`a route is named as 'POST /orders/{id}', and not '${name}'`);
  if (typeof route !== 'function') throw new TypeError(`the route '${name}' must be a function`);
  // Texts, names and pluses take turns.
  const pieces = path.split(PART);
  const source = pieces.map((piece, at) => {
    if (at % 3 === 0) return piece.replace(/[^\w/]/g, '\\$&');
    return at % 3 === 1 ? '' : piece === '+' ? '(.*)' : '([^/]+)';
  });
  const names = pieces.filter((_, at) => at % 3 === 1);
  const pattern = new RegExp(`^${source.join('')}$`);
  return { method, pattern, names, literal: path.replace(PART, '').length, route };
}
