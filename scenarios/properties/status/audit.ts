import type { StatusAudit, StatusRecord } from '../../../core/controller/index.ts';
import type { MemberState, Reporter, View } from '../cluster.ts';
import { entryOf } from '../tracking/log-reading.ts';

/**
 * Checks status-audit: replaying the new audit records on the previous status records must yield the current
 * ones.
 */
export class StatusAudits {
  private readonly view: View;
  private readonly report: Reporter;

  constructor(view: View, report: Reporter) {
    this.view = view;
    this.report = report;
  }

  /** Checks the audit records that a controller has added between two states. */
  onApply(node: number, before: MemberState, after: MemberState): void {
    const was = before.replica.machine;
    const now = after.replica.machine;
    if (was.status === now.status && was.audited === now.audited) return;
    const newCount = now.audited - was.audited;
    // A snapshot can skip more changes than the audit log retains.
    if (newCount < 0 || newCount > now.audit.length) return;
    this.report.exercise('status-audit');
    this.checkReasons(node, before, after, now.audit.slice(now.audit.length - newCount));
    const records: (string | undefined)[] = was.status.map(formatRecord);
    for (const audit of now.audit.slice(now.audit.length - newCount)) {
      const known = records[audit.node] ?? 'unknown';
      // A new member on the same node starts with an unknown status.
      const isNew = was.status[audit.node]?.incarnation !== now.status[audit.node]?.incarnation;
      if (
        audit.before === audit.after ||
        (audit.before !== known && !(isNew && audit.before === 'unknown'))
      ) {
        this.violate(
          node,
          `${this.view.name(audit.node)} ${known} → another`,
          `${audit.before} → ${audit.after}`,
        );
        return;
      }
      records[audit.node] = audit.after;
    }
    const replayed: string[] = [];
    const actual: string[] = [];
    for (let id = 0; id < Math.max(records.length, now.status.length); id += 1) {
      replayed.push(records[id] ?? 'unknown');
      actual.push(formatRecord(now.status[id]));
    }
    if (replayed.join() !== actual.join())
      this.violate(node, `records ${replayed.join()}`, `records ${actual.join()}`);
  }

  /**
   * Checks audit-reasons: each new audit record must have the cause and the evidence age of the log entry
   * that made the change.
   */
  private checkReasons(
    node: number,
    before: MemberState,
    after: MemberState,
    newRecords: readonly StatusAudit[],
  ): void {
    const records = before.replica.machine.status.slice();
    let next = 0;
    for (let index = before.replica.applied + 1; index <= after.replica.applied; index += 1) {
      const entry = entryOf(after.durable.log, index);
      // Entries that arrived in a snapshot were checked on the node that applied them.
      if (entry === undefined) return;
      if (entry.kind !== 'command' || entry.command.kind !== 'status') continue;
      const { node: about, incarnation, online, cause, evidenceAge } = entry.command;
      const known = records[about];
      if (known?.incarnation === incarnation && known.online === online) continue;
      records[about] = { online, incarnation };
      const audit = newRecords[next];
      next += 1;
      if (audit === undefined) return;
      this.report.exercise('audit-reasons');
      if (audit.cause === cause && audit.evidenceAge === evidenceAge) continue;
      this.report.violate('audit-reasons', {
        node,
        others: about === node ? [] : [about],
        message: `The audit log of ${this.view.name(node)} gives a different reason than the command that was applied.`,
        expected: `${cause}, with proof ${evidenceAge} µs old`,
        seen: `${audit.cause}, ${audit.evidenceAge} µs`,
      });
      return;
    }
  }

  private violate(node: number, expected: string, seen: string): void {
    this.report.violate('status-audit', {
      node,
      message: `The audit log of ${this.view.name(node)} does not match the changes of its status records.`,
      expected,
      seen,
    });
  }
}

function formatRecord(record: StatusRecord | undefined): string {
  return record === undefined ? 'unknown' : record.online ? 'online' : 'offline';
}
