import type { NodeIndex } from '../../../../sim/index.ts';
import type { Kernel } from '../../runtime/kernel.ts';
import type { ClientSession } from './client-sessions.ts';
import { statementPattern } from './statement-pattern.ts';

const SUBSCRIBE =
  /^\s*(?:listen|[ps]?subscribe|b[lr]pop|brpoplpush|blmove|b[lz]mpop|bzpop(?:min|max)|xread(?:group)?)\b/i;
const UNSUBSCRIBE = /^\s*(?:unlisten|[ps]?unsubscribe)\b/i;

/** A statement with which a client waits for messages or jobs. It ends with its session. */
export interface Subscription {
  readonly statement: string;
  readonly session: ClientSession;
  readonly database: NodeIndex;
  /** The number of the event in which the statement arrived. */
  readonly event: number;
}

/** The latest subscription of each client and pattern. They belong to the run, because they outlive their server. */
const byRun = new WeakMap<Kernel['nodes'], Map<string, Subscription>>();

/** Records a session's current statement if it begins or ends a subscription. */
export function trackSubscription(server: Kernel, session: ClientSession): void {
  const { statement, client } = session;
  if (SUBSCRIBE.test(statement)) {
    const all = byRun.get(server.nodes) ?? new Map<string, Subscription>();
    const subscription = { statement, session, database: server.self, event: server.event };
    byRun.set(server.nodes, all.set(`${client} ${statementPattern(statement)}`, subscription));
  } else if (UNSUBSCRIBE.test(statement)) {
    const all = byRun.get(server.nodes);
    for (const [key, each] of all ?? []) if (each.session === session) all?.delete(key);
  }
}

/** Returns the subscriptions that a program has made since its start, including those whose session has ended. */
export function subscriptionsOf({ nodes, self, startedIn }: Kernel): readonly Subscription[] {
  return [...(byRun.get(nodes)?.values() ?? [])].filter(
    ({ session, event }) => session.client === self && event > startedIn,
  );
}
