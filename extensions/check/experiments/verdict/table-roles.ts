import { isSuccess } from '../flow/step.ts';
import type { ActorName, Call } from '../lab/actor.ts';
import type { Outcome } from '../lab/experiment.ts';
import { resourceOf } from '../probes/footprint.ts';
import { plainTableName } from '../../../programs/calls/protocols/sql.ts';
import { differencesOf } from './differences.ts';
import type { Difference } from './differences.ts';
import type { Effect, Effects } from './effects.ts';

/** The roles that the table of a difference can have, each of which makes the difference harmless in some cases. */
export interface Roles {
  /** Whether a table is a mere log: it also grows on refused or repeated requests, and nothing reads it. */
  isLog(difference: Difference): boolean;
  /** Whether a table grows on repeated requests and nothing reads it, although it may be the purpose of the request. */
  isUnreadRecord(difference: Difference): boolean;
  /** Whether a request counts in this table even when it is refused, as for a rate limit. */
  isCounter(difference: Difference): boolean;
  /** Whether the requests change this table only as a request without a route does, as for a session. */
  isMiddleware(this: void, difference: Difference): boolean;
}

/**
 * Learns the roles of tables from what the service does with them. Their names play no part.
 *
 * Each probe has its own. The sets only grow, so the order of the observations does not matter.
 */
export class TableRoles {
  /** It has the names that calls use (see `resourceOf`). All other sets have the names that changes use. */
  private readonly read: Set<string>;
  /** The tables in which a row has been updated or deleted. */
  private readonly modified = new Set<string>();
  /** The tables to which the successful repetition of a request adds rows. */
  private readonly growsOnRepeat = new Set<string>();
  /** The tables that grow on a refusal, or on a repetition that leaves the request's other tables alone. */
  private readonly growsWithoutEffect = new Set<string>();
  private readonly counters = new Set<string>();
  /** The tables that a request without a route changes. In `ofHandlers`, a routed one has other effects. */
  private readonly ofMiddleware = new Set<string>();
  private readonly ofHandlers = new Set<string>();

  /** The SQL tables to which an experiment has added rows. */
  private readonly grown = new Set<string>();

  /** `read` holds the tables that other requests are known to read. */
  constructor(read: readonly string[]) {
    this.read = new Set(read);
  }

  /** Notes the tables that an experiment has read, and those in which it has modified rows. */
  observe({ calls, changes }: Pick<Outcome, 'calls' | 'changes'>): void {
    for (const { reads } of calls) for (const table of reads) this.read.add(table);
    for (const { table, kind, removed } of changes)
      if (removed.length > 0) this.modified.add(table);
      else if (kind === 'sql') this.grown.add(table);
  }

  /** What the whole check needs to know: the tables that behave like logs, and those that cannot be logs. */
  get summary(): { readonly logLike: readonly string[]; readonly used: readonly string[] } {
    return {
      logLike: [...this.growsWithoutEffect].filter((table) => this.grown.has(table)),
      used: [...this.read, ...[...this.modified].map(plainTableName)],
    };
  }

  /** The tables that are not known to be logs, but that another probe may show to be. */
  get possibleLogs(): readonly string[] {
    return [...this.grown].filter(
      (table) => !this.growsWithoutEffect.has(table) && !this.read.has(plainTableName(table)),
    );
  }

  /** Whether a request without a route changes a table. */
  isWrittenByMiddleware(table: string): boolean {
    return this.ofMiddleware.has(table);
  }

  /** Notes the effects of a request that got a 4xx status. `before` holds those of an earlier request. */
  observeRefusal(effects: Effects, before: Effects = new Map()): void {
    for (const { table, kind, expires } of differencesOf(effects, before)) {
      if (kind === 'extra rows') this.growsWithoutEffect.add(table);
      const own = [...effects].filter(([, effect]) => effect.table === table);
      if (expires || own.every(([key, effect]) => countsOne(effect, before.get(key))))
        this.counters.add(table);
    }
  }

  /** Compares the effects of a request with those of the same request to a path that has no route. */
  observeUnrouted(routed: Effects, unrouted: Effects): void {
    for (const { table } of unrouted.values()) this.ofMiddleware.add(table);
    for (const { table } of differencesOf(routed, unrouted)) this.ofHandlers.add(table);
  }

  /**
   * Compares the effects of sending a request once and twice. `hasKey` says that the request asks to be applied
   * only once, as a webhook does. Its second row is then a duplicate, unless the service has noticed the repetition.
   */
  observeRepetition(once: Effects, twice: Effects, { statuses, calls }: Outcome, hasKey: boolean): void {
    const [first, second] = calls[0]?.by === 'B' ? (['B', 'A'] as const) : (['A', 'B'] as const);
    const status = statuses[second] ?? 0;
    if (status >= 400 && status < 500) this.observeRefusal(twice, once);
    if (!isSuccess(status)) return;
    const differences = differencesOf(twice, once);
    const grown = differences.filter(({ kind }) => kind === 'extra rows').map(({ table }) => table);
    for (const table of grown) this.growsOnRepeat.add(table);
    const hasOtherPurpose = [...once.values()].some(({ table }) => !grown.includes(table));
    const isNoticed = writesBy(calls, second) < writesBy(calls, first);
    if (grown.length === differences.length && hasOtherPurpose && (isNoticed || !hasKey))
      for (const table of grown) this.growsWithoutEffect.add(table);
  }

  /**
   * Returns the roles as they are known now. Each table that they take for unread is added to `assumed`. Without
   * that set, every table counts as read. `log` is a further table that is taken to behave like a log.
   */
  roles(assumed: Set<string> | null, log?: string): Roles {
    const isUnread = ({ table, data }: Difference): boolean => {
      const name = resourceOf({ table, kind: data });
      if (assumed === null || data !== 'sql' || this.read.has(name) || this.modified.has(table)) return false;
      assumed.add(name);
      return true;
    };
    return {
      isLog: (each) => (this.growsWithoutEffect.has(each.table) || each.table === log) && isUnread(each),
      isUnreadRecord: (each) => this.growsOnRepeat.has(each.table) && isUnread(each),
      isCounter: ({ table, data }) => data !== 'mock' && this.counters.has(table),
      isMiddleware: ({ table, data }) =>
        data !== 'mock' && this.ofMiddleware.has(table) && !this.ofHandlers.has(table),
    };
  }
}

/** Whether an effect is an insert, or adds one to what the column held after the `earlier` effect. */
function countsOne(effect: Effect, earlier: Effect | undefined): boolean {
  if (effect.kind !== 'update') return effect.kind === 'insert';
  const old = earlier?.kind === 'update' ? earlier.value : effect.old;
  return effect.value === old || Number(effect.value) === Number(old) + 1;
}

function writesBy(calls: readonly Call[], actor: ActorName): number {
  return calls.filter(({ by, writes }) => by === actor && writes.length > 0).length;
}
