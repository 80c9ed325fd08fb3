import type { ArmableFault, FaultTrigger } from '../../primitives/plan/fault-plan.ts';
import type { Mismatch } from './mismatch.ts';

interface Entry {
  readonly fault: ArmableFault;
  readonly on: FaultTrigger['on'];
  readonly n: number;
  /**
   * The number of saves or sends of the awaited kind that the node has made since the fault began to wait for
   * its trigger.
   */
  seen: number;
}

/**
 * Tracks the faults that wait for a node to save or send. It counts these events independently of the world,
 * to check that each fault is injected at the right one.
 */
export class ArmedFaultTracker {
  private entries: Entry[] = [];
  /** The faults that were still waiting for their trigger (a save or send) when the node last stopped. */
  private armedAtStop: readonly Entry[] = [];

  /**
   * Starts tracking an armed fault. Faults that wait for a specific kind of message, a file change or a reading
   * of the clock are ignored, because only the system can count those events.
   */
  arm(fault: ArmableFault): void {
    if (fault.when === undefined || fault.when.on === 'clock') return;
    if (fault.when.on === 'send' && fault.when.message !== undefined) return;
    if (fault.when.on === 'save' && fault.when.of !== undefined) return;
    this.entries.push({ fault, on: fault.when.on, n: fault.when.n, seen: 0 });
  }

  /**
   * Counts a save or send of the node. Returns a mismatch if an armed fault should already have been
   * injected. A fault that waits for the n-th save is due before that save starts.
   */
  onTrigger(on: FaultTrigger['on']): Mismatch | null {
    if (this.entries.length === 0) return null;
    let missed: Entry | null = null;
    for (const entry of this.entries) {
      if (entry.on !== on) continue;
      entry.seen += 1;
      if (entry.seen > entry.n - (on === 'save' ? 1 : 0)) missed = entry;
    }
    if (missed === null) return null;
    const expected = `it at ${on} ${missed.n}`;
    return {
      message: `An armed ${nameOf(missed.fault)} was not injected.`,
      expected,
      seen: `${on} ${missed.seen}`,
    };
  }

  /** Records that the node has stopped, which disarms all faults. */
  onStop(): void {
    this.armedAtStop = this.entries;
    if (this.entries.length > 0) this.entries = [];
  }

  /**
   * Checks that an armed fault was injected at the right event. A crash is reported after the node has
   * stopped and its faults were disarmed; any other fault is reported while the node runs.
   */
  onInjected(fault: ArmableFault): Mismatch | null {
    const waiting = fault.kind === 'crash' ? this.armedAtStop : this.entries;
    const entry = waiting.find((armed) => armed.fault === fault);
    if (entry === undefined) return null;
    if (fault.kind !== 'crash') this.entries = this.entries.filter((armed) => armed !== entry);
    // The triggering save has not been counted: it has not started yet, and a crash prevents it.
    const seen = entry.seen + (entry.on === 'save' ? 1 : 0);
    if (seen === entry.n) return null;
    const expected = `${entry.on} ${entry.n}`;
    const message = `An armed ${nameOf(fault)} was injected at the wrong moment.`;
    return { message, expected, seen: `${entry.on} ${seen}` };
  }

  /** Cancels all armed faults. */
  disarm(): void {
    this.entries = [];
  }
}

function nameOf({ kind }: ArmableFault): string {
  return kind === 'crash' ? 'crash' : 'isolation';
}
