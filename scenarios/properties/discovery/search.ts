import type { ControllerState } from '../../../core/controller/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { asController } from '../../nodes/raft-cluster/types.ts';
import { Checker, familyOf } from '../checker.ts';
import type { NodeState, Payload, StepInput } from '../cluster.ts';
import { always, declared } from '../declaration.ts';
import type { Wait } from '../time/waits.ts';

const SEARCH_ORDER = declared({ tier: 'guarantee', subject: 'discovery' }, [
  always(
    'searches-in-order',
    'A controller that starts queries its seeds first, then also the discovery services; while it is blank, it keeps querying all of them, at the intervals that its settings allow.',
    ['S0.1', 'S0.2'],
  ),
]);

/** A hello or a lookup, with the number of the simulator event in which it was sent. */
interface Query {
  readonly kind: string;
  readonly to: number;
  readonly event: number;
}

/** The record of one controller's search since its start. */
interface Search {
  /** The queries since its last round began. */
  queries: Query[];
  /** Those of them that a step has sent before it began to wait for a save, and so before its release. */
  early: Query[];
  /** The number of its latest round, or 0 if neither its timer nor its start has caused that. */
  round: number;
  /** The local time at which its retry timer last started, or -1 if the next retry is not checked. */
  waitingSince: Micros;
}

/**
 * Checks searches-in-order: each round of a search queries every seed and every service, except that the first round of
 * a node with seeds queries no service. A round is exempt unless the node's start or its timer has begun it.
 *
 * A blank node also repeats its search at the intervals in its settings, by its own clock. Pauses and saves postpone
 * that, and a fault of the node waives the minimum. A member is exempt, because it stops and resumes its search as
 * leaders come and go.
 */
class SearchOrder extends Checker {
  readonly stepsOf = ['discovery'];
  readonly sendsOf = ['hello', 'lookup'];
  private readonly searches = new Map<number, Search>();

  onSend(from: number, to: number, { kind }: Payload): void {
    this.of(from).queries.push({ kind, to, event: this.view.events });
  }

  onSaving(node: number): void {
    const { queries = [], early = [] } = this.searches.get(node) ?? {};
    if (queries.at(-1)?.event === this.view.events)
      early.push(...queries.filter(({ event }) => event === this.view.events));
  }

  /** A node that was not running could not retry in time. */
  onConditions(): void {
    for (const [node, search] of this.searches) if (!this.connectivity.runs(node)) search.waitingSince = -1;
  }

  onStop(node: number): void {
    this.searches.delete(node);
  }

  onStep(node: number, before: NodeState | undefined, after: NodeState, input: StepInput): void {
    const [was, is] = [asController(before), asController(after)];
    if (is === undefined) return;
    const search = this.of(node);
    const { rounds, repairing } = is.membership.discovery;
    if (repairing && was?.membership.discovery.repairing === false) {
      // A member starts a new search in the middle of another step, so the order is checked only from its next round.
      this.report.exercise('searches-in-order');
      search.round = 0;
    } else if (was?.membership.discovery.rounds !== rounds) {
      this.report.exercise('searches-in-order');
      // A step's messages are sent after its release, except those before a save, so check the previous round now.
      if (search.round > 0) this.checkRecipients(node, is, search);
      const isTimed = input?.kind === 'timer' && rounds > 1 && was !== undefined;
      if (isTimed && search.waitingSince >= 0) this.checkInterval(node, is, search.waitingSince);
      search.round = isTimed || was === undefined ? rounds : 0;
      search.queries = search.early.splice(0);
    } else if (!hasNewContact(was, is)) return;
    // A new contact restarts the wait too, with the shortest interval.
    const isBlank = is.cluster === 0;
    if (isBlank) this.waits.start(this.expectRetry(node, is.fixed.settings.discovery.retry.max), node);
    else this.waits.cancel(node);
    search.waitingSince = isBlank && this.connectivity.runs(node) ? this.view.localClock(node) : -1;
  }

  private *expectRetry(node: number, max: Micros): Wait {
    const since = this.view.now;
    yield* this.waits.untilActed(node, max);
    if (asController(this.view.state(node))?.cluster !== 0) return;
    const detail = { expected: `within ${max} µs`, seen: `${this.view.now - since} µs`, since };
    this.blame('searches-in-order', node, 'is blank, but no longer searches for other controllers', detail);
  }

  private checkInterval(node: number, { fixed }: ControllerState, since: Micros): void {
    const [waited, { min, max }] = [this.view.localClock(node) - since, fixed.settings.discovery.retry];
    const detail = { expected: `from ${min} to ${max} µs`, seen: `${waited} µs` };
    if (waited < min) this.blame('searches-in-order', node, `repeats its search after ${waited} µs`, detail);
  }

  private checkRecipients(node: number, { fixed }: ControllerState, { queries, round }: Search): void {
    const { seeds, services } = fixed.settings.discovery;
    const fail = (deed: string, expected: string, seen = 'none'): void =>
      this.blame('searches-in-order', node, deed, { expected, seen });
    const isLeftOut = (kind: string, to: number): boolean =>
      !queries.some((each) => each.kind === kind && each.to === to);
    const seed = seeds.find((each) => each !== node && isLeftOut('hello', each));
    if (seed !== undefined) fail('does not query one of its seeds', `a hello to ${this.name(seed)}`);
    const service = services.find((each) => isLeftOut('lookup', each));
    if (round > 1 || seeds.length === 0) {
      if (service !== undefined)
        fail('does not query one of its services', `a lookup at ${this.name(service)}`);
    } else if (queries.some(({ kind }) => kind === 'lookup'))
      fail('queries a service before its seeds have had time to respond', 'seeds first', 'a lookup');
  }

  private of(node: number): Search {
    return this.searches.getOrInsertComputed(node, () => ({
      queries: [],
      early: [],
      round: 0,
      waitingSince: -1,
    }));
  }
}

/** The property that blank controllers search for the others in the right order and at the right intervals (requirement S0.2). */
export const search = familyOf('searching', SEARCH_ORDER, SearchOrder);

function hasNewContact(before: ControllerState, after: ControllerState): boolean {
  const [was, is] = [before.membership.discovery.known, after.membership.discovery.known];
  return is.some(
    ({ node, contact }) =>
      contact !== null &&
      was.find((each) => each.node === node)?.contact?.incarnation !== contact.incarnation,
  );
}
