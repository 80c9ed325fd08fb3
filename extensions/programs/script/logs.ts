import type { Monitor, NodeIndex, ProcessTypes } from '../../../sim/index.ts';
import type { LogNote } from '../runtime/labels/log-lines.ts';

/** Collects the log lines of a run's programs, by node. */
export class LogCollector implements Monitor<ProcessTypes> {
  private readonly byNode = new Map<NodeIndex, string[]>();

  of(node: NodeIndex): readonly string[] {
    return [...(this.byNode.get(node) ?? [])];
  }

  onNote(node: NodeIndex, note: unknown): void {
    const { kind, text } = note as LogNote;
    if (kind !== 'log') return;
    this.byNode.getOrInsert(node, []).push(text);
  }
}
