import type { Step } from '../flow/step.ts';

/** The placeholder for each parameter in the name of a route. */
export const PARAMETER = ':id';

const LOOKS_GENERATED = /^\d+$|^[\da-f-]{16,}$|^(?=.*\d)[\w.=:-]{16,}$|^[a-z]+_\w*\d\w*$|@/i;
/**
 * Matches path prefixes. The segment after a prefix names a resource, even if a user or a role has the same
 * name.
 */
const PREFIX = /^(?:api|auth|v\d+)$/;
const KEY_VALUE =
  /"(?:[^"]*_)?(?:id|uuid|name|slug|key|code|token|username|email|value|secret|sku|handle|[^"]*Id)":\s?"((?:[^"\\]|\\.){1,200})"/g;

const MIN_TOKEN_LENGTH = 16;
/** Random text changes between digits, capitals and small letters so often that its words are at most this long on average. */
const MAX_RANDOM_WORD_LENGTH = 4;

/** Whether a segment of a path is a random token, as opposed to a version or a long name. */
export function isRandomToken(segment: string): boolean {
  if (segment.length < MIN_TOKEN_LENGTH || !/\d/.test(segment) || /[^!-~]/.test(segment)) return false;
  const words = segment.match(/[A-Z]?[a-z]+|[A-Z]+|\d+/g) ?? [];
  return /^[\da-f-]+$/i.test(segment) || segment.length <= words.length * MAX_RANDOM_WORD_LENGTH;
}

/** Splits a path into its segments, without the query string. */
export function segmentsOf(path: string): string[] {
  return path.replace(/\?.*/s, '').split('/');
}

/** Returns the name of a request's route, given the pattern of its path. */
export function routeWithPattern(request: Step['request'], pattern: string): string {
  return `${request.method} ${pattern}${operationOf(request)}`;
}

/** Names the routes of requests. A segment of a path is a parameter if it looks like an id, or is a key of a row. */
export class Routes {
  /** The key values in each table, cached by the table's text, which many snapshots share. */
  private readonly keys = new Map<string, ReadonlySet<string>>();

  /** Returns the name of a request's route, such as `PATCH /features/:id`. */
  of({ request, before }: Pick<Step, 'request' | 'before'>): string {
    const tables = Object.values(before).flatMap((each) => Object.values(each));
    const segments = segmentsOf(request.path).map((segment, at, all) => {
      const value = decodeSegment(segment);
      const isKey =
        at > 1 &&
        !PREFIX.test(value) &&
        !PREFIX.test(all[at - 1] ?? '') &&
        tables.some((text) => this.keysIn(text).has(value));
      return LOOKS_GENERATED.test(value) || isKey ? PARAMETER : segment;
    });
    return routeWithPattern(request, segments.join('/'));
  }

  private keysIn(table: string): ReadonlySet<string> {
    // PostgreSQL's text form escapes the JSON in a column, whose keys count too.
    const unescaped = (): string => (table.startsWith('{"text":') ? table.replaceAll('\\"', '"') : table);
    const known =
      this.keys.get(table) ?? new Set(Array.from(unescaped().matchAll(KEY_VALUE), ([, value = '']) => value));
    this.keys.set(table, known);
    return known;
  }
}

/**
 * Returns the first field of a GraphQL operation, which names its route, because all operations share one
 * path.
 */
function operationOf({ body }: Step['request']): string {
  const [, field] =
    /"query":\s*"(?:\\n|\s)*(?:mutation|query)\b[^{]*\{(?:\\n|\s)*(\w+)/.exec(body.slice(0, 10_000)) ?? [];
  return field === undefined ? '' : ` ${field}`;
}

function decodeSegment(segment: string): string {
  try {
    return decodeURIComponent(segment);
  } catch {
    return segment;
  }
}
