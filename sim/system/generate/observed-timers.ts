import type { Monitor } from '../../checks/property/property.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { ObservedTimer } from '../../runs/input/pacing-timers.ts';
import type { SettingValues } from '../../runs/input/settings.ts';
import type { SystemInput } from '../../runs/input/system-input.ts';
import { createWorld } from '../../world/run.ts';
import type { System } from '../../world/spec/system.ts';

/** The length of the observation. A protocol has set its timers long before. */
const MAX_EVENTS = 2000;

/** The max number of combinations of settings whose timers are remembered. */
const MAX_REMEMBERED = 1000;

/** The system and the input of a run. */
interface Sample {
  readonly system: System<ProcessTypes>;
  readonly input: SystemInput;
}

/** Learns the members' timers for each combination of settings, from the beginning of a run without faults. */
export class TimerObserver {
  /** Calls `step` until that returns false. */
  loop = (step: () => boolean): void => {
    while (step());
  };
  private readonly sampleFor: (values: SettingValues) => Sample;
  private readonly remembered = new Map<string, readonly ObservedTimer[]>();

  constructor(sampleFor: (values: SettingValues) => Sample) {
    this.sampleFor = sampleFor;
  }

  timersWith(values: SettingValues): readonly ObservedTimer[] {
    if (this.remembered.size >= MAX_REMEMBERED) this.remembered.clear();
    return this.remembered.getOrInsertComputed(JSON.stringify(values), () =>
      this.observe(this.sampleFor(values)),
    );
  }

  private observe({ system, input }: Sample): readonly ObservedTimer[] {
    const { seed, profile, span } = input;
    const watch = new TimerWatch(system);
    const plan = { faults: [], requests: input.plan.requests };
    try {
      const world = createWorld({ seed, system, profile, plan, span, families: [], watch: () => watch });
      this.loop(() => world.view.events < MAX_EVENTS && world.step());
    } catch {
      // A seed's own run reports the error of a process, with its trace.
    }
    return [...watch.timers.values()];
  }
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
