import { REPAIR } from '../../../core/controller/index.ts';
import type { ControllerState, StatusCommand } from '../../../core/controller/index.ts';
import type { Input } from '../../../sim/index.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { Reporter, View } from '../cluster.ts';
import { entryOf, lastIndexOf } from '../tracking/log-reading.ts';

type Cause = StatusCommand['cause'];

/**
 * Checks audit-reasons for the status commands that a leader proposes: each must name what triggered the
 * check, and the age of the newest proof of life.
 */
export class StatusProposals {
  private readonly view: View;
  private readonly report: Reporter;

  constructor(view: View, report: Reporter) {
    this.view = view;
    this.report = report;
  }

  /** Checks the status commands that a leader has appended in a step. */
  onStep(node: number, was: ControllerState, now: ControllerState, input: Input<ClusterTypes> | null): void {
    const { role, durable } = now.raft;
    if (role.kind !== 'leader' || was.raft.durable.log === durable.log) return;
    const last = lastIndexOf(durable.log);
    for (let index = lastIndexOf(was.raft.durable.log) + 1; index <= last; index += 1) {
      const entry = entryOf(durable.log, index);
      if (entry?.kind !== 'command' || entry.command.kind !== 'status') continue;
      this.checkCommand(node, was, now, input, entry.command);
    }
  }

  private checkCommand(
    node: number,
    was: ControllerState,
    now: ControllerState,
    input: Input<ClusterTypes> | null,
    command: StatusCommand,
  ): void {
    this.report.exercise('audit-reasons');
    const about = this.view.name(command.node);
    const cause = causeOf(was, now, input);
    if (command.cause !== cause)
      this.violate(node, command.node, `${about}: ${cause}`, `${about}: ${command.cause}`);
    // The leader's local time of the proposal. It is missing if the membership changed in the same step.
    const at = now.status.proposed[command.node]?.at;
    if (at === undefined) return;
    const age = ageOf(now, command.node, at);
    if (command.evidenceAge !== age)
      this.violate(node, command.node, `proof of ${about} ${age} µs old`, `${command.evidenceAge} µs`);
  }

  private violate(node: number, about: number, expected: string, seen: string): void {
    this.report.violate('audit-reasons', {
      node,
      others: node === about ? [] : [about],
      message: `${this.view.name(node)} records the wrong reason for a status change.`,
      expected,
      seen,
    });
  }
}

/**
 * Returns what triggered a leader's comparison: the repair task, a sync request, its election, or its own
 * observation.
 */
function causeOf(was: ControllerState, now: ControllerState, input: Input<ClusterTypes> | null): Cause {
  if (input?.kind === 'timer' && input.timer === REPAIR) return 'repair';
  if (input?.kind === 'receive' && input.message.kind === 'sync-request')
    return input.message.periodic ? 'repair' : 'sync';
  const wasLeading = was.raft.leader === now.raft.leader && was.status.view?.term === now.status.view?.term;
  return wasLeading ? 'observed' : 'elected';
}

/**
 * Returns the age of the newest proof of life of a peer at the local time `at`: 0 for the leader itself, and
 * -1 if there is no proof.
 */
function ageOf(now: ControllerState, about: number, at: number): number {
  const peer = now.status.peers[about];
  if (peer === undefined) return 0;
  return peer.provenAt < 0 ? -1 : at - peer.provenAt;
}
