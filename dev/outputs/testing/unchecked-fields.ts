import type { ControllerNote } from '../../../core/controller/index.ts';
import { lineOf } from '../../../extensions/live/controller/note-lines.ts';
import type { Scenario } from '../../../scenarios/input/file/scenario.ts';
import { SECOND } from '../../../sim/index.ts';
import { corruptionsOf } from './corruptions.ts';
import type { Corruption, CorruptionContext, Output } from './corruptions.ts';
import { hookedRun } from './hooks.ts';
import type { Channel } from './intercepted-run.ts';

/** How long a first attempt continues after its first corrupted output. */
const WINDOW = 10 * SECOND;
/** The number of whole runs in which a corruption is tried if that attempt passes. */
const WHOLE_RUNS = 4;

/** A corruption of one kind of output, with the seeds in which users would see it. */
interface Trial {
  readonly kind: string;
  readonly corruption: Corruption;
  readonly seeds: Map<number, { readonly firstEvent: number; outputs: number }>;
}

/** The fields that users see, and those of them with a corruption that no property notices. */
export interface FieldResults {
  readonly seen: ReadonlySet<string>;
  /** By field: the corruptions that have passed. */
  readonly unchecked: ReadonlyMap<string, readonly string[]>;
}

/** Finds all outputs of the seeds 1 to `lastSeed`, and corrupts each of their fields in turn. */
export async function uncheckedFields(scenario: Scenario, lastSeed: number): Promise<FieldResults> {
  const run = await hookedRun();
  const trials = new Map<string, Trial>();
  const codes = new Map<string, Set<string>>();
  const contextOf = (kind: string, controllers: number): CorruptionContext => ({
    controllers,
    codesOf: (field) => [...(codes.get(`${kind} ${field}`) ?? [])].sort(),
  });
  for (let seed = 1; seed <= lastSeed; seed += 1) {
    const violated = run(scenario, seed, (channel, output, { controllers, event }) => {
      const kind = kindOf(channel, output);
      const onCode = (field: string, code: string): void =>
        void codes.set(`${kind} ${field}`, (codes.get(`${kind} ${field}`) ?? new Set<string>()).add(code));
      for (const corruption of corruptionsOf(output, channel === 'log', onCode)) {
        const key = `${kind} ${corruption.field} ${corruption.how}`;
        const seen = trials.get(key)?.seeds.get(seed);
        if (seen !== undefined) seen.outputs += 1;
        else if (isVisible(channel, output, corruption, contextOf(kind, controllers))) {
          const trial = trials.get(key) ?? { kind, corruption, seeds: new Map() };
          trials.set(key, trial);
          trial.seeds.set(seed, { firstEvent: event, outputs: 1 });
        }
      }
      return [output];
    });
    if (violated !== null) throw new Error(`seed ${seed} violates ${violated} without a corruption`);
  }

  const isNoticed = ({ kind, corruption }: Trial, seed: number, window: number): boolean =>
    run(scenario, seed, (channel, output, moment) => {
      const changed =
        kindOf(channel, output) === kind
          ? corruption.apply(output, contextOf(kind, moment.controllers))
          : null;
      if (changed !== null) moment.endAfter(window);
      return changed ?? [output];
    }) !== null;
  const unchecked = new Map<string, readonly string[]>();
  const nameOf = ({ kind, corruption }: Trial): string => `${kind}: ${corruption.field}`;
  for (const trial of trials.values()) {
    const [earliest = 1] = [...trial.seeds]
      .sort(([, a], [, b]) => a.firstEvent - b.firstEvent)
      .map(([seed]) => seed);
    const busiest = [...trial.seeds].sort(([, a], [, b]) => b.outputs - a.outputs).slice(0, WHOLE_RUNS);
    if (isNoticed(trial, earliest, WINDOW) || busiest.some(([seed]) => isNoticed(trial, seed, Infinity)))
      continue;
    unchecked.set(nameOf(trial), [...(unchecked.get(nameOf(trial)) ?? []), trial.corruption.how]);
  }
  return { seen: new Set([...trials.values()].map(nameOf)), unchecked };
}

function kindOf(channel: Channel, output: Output): string {
  const { kind, event, outcome } = output as {
    kind: string;
    event?: { eventType?: string };
    outcome?: { kind?: string };
  };
  if (kind === 'cluster-event') return `event ${event?.eventType ?? ''}`;
  return outcome?.kind === undefined ? `${channel} ${kind}` : `${channel} ${kind}/${outcome.kind}`;
}

/** Returns whether a corruption changes what users get. A real controller prints only some notes, and not all of their fields. */
function isVisible(
  channel: Channel,
  output: Output,
  corruption: Corruption,
  context: CorruptionContext,
): boolean {
  // The rows of this response are the list, which is corrupted where it is made.
  if (channel === 'response' && corruption.field.startsWith('members')) return false;
  const changed = corruption.apply(output, context);
  if (changed === null) return false;
  if (channel !== 'log' || output['kind'] === 'cluster-event') return true;
  const printed = (notes: readonly Output[]): string =>
    JSON.stringify(notes.flatMap((note) => lineOf(note as ControllerNote, String) ?? []));
  return printed(changed) !== printed([output]);
}
