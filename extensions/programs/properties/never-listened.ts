import { findingsObserver } from '../../../sim/runs/results/observers.ts';
import type { NodeIndex, ProcessTypes, RunObserver } from '../../../sim/index.ts';
import { isSegment } from '../os/tcp/segment.ts';
import { LogTail } from './log-tail.ts';

/**
 * Finds programs that have refused connections, never accepted one, and not exited. Such a program has often
 * caught a startup error or listens on another port, which only its output reveals.
 */
export class NeverListenedMonitor {
  private readonly tail = new LogTail();
  readonly parts = [this.tail];
  private readonly refused = new Set<NodeIndex>();
  private readonly accepted = new Set<NodeIndex>();

  onSend(from: NodeIndex, _to: NodeIndex, payload: unknown): void {
    if (this.accepted.has(from) || !isSegment(payload)) return;
    if (payload.kind === 'syn-ack') this.accepted.add(from);
    else if (payload.kind === 'rst' && payload.to === 'client') this.refused.add(from);
  }

  /**
   * Returns the programs that never listened, with their last output. Programs that exited with an error are
   * reported elsewhere.
   */
  programs(): readonly { readonly node: NodeIndex; readonly log: readonly string[] }[] {
    return [...this.refused]
      .filter((node) => !this.accepted.has(node) && !this.tail.hasFailed(node))
      .map((node) => ({ node, log: this.tail.latest(node) }));
  }
}

/** Warns about each program that refused every connection, and quotes its last output. */
export function neverListened(): RunObserver<ProcessTypes> {
  const monitor = new NeverListenedMonitor();
  return findingsObserver((view) => ({
    parts: [monitor],
    found: () =>
      monitor.programs().map(({ node, log }) => {
        const quoted = log.map((line) => `"${line}"`).join(', ');
        const output = log.length === 0 ? ', and printed nothing' : `; its last output: ${quoted}`;
        return { kind: 'never-listened', text: `${view.name(node)} refused every connection${output}` };
      }),
  }));
}
