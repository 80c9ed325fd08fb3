import { run } from '../../sim/index.ts';
import type { Outbox, Process, RunResult, RunSpec } from '../../sim/index.ts';
import type { ClusterTypes } from '../nodes/raft-cluster/types.ts';

/** The outbox that receives a controller's effects. */
export type Out = Outbox<ClusterTypes>;

/** A function that overrides some of a controller's effects before the simulator carries them out. */
export type Sabotage = (node: number, out: Out) => Partial<Out>;

/** Runs a specification with altered effects of its controllers. */
export function runWithSabotage(spec: RunSpec<ClusterTypes>, sabotage: Sabotage): RunResult {
  const nodes = spec.system.nodes.map((node, index) => {
    return node.group === 'member' ? { ...node, process: withSabotage(node.process, index, sabotage) } : node;
  });
  return run({ ...spec, system: { ...spec.system, nodes } });
}

function withSabotage(
  process: Process<ClusterTypes>,
  node: number,
  sabotage: Sabotage,
): Process<ClusterTypes> {
  const wrapped = (out: Out): Out => ({ ...forwardingOutbox(out), ...sabotage(node, out) });
  return {
    timers: process.timers,
    start: (self, disk, incarnation, now, out) => process.start(self, disk, incarnation, now, wrapped(out)),
    step: (state, input, now, out) => process.step(state, input, now, wrapped(out)),
  };
}

function forwardingOutbox(out: Out): Out {
  return {
    send: (to, message) => {
      out.send(to, message);
    },
    save: (durable) => {
      out.save(durable);
    },
    setTimer: (timer, min, max) => {
      out.setTimer(timer, min, max);
    },
    clearTimer: (timer) => {
      out.clearTimer(timer);
    },
    respond: (request, body) => {
      out.respond(request, body);
    },
    note: (observation) => {
      out.note(observation);
    },
    halt: (reason) => {
      out.halt(reason);
    },
  };
}
