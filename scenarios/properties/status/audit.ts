import { REPAIR } from '../../../core/controller/index.ts';
import type {
  ControllerState,
  StatusAudit,
  StatusCommand,
  StatusRecord,
} from '../../../core/controller/index.ts';
import { asController } from '../../nodes/raft-cluster/types.ts';
import { Checker } from '../checker.ts';
import type { ClusterLog, MemberState, NodeState, StepInput } from '../cluster.ts';
import { entryOf, lastIndexOf } from '../tracking/log-reading.ts';

/**
 * Checks status-audit: replaying the new audit records on the previous status records yields the current ones. Checks
 * audit-reasons: a leader's status command names what triggered it and the age of the newest proof of life, and its audit
 * record names the same. Changes that a snapshot skips are exempt; they were checked on the node that applied them.
 */
export class StatusAudits extends Checker {
  readonly stepsOf = ['raft'];

  onStep(node: number, before: NodeState | undefined, after: NodeState, input: StepInput): void {
    const [was, is] = [asController(before), asController(after)];
    if (was === undefined || is === undefined) return;
    const [earlier, { log }] = [was.raft.durable.log, is.raft.durable];
    if (is.raft.role.kind === 'leader' && earlier !== log)
      for (const command of commandsIn(log, lastIndexOf(earlier), lastIndexOf(log)))
        this.checkProposal(node, command, causeOf(was, is, input), is);
    const [old, { status, audit, audited }] = [was.raft.replica.machine, is.raft.replica.machine];
    const count = audited - old.audited;
    if ((old.status === status && count === 0) || count < 0 || count > audit.length) return;
    const audits = audit.slice(audit.length - count);
    this.checkReasons(node, was.raft, is.raft, audits);
    this.checkReplay(node, old.status, status, audits);
  }

  private checkProposal(
    node: number,
    command: StatusCommand,
    cause: string,
    { status }: ControllerState,
  ): void {
    this.report.exercise('audit-reasons');
    // The local time of the proposal is missing if the membership changed in the same step.
    const [at, peer] = [status.proposed[command.node]?.at, status.peers[command.node]];
    // The leader itself is no peer, and its proof has no age.
    const provenAt = peer?.provenAt ?? at ?? 0;
    const evidenceAge = at === undefined ? command.evidenceAge : provenAt < 0 ? -1 : at - provenAt;
    const deed = `records the wrong reason for a status change of ${this.name(command.node)}`;
    this.compareReasons(node, deed, { ...command, cause, evidenceAge }, command);
  }

  private checkReasons(
    node: number,
    was: MemberState,
    is: MemberState,
    audits: readonly StatusAudit[],
  ): void {
    const { log } = is.durable;
    if (was.replica.applied < log.baseIndex) return;
    const records = [...was.replica.machine.status];
    const unmatched = [...audits];
    for (const command of commandsIn(log, was.replica.applied, is.replica.applied)) {
      const known = records[command.node];
      if (known?.incarnation === command.incarnation && known.online === command.online) continue;
      records[command.node] = command;
      const audit = unmatched.shift();
      if (audit === undefined) return;
      this.report.exercise('audit-reasons');
      this.compareReasons(
        node,
        'audits a different reason than the command that it has applied',
        command,
        audit,
      );
    }
  }

  private compareReasons(node: number, deed: string, due: Reason, given: Reason): void {
    const format = ({ cause, evidenceAge }: Reason): string => `${cause}, with proof ${evidenceAge} µs old`;
    const [expected, seen] = [format(due), format(given)];
    if (expected !== seen) this.blame('audit-reasons', node, deed, { others: [due.node], expected, seen });
  }

  private checkReplay(node: number, was: Records, is: Records, audits: readonly StatusAudit[]): void {
    const message = `The audit log of ${this.name(node)} does not match the changes of its status records.`;
    const fail = (expected: string, seen: string): void =>
      this.violate('status-audit', node, { message, expected, seen });
    this.report.exercise('status-audit');
    const replayed: (string | undefined)[] = was.map(formatRecord);
    for (const { node: about, before, after } of audits) {
      const known = replayed[about] ?? 'unknown';
      // A new member on the same node starts with an unknown status.
      const isNew = before === 'unknown' && was[about]?.incarnation !== is[about]?.incarnation;
      if (before === after || (before !== known && !isNew))
        return fail(`${this.name(about)} ${known} → another`, `${before} → ${after}`);
      replayed[about] = after;
    }
    const ids = Array.from({ length: Math.max(replayed.length, is.length) }, (_, id) => id);
    const expected = ids.map((id) => replayed[id] ?? 'unknown').join();
    const seen = ids.map((id) => formatRecord(is[id])).join();
    if (expected !== seen) fail(`records ${expected}`, `records ${seen}`);
  }
}

type Records = readonly (StatusRecord | undefined)[];
type Reason = Pick<StatusCommand, 'node' | 'evidenceAge'> & { readonly cause: string };

/** Returns the status commands in a log after one index and up to another. */
function commandsIn(log: ClusterLog, after: number, until: number): StatusCommand[] {
  const commands: StatusCommand[] = [];
  for (let index = after + 1; index <= until; index += 1) {
    const entry = entryOf(log, index);
    if (entry?.kind === 'command' && entry.command.kind === 'status') commands.push(entry.command);
  }
  return commands;
}

/** Returns what triggered a leader's comparison: the repair task, a sync request, its election, or its own observation. */
function causeOf(was: ControllerState, now: ControllerState, input: StepInput): StatusCommand['cause'] {
  if (input?.kind === 'timer' && input.timer === REPAIR) return 'repair';
  if (input?.kind === 'receive' && input.message.kind === 'sync-request')
    return input.message.periodic ? 'repair' : 'sync';
  const wasLeading = was.raft.leader === now.raft.leader && was.status.view?.term === now.status.view?.term;
  return wasLeading ? 'observed' : 'elected';
}

function formatRecord(record: StatusRecord | undefined): string {
  return record === undefined ? 'unknown' : record.online ? 'online' : 'offline';
}
