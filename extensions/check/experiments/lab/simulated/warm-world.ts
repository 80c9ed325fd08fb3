import { MILLISECOND, createWorld } from '../../../../../sim/index.ts';
import type { DefinedSystem, Micros, ProcessTypes, World } from '../../../../../sim/index.ts';
import { loadCode } from '../../../../programs/runtime/load-programs.ts';
import { ProgramDriver } from '../../../../programs/runtime/settle.ts';
import { LabError } from '../lab-error.ts';
import { labSystem } from './lab-system.ts';
import type { LabOptions } from './lab-system.ts';
import type { SimulatedLab } from './simulated-lab.ts';
import type { UnsettledRun } from '../../../../../platform/programs/run-driver.ts';

/** The seed of every simulation of a check, so that the service generates the same values at each start. */
export const LAB_SEED = 1;

const SLICE_EVENTS = 256;
const RUNS = {
  id: 'check-runs',
  sentence: 'The experiments run.',
  requirements: [],
  kind: 'always',
} as const;

/**
 * A simulation that stays alive between tasks, so that the service starts only once. Its clock stops while it
 * has no task.
 */
export class WarmWorld implements UnsettledRun {
  private world: World<ProcessTypes> | null = null;
  private readonly settling = new ProgramDriver(this);
  private task: ((lab: SimulatedLab) => Promise<void>) | null = null;

  static async create(base: DefinedSystem, options: LabOptions): Promise<WarmWorld> {
    const warm = new WarmWorld();
    const system = labSystem(base, options, { run: (lab) => warm.serve(lab), properties: [RUNS] });
    await loadCode(system);
    warm.world = createWorld(system.build(system.generate(LAB_SEED), true));
    return warm;
  }

  /** The virtual time since the simulation started. */
  get age(): Micros {
    return this.world?.view.now ?? 0;
  }

  get unsettled(): boolean {
    return this.world?.unsettled === true;
  }

  settle(): void {
    if (this.unsettled) this.world?.settle();
  }

  step(): boolean {
    return this.task !== null && this.world?.step() === true;
  }

  /**
   * Runs a task as the script of the world. Returns null if `isWanted` has turned false before its end. After that, or after an
   * error, the world can only be closed.
   *
   * @throws {LabError} if the service does not start, or the run ends
   */
  async run<T>(
    task: (lab: SimulatedLab) => Promise<T>,
    isWanted: () => boolean,
  ): Promise<{ readonly result: T } | null> {
    const ended: { outcome?: { readonly result: T } | { readonly error: unknown } } = {};
    this.task = async (lab) => {
      try {
        ended.outcome = { result: await task(lab) };
      } catch (error) {
        ended.outcome = { error };
      }
    };
    while (await this.settling.advance(SLICE_EVENTS))
      if (!isWanted() && ended.outcome === undefined) return null;
    const { outcome } = ended;
    if (outcome === undefined)
      throw new LabError(
        this.world?.result().violation?.message ??
          'it waits for something that never happens in the simulation',
      );
    if ('error' in outcome) throw outcome.error;
    return outcome;
  }

  close(): void {
    this.settling.end();
  }

  private async serve(lab: SimulatedLab): Promise<void> {
    for (;;) {
      await this.task?.(lab);
      this.task = null;
      await lab.scheduler.sleep(MILLISECOND);
    }
  }
}
