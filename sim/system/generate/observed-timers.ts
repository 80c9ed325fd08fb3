import type { Monitor } from '../../checks/property/property.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { ObservedTimer } from '../../runs/input/pacing-timers.ts';
import type { SystemInput } from '../../runs/input/system-input.ts';
import { createWorld } from '../../world/run.ts';
import type { System } from '../../world/spec/system.ts';

/** The length of the observation. A protocol has set its timers long before. */
const MAX_EVENTS = 2000;

/** Runs the beginning of an input without its faults, and returns the timers that the members have set. */
export function observedTimers(system: System<ProcessTypes>, input: SystemInput): readonly ObservedTimer[] {
  const { seed, profile, span } = input;
  const watch = new TimerWatch(system);
  const plan = { faults: [], requests: input.plan.requests };
  try {
    const world = createWorld({ seed, system, profile, plan, span, families: [], watch: () => watch });
    for (let events = 0; events < MAX_EVENTS && world.step(); events += 1);
  } catch {
    // A seed's own run reports the error of a process, with its trace.
  }
  return [...watch.timers.values()];
}

class TimerWatch implements Monitor<ProcessTypes> {
  /** By node and timer, like {@link unfired}. */
  readonly timers = new Map<string, ObservedTimer>();
  private readonly unfired = new Set<string>();
  private readonly system: System<ProcessTypes>;

  constructor(system: System<ProcessTypes>) {
    this.system = system;
  }

  onTimerSet(node: NodeIndex, timer: number, min: Micros, max: Micros): void {
    const spec = this.system.nodes[node];
    if (spec?.group !== 'member') return;
    const key = `${node} ${timer}`;
    const known = this.timers.get(key);
    if (known === undefined)
      this.timers.set(key, { name: spec.process.timers[timer] ?? '', delay: [min, max], isTimeout: false });
    else if (this.unfired.has(key)) this.timers.set(key, { ...known, isTimeout: true });
    this.unfired.add(key);
  }

  onTimer(node: NodeIndex, timer: number): void {
    this.unfired.delete(`${node} ${timer}`);
  }
}
