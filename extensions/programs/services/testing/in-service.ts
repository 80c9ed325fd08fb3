import { streams } from '../../../../sim/index.ts';
import type { Stream } from '../../../../sim/index.ts';
import { program } from '../../runtime/current.ts';
import type { ScriptWorld } from '../../script/script-world.ts';
import { simulate } from '../../script/simulate.ts';
import { serviceFaultIn } from '../service-faults.ts';
import type { ServiceNote } from '../service-faults.ts';

/** What a script needs to run the parts of a mock service itself. */
export interface ServiceSetting {
  readonly world: ScriptWorld;
  /** Draws no fault, and otherwise the last choice or the largest number. */
  readonly random: Stream;
  /** The texts of the trace notes, each after the name of its fault, if it has one. */
  readonly notes: readonly string[];
  readonly beginRecovery: () => void;
}

/** Runs a script in the place of a mock service's program. */
export async function inService(script: (setting: ServiceSetting) => Promise<void> | void): Promise<void> {
  await simulate(1, async (world) => {
    const { kernel } = program();
    const notes: string[] = [];
    kernel.note = (note) =>
      void notes.push(`${serviceFaultIn(note) ?? ''} ${(note as ServiceNote).text}`.trim());
    const random = Object.assign(streams(1).stream('faults'), {
      chance: () => false,
      int: (_min: number, max: number) => max,
      pick: (choices: readonly unknown[]) => choices.at(-1),
    });
    await script({
      world,
      random,
      notes,
      beginRecovery: () => void Object.assign(kernel.out, { isRecovering: () => true }),
    });
  });
}
