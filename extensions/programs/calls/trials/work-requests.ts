import type { Stream, TimedRequest } from '../../../../sim/index.ts';
import { groupBy } from '../../../../sim/primitives/values/group-by.ts';
import { UNIQUE, fieldsNeededBy } from '../../runtime/requests/earlier-responses.ts';
import { formatRequest, formatTarget, isFetch } from '../../runtime/requests/requests.ts';

/** A request of the system, with the node that sends it. */
export type Request = Omit<TimedRequest, 'at'>;

/** The kinds of request that are sent one after the other to create work, such as an order and its payment. */
export type Recipe = readonly string[];

const MAX_RECIPES = 10;
/** The max number of requests of each role that are sent into one gap. */
const MAX_RIVALS = 3;

interface Kind {
  readonly name: string;
  /** A request `creates` work, `refers` to work that exists, or only `reads`. */
  readonly role: 'creates' | 'refers' | 'reads';
  /** The requests of this kind, by the node that sends them. */
  readonly byNode: ReadonlyMap<string, readonly Request[]>;
}

/** Returns the kind of a request. Requests that differ only in their sender, their host and their numbers share one. */
export function kindOfWork(body: unknown): string {
  return (formatRequest(body) ?? JSON.stringify(body)).replace(/https?:\/\/[^/]*/, '').replace(/\d+/g, '#');
}

function roleOf(body: unknown): Kind['role'] {
  if (!isFetch(body)) return 'creates';
  const target = formatTarget(body) ?? '';
  if (/^(?:GET|HEAD) /i.test(target)) return 'reads';
  return /^DELETE /i.test(target) || fieldsNeededBy(body).some((field) => !UNIQUE.includes(field))
    ? 'refers'
    : 'creates';
}

/**
 * Hands out a system's requests for one piece of work after another. Each piece gets the next request of a kind, so that a
 * short list of keys lasts long. Its requests come from one node if they can, because placeholders belong to a node.
 */
export class WorkRequests {
  private readonly kinds: readonly Kind[];
  private pieces = 0;
  private sender = '';

  constructor(requests: readonly Request[]) {
    this.kinds = groupBy(requests, ({ body }) => kindOfWork(body)).map((alike) => ({
      name: kindOfWork(alike[0]?.body),
      role: roleOf(alike[0]?.body),
      byNode: new Map(groupBy(alike, ({ node }) => node).map((own) => [own[0]?.node ?? '', own])),
    }));
  }

  /** Each creating request alone, then with one of those that the system lists after it, and then with several in order. */
  get recipes(): readonly Recipe[] {
    const chains: string[][] = [];
    for (const { name, role } of this.kinds) {
      if (role === 'creates') chains.push([name]);
      else if (role === 'refers') chains.at(-1)?.push(name);
    }
    return [
      ...chains.map((chain) => chain.slice(0, 1)),
      ...chains.flatMap(([first = '', ...rest]) => rest.map((next) => [first, next])),
      ...chains.flatMap((chain) => chain.slice(2).map((_, at) => chain.slice(0, at + 3))),
    ].slice(0, MAX_RECIPES);
  }

  /** Begins the next piece of work, and returns the requests that create it. */
  create(recipe: Recipe): readonly Request[] {
    const kinds = recipe.flatMap((name) => this.kinds.find((kind) => kind.name === name) ?? []);
    const senders = [...(kinds[0]?.byNode.keys() ?? [])];
    this.pieces += 1;
    this.sender = senders[this.pieces % senders.length] ?? '';
    return kinds.flatMap((kind) => this.requestOf(kind, 0));
  }

  /** Returns requests that may touch the rows of the current piece of work. With `addsWork`, some create further work. */
  rivals(recipe: Recipe, stream: Stream, addsWork: boolean): readonly Request[] {
    const some = (role: Kind['role']): readonly Kind[] =>
      stream.shuffle(this.kinds.filter((kind) => kind.role === role)).slice(0, MAX_RIVALS);
    const referring = some('refers').toSorted(
      (a, b) => Number(recipe.includes(a.name)) - Number(recipe.includes(b.name)),
    );
    const creating = addsWork || referring.length === 0 ? some('creates') : [];
    return [
      ...referring.flatMap((kind) => this.requestOf(kind, 0)),
      // With a fixed key, the next request of a kind may have other values for the same row.
      ...creating.flatMap((kind) => this.requestOf(kind, stream.int(0, 1))),
      ...some('reads')
        .slice(0, 1)
        .flatMap((kind) => this.requestOf(kind, 0)),
    ];
  }

  private requestOf({ byNode }: Kind, ahead: number): Request | [] {
    const own = byNode.get(this.sender) ?? [...byNode.values()][0] ?? [];
    return own[(this.pieces + ahead) % own.length] ?? [];
  }
}
