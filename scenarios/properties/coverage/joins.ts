import type { ClusterFamily, ClusterMonitor, Reporter, View } from '../cluster.ts';
import { STEPS } from '../joining/join-progress.ts';
import type { JoinStep } from '../joining/join-progress.ts';
import { sometimes } from '../declaration.ts';
import { canExchange } from '../availability/conditions.ts';

const STEP_DESCRIPTIONS: Readonly<Record<JoinStep, string>> = {
  network: 'the network check runs',
  state: 'the state check runs',
  consistency: 'the consistency check runs',
  reservation: 'the node is being reserved',
  entry: 'the entry that adds the node is not committed yet',
  binding: 'the node is being bound to the cluster',
};

/** One coverage property for each step of a join, in order. */
const INTERRUPTED = STEPS.map((step) =>
  sometimes(
    `join-interrupted-at-${step}`,
    `The leader or the joining node crashes, or they lose contact, while ${STEP_DESCRIPTIONS[step]}.`,
    ['S2.5'],
  ),
);

/** Returns the family of coverage properties for faults that interrupt the steps of a join. */
export function joinCoverage(): ClusterFamily {
  return { name: 'joins-seen', properties: INTERRUPTED, monitor: countInterruptions };
}

/** A join in progress. */
interface ActiveJoin {
  readonly leader: number;
  readonly target: number;
  /** The index of the current step in {@link STEPS}. */
  step: number;
  /**
   * Whether the leader and the node were connected when the step began, and have not been interrupted since.
   */
  isIntact: boolean;
}

/** Tracks the joins in progress, including those in the binding step, and counts their interruptions. */
function countInterruptions(view: View, report: Reporter): ClusterMonitor {
  let open: ActiveJoin[] = [];
  const joinOf = (leader: number, target: number): ActiveJoin | undefined =>
    open.find((each) => each.leader === leader && each.target === target);

  /** Forgets a leader's join of `target`, or all of its joins. */
  function drop(leader: number, target?: number): void {
    open = open.filter((each) => each.leader !== leader || each.target !== (target ?? each.target));
  }

  function interrupt(isAffected: (join: ActiveJoin) => boolean): void {
    for (const join of open.filter((each) => each.isIntact && isAffected(each))) {
      report.exercise(`join-interrupted-at-${STEPS[join.step]}`);
      join.isIntact = false;
    }
  }

  return {
    sendsOf: ['join-check'],
    onSend(leader, target, payload) {
      if (
        payload.kind === 'join-check' &&
        payload.layer === 'network' &&
        joinOf(leader, target) === undefined
      )
        open.push({ leader, target, step: 0, isIntact: canExchange(view, leader, target) });
    },
    onNote(node, note) {
      if (note.kind === 'join-ended' || note.kind === 'join-given-up') drop(node, note.node);
      else if (note.kind === 'leadership-lost') drop(node);
      else if (note.kind === 'join-audit') {
        const [join, next] = [joinOf(node, note.node), STEPS.indexOf(note.layer) + 1];
        if (note.outcome !== 'passed' || next === STEPS.length) drop(node, note.node);
        else if (join !== undefined && next > join.step) {
          join.step = next;
          join.isIntact = canExchange(view, node, note.node);
        }
      }
    },
    onStop(node) {
      interrupt(({ leader, target }) => leader === node || target === node);
      drop(node);
    },
    onConditions: () => interrupt(({ leader, target }) => !canExchange(view, leader, target)),
  };
}
