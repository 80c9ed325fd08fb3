import type { Exchange } from './exchange.ts';

/** Matches the usual forms of an id: a number, a UUID, and an ObjectId. */
const ID = /^(?:\d+|[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|[\da-f]{24})$/i;

/** Matches the fields of a response by which later requests may name a row. */
const KEY_FIELD = /(?:^|\.)(?:_?id|uuid|slug|code|key)$/;

/** Whether a text has the form of an id. */
export function isId(text: string): boolean {
  return ID.test(text);
}

/** Reduces `user_name` and `userName` to one word. */
export const plainName = (name: string): string => name.replaceAll('_', '').toLowerCase();

/** Reduces `order-items`, `order_item_id` and `orderItemId` to one word. */
function stemOf(name: string): string {
  return name
    .replace(/(?:Id|_id)$/, '')
    .replace(/[^a-z]/gi, '')
    .toLowerCase()
    .replace(/(?:ies|[sey])+$/, '');
}

/** The rows that the tests have created through a route such as `POST /orders`, and that later requests name. */
export class CreatedRows {
  /** The requests of each such route, by the stem of its path's last segment. */
  private readonly routes: ReadonlyMap<string, readonly Exchange[]>;

  /** The rows that the tests have had, as the JSON of each table. */
  private readonly tables: readonly string[];
  private readonly unique: ReadonlySet<string>;

  /** `unique` has the {@link plainName} of each column with a unique constraint. */
  constructor(exchanges: readonly Exchange[], unique: ReadonlySet<string>) {
    this.unique = unique;
    const databases = exchanges.flatMap(({ recorded }) => Object.values(recorded.before ?? {}));
    this.tables = [...new Set(databases.flatMap(({ tables }) => Object.values(tables)))];
    const creating = exchanges.filter(
      (each) => each.recorded.method === 'POST' && keysOf(each, unique).length > 0,
    );
    this.routes = Map.groupBy(creating, (each) => stemOf(collectionOf(each)));
  }

  /** The name under which a workload can keep the response of a `POST`. */
  nameOf(exchange: Exchange): string | undefined {
    const [first = exchange] = this.routes.get(stemOf(collectionOf(exchange))) ?? [];
    return exchange.recorded.method === 'POST' ? nameFor(first) : undefined;
  }

  /**
   * Returns the placeholder for a value that names such a row, or else undefined. `context` is the segment before the
   * value, or the name of its field. The tests may also have inserted the row themselves.
   */
  placeholderFor(value: string, context: string): string | undefined {
    const route = this.routes.get(stemOf(context)) ?? [];
    const keys = route.flatMap((each) => keysOf(each, this.unique));
    const isAlike = ([name, each]: readonly [string, string]): boolean =>
      (isId(value) && isId(each)) ||
      this.tables.some((rows) => rows.includes(`"${name.split('.').at(-1)}":${JSON.stringify(value)}`));
    const key = keys.find(([, each]) => each === value) ?? keys.find(isAlike);
    return key === undefined ? undefined : `{${nameFor(route[0] as Exchange)}.${key[0]}}`;
  }
}

/** The fields of a response that may name its row, such as `id`, `order_id` for `/orders`, or a unique column. */
function keysOf(
  exchange: Exchange,
  unique: ReadonlySet<string>,
): readonly (readonly [name: string, value: string])[] {
  const isOwnId = (name: string): boolean =>
    stemOf(/\w+(?=Id$|_id$)/.exec(name)?.[0] ?? '?') === stemOf(collectionOf(exchange));
  return [...exchange.fields].filter(
    ([name]) => KEY_FIELD.test(name) || isOwnId(name) || unique.has(plainName(name.replace(/.*\./, ''))),
  );
}

function collectionOf({ recorded }: Exchange): string {
  return (
    recorded.path
      .replace(/\/?(?:\?.*)?$/s, '')
      .split('/')
      .at(-1) ?? ''
  );
}

function nameFor(exchange: Exchange): string {
  return collectionOf(exchange)
    .replace(/\W/g, '_')
    .replace(/^(?!\D)/, '_');
}
