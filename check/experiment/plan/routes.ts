import type { Step } from '../flow/step.ts';

/** Stands for each parameter of a route. */
export const PARAMETER = ':id';

const LOOKS_GENERATED = /^\d+$|^[\da-f-]{16,}$|^(?=.*\d)[\w.=:-]{16,}$|^[a-z]+_\w*\d\w*$|@/i;
/** What follows these is the name of a resource, even if a user or a role has the same. */
const PREFIX = /^(?:api|auth|v\d+)$/;
const KEY_VALUE =
  /"(?:[^"]*_)?(?:id|uuid|name|slug|key|code|token|username|email|value|secret|sku|handle|[^"]*Id)":\s?"((?:[^"\\]|\\.){1,200})"/g;

/** The segments of a path, without its query. */
export function segmentsOf(path: string): string[] {
  return path.replace(/\?.*/s, '').split('/');
}

/** Names the routes of requests. A segment of a path is a parameter if it looks like an id, or is a key of a row. */
export class Routes {
  /** By the text of a table, which many states share. */
  private readonly keys = new Map<string, ReadonlySet<string>>();

  /** `PATCH /features/:id` */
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
    return `${request.method} ${segments.join('/')}${operationOf(request)}`;
  }

  private keysIn(table: string): ReadonlySet<string> {
    const known =
      this.keys.get(table) ?? new Set(Array.from(table.matchAll(KEY_VALUE), ([, value = '']) => value));
    this.keys.set(table, known);
    return known;
  }
}

/** All mutations of a GraphQL API have one path, so the first field names the route. */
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
