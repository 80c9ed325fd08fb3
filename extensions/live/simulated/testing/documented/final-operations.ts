import { SECOND } from 'lockstep';
import type { Monitor, ProcessTypes, PropertyInfo, Reporter, WorldView } from 'lockstep';
import { hasSucceeded } from './live-observer.ts';
import type { LiveObserver } from './live-observer.ts';
import { FOREIGN, SPARE, addressOf } from './site.ts';

/** The property that {@link finalOperations} checks. */
export const OPERATIONS_SUCCEED: PropertyInfo = {
  id: 'operations-succeed',
  sentence:
    'After the faults, a blank controller joins, each member passes a read on to the leader and lists the name and address of each other one, and a follower that takes over leadership is told so.',
  requirements: [],
  kind: 'eventually',
};

/** The time for all of that. It allows for several elections. */
const TIMEOUT = 60 * SECOND;

/** The time after the faults in which connections are still being replaced, so that a response can be lost. */
const SETTLING = 6 * SECOND;

/** The next request of the operator, or what it waits for. */
interface Step {
  readonly goal: string;
  readonly node?: number;
  readonly route?: string;
}

/** Operates the cluster once the faults are over, one request at a time, and lets the run last until that is done. */
export function finalOperations(
  world: LiveObserver,
  view: WorldView<ProcessTypes>,
  report: Reporter,
  isFirewalled: boolean,
): Monitor<ProcessTypes> {
  const deadline = view.recoveryFrom + TIMEOUT;
  const spare = world.indexOf(SPARE);
  const done = new Set<string>();
  let current: Step | null = { goal: 'the end of the faults' };
  let pending: Step | null = null;
  let lastResponse = '';

  function violate(node: number, seen: string): void {
    report.violate(OPERATIONS_SUCCEED.id, {
      node,
      message: seen,
      expected: OPERATIONS_SUCCEED.sentence,
      seen,
      since: view.recoveryFrom,
    });
  }

  function nextStep(): Step | null {
    // Founders that meet the other cluster before their bootstrap join it, so its first member can lead them.
    const leader = world.controllers.find(
      (node) =>
        world.responses(node)?.holdsLease === true &&
        world.responses(node)?.list.some(({ id }) => world.name(id) !== FOREIGN),
    );
    if (leader === undefined) return { goal: 'a leader' };
    if (world.disk(spare) === null) {
      const add = { node: leader, route: `POST /members?address=${addressOf(SPARE)}` };
      return { goal: `the join of ${SPARE}`, ...(isFirewalled ? {} : add) };
    }
    const members = world.responses(leader)?.list ?? [];
    for (const { id: node } of members) {
      const goal = `a read through ${world.name(node)}`;
      if (!done.has(goal)) return { goal, node, route: 'GET /store/1' };
      const wrong = members.find(
        ({ id }) =>
          !world
            .members(node)
            .some((row) => row.name === world.name(id) && row.addr === addressOf(world.name(id))),
      );
      if (wrong !== undefined)
        return { goal: `${world.name(node)} to list ${world.name(wrong.id)} with its name and address` };
    }
    const node = members.find(({ id, isVoter }) => isVoter && id !== leader)?.id;
    if (node === undefined || done.has('a transfer')) return null;
    if (view.now < view.recoveryFrom + SETTLING) return { goal: 'a quiet network' };
    return { goal: 'a transfer', node, route: `POST /leader?to=${world.name(node)}` };
  }

  function advance(): void {
    if (current === null) return;
    if (view.now >= deadline) {
      violate(current.node ?? 0, `the operator still waits for ${current.goal} ${lastResponse}`.trim());
      return;
    }
    world.at(view.now + SECOND / 2, advance);
    if (pending !== null) return;
    current = nextStep();
    if (current === null) report.exercise(OPERATIONS_SUCCEED.id);
    if (current?.node === undefined) return;
    pending = current;
    report.probe?.(current.node, { call: 'operate', with: [current.route] });
  }

  /** The requests of the plan, whose responses can still arrive. */
  const planned = new Set<number>();
  world.at(view.recoveryFrom + SECOND, advance);
  return {
    onRequest(_node, id) {
      if (view.now <= view.recoveryFrom) planned.add(id);
    },
    onRespond(node, id, body) {
      if (planned.has(id) || pending === null) return;
      const { goal } = pending;
      pending = null;
      lastResponse = hasSucceeded(body) ? '' : JSON.stringify(body).slice(0, 300);
      if (hasSucceeded(body)) done.add(goal);
      else if (goal === 'a transfer' && world.responses(node)?.holdsLease === true)
        violate(node, `${world.name(node)} has taken over leadership, but reports ${lastResponse}`);
    },
    overtime: (end) => (current === null || end > deadline ? end : end + SECOND),
    onEnd() {
      if (current !== null) report.undecided?.(OPERATIONS_SUCCEED.id, `waiting for ${current.goal}`);
    },
  };
}
