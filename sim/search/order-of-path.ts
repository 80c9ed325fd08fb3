import { missing } from '../primitives/values/missing.ts';
import type { EventOrder, OrderedStep } from '../primitives/plan/event-order.ts';
import { kindOfPayload } from '../primitives/values/payloads.ts';
import { shareLink } from './fifo-network.ts';
import type { StepOutcome, Stimulus } from './parts.ts';
import type { SearchSubject } from './search-subject.ts';
import type { Move, StateSpace } from './state-space.ts';

/** One sent copy of a message. */
interface Copy {
  readonly message: Stimulus;
  readonly sent: number;
  readonly n: number;
  hasArrived: boolean;
}

/**
 * Converts a path of the search, given by the codes of its moves, to an order of events that a world can run.
 */
export function orderOfPath(
  { nodes }: SearchSubject,
  space: StateSpace,
  path: readonly number[],
): EventOrder {
  let copies: Copy[] = [];
  const record = ({ sent: messages }: StepOutcome, sent: number): void => {
    for (const message of messages) {
      const n =
        1 + copies.filter((each) => each.sent === sent && areCountedTogether(each.message, message)).length;
      copies.push({ message, sent, n, hasArrived: false });
    }
  };
  const stepOf = (move: Move): OrderedStep => {
    const { stimulus } = move;
    const { kind, from, payload } = stimulus;
    const { name: node, process } = nodes[stimulus.node] ?? missing('node');
    if (kind === 'timer') return { kind, node, timer: process.timers[from] ?? missing('timer') };
    if (kind === 'request') return { kind, node, body: payload };
    if (kind !== 'deliver') return { kind, node };
    const own = copies.filter(({ message }) => message === stimulus);
    // The first copy depends on the fewest steps.
    const copy =
      (space.keepsMessages || space.isFifo ? undefined : own.find(({ hasArrived }) => !hasArrived)) ?? own[0];
    if (copy === undefined) throw new Error('a message arrives that was never sent');
    copy.hasArrived = true;
    if (space.isFifo) {
      const firstLeft = copies.indexOf(copy) + Number(space.consumes(move));
      copies = copies.filter(({ message }, at) => at >= firstLeft || !shareLink(message, stimulus));
    }
    const { sent, n } = copy;
    return {
      kind,
      node,
      from: nodes[from]?.name ?? missing('node'),
      message: kindOfPayload(payload),
      sent,
      ...(n > 1 && { n }),
    };
  };
  for (const outcome of space.starts) record(outcome, 0);
  let state = space.first;
  const steps = path.map((code, position): OrderedStep => {
    const move = space.move(state, code);
    if (move === undefined) throw new Error('a path of the search cannot be replayed');
    const { crashAtSave } = move.outcome;
    const step = stepOf(move);
    record(move.outcome, position + 1);
    state = space.after(state, move);
    return crashAtSave === 0 ? step : ({ ...step, crashAtSave } as OrderedStep);
  });
  // A node that no step starts would start by itself before all others, so start it at the end.
  const waiting = space.lateStarters.filter((node) => state.locals[node]?.starts === 0);
  return [
    ...steps,
    ...waiting.map((node) => ({ kind: 'start', node: nodes[node]?.name ?? missing('node') }) as const),
  ];
}

function areCountedTogether(one: Stimulus, other: Stimulus): boolean {
  return (
    one.node === other.node &&
    one.from === other.from &&
    kindOfPayload(one.payload) === kindOfPayload(other.payload)
  );
}
