import type { Seed } from '../../reports/index.ts';
import { SearchError, createWorld, shortened, shrunkTitle } from '../../sim/index.ts';
import type { EventOrder, PropertyInfo, SystemInput, Violation } from '../../sim/index.ts';
import type { SearchableSystem } from '../backend/simulation-backend.ts';
import { pathFrom } from '../files/system-path.ts';
import { CommandError } from '../host/command-error.ts';
import type { Host } from '../host/host.ts';
import { inSlices, watchedRun } from '../run/run-world.ts';
import { attributeError, withUserErrors } from './user-errors.ts';
import { withImpureCalls } from './impure-calls.ts';
import type { LoadedSystem } from '../backend/loaded-system.ts';
import { specOf, systemRun } from './system-run.ts';
import { inputOf, scenarioOf } from './scenario-input.ts';
import { printSystemScenario } from './system-scenario.ts';
import type { SystemScenario } from './system-scenario.ts';
import { locateLoopsWith, stoppableSearch } from '../run/endless-steps.ts';
import { shrunkWithOf } from '../../sim/format/scenario/shrunk-with.ts';

/** The seed, input and properties that a scenario fixes for a search. */
interface SearchedRun {
  readonly name: string;
  readonly seed: Seed;
  readonly input: SystemInput;
  readonly properties: readonly PropertyInfo[];
}

/** The built-in properties of every run, which a search either checks or cannot violate. */
const EVERYWHERE = ['no-crash', 'no-storm', 'requests-delivered'];

/**
 * Prepares a system for a search of every order.
 *
 * @throws {CommandError} of kind `usage` if the system cannot be searched
 */
export function searchableOf(
  loaded: LoadedSystem,
  { name, seed, input, properties }: SearchedRun,
  host: Host,
): SearchableSystem {
  const { system } = loaded;
  const whole = system.searchSubject?.(input);
  if (whole === undefined)
    throw new CommandError('usage', `explore searches pure processes, and ${name} runs programs`, {
      notes: ['A running program cannot be copied, so the search cannot backtrack. Test it with --seeds.'],
    });
  locateLoopsWith(loaded.stackOf);
  const invariants = whole.invariants.filter(({ id }) => properties.some((each) => each.id === id));
  const ids = ['no-crash', ...invariants.map(({ id }) => id)];
  const scenarioWith = (order: EventOrder, title: Omit<SystemScenario, 'steps'>): SystemScenario =>
    scenarioOf(title, { ...input, order });
  const violationOf = (ordered: SystemInput): Violation | null =>
    watchedRun(specOf(loaded, { input: ordered, selected: ids }, false)).violation;
  const orderedInput = (order: EventOrder): SystemInput =>
    inputOf(scenarioWith(order, { name, summary: '', system: '', properties: ids }), seed, system);
  const guarded = <R>(work: () => R): R => {
    try {
      return work();
    } catch (error) {
      throw error instanceof SearchError ? faultOf(error, loaded.path) : attributeError(loaded, error);
    }
  };
  const { nodes, watch } = stoppableSearch(whole.nodes);
  return {
    subject: { ...whole, nodes, invariants },
    unchecked: properties.filter(({ id }) => !ids.includes(id) && !EVERYWHERE.includes(id)),
    guarded: (work) => guarded(() => expectPure(() => watch(work), loaded)),
    watchRun: (observe, yieldNow) =>
      withUserErrors(loaded, async () => {
        const spec = specOf(loaded, { input, selected: null });
        await inSlices(createWorld({ ...spec, families: [], watch: [observe] }), yieldNow);
      }),
    minimize: (order) => guarded(() => shortened(orderedInput(order), violationOf)),
    failure(order, folder) {
      const violation = guarded(() => violationOf(orderedInput(order)));
      if (violation === null) throw new Error('an order of events no longer fails');
      const selected = [violation.property];
      const scenario = scenarioWith(order, {
        name: shrunkTitle(name, seed, violation).name,
        summary: `${violation.property}, found by a search: ${violation.message}`
          .replace(/\s+/g, ' ')
          .slice(0, 300),
        system: pathFrom(folder, loaded.path, host.directory),
        properties: selected,
        shrunkWith: shrunkWithOf(violation.property, host.computeCodeDigest?.() ?? host.codeDigest),
      });
      const checked = properties.filter(({ id }) => ['no-crash', 'no-storm', ...selected].includes(id));
      const chosen = {
        scenario: scenario.name,
        input: inputOf(scenario, seed, system),
        selected,
        properties: checked,
      };
      return { prepared: systemRun(loaded, chosen, host), file: printSystemScenario(scenario, system) };
    },
  };
}

/**
 * Runs `work`, and throws if it reads a real clock or a random number. A search takes each step only once, so
 * it would never see such a step differ.
 */
function expectPure<R>(work: () => R, { stackOf }: LoadedSystem): R {
  let fault: CommandError | null = null;
  const result = withImpureCalls(work, ({ name, remedy: hint, at }) => {
    const position = stackOf(at)[0]?.position;
    const message = `${name} is called: only its arguments may determine what a step does. ${hint}`;
    fault ??= new CommandError('nondeterminism', message, position === undefined ? {} : { position });
  });
  if (fault !== null) throw fault as CommandError;
  return result;
}

function faultOf({ message, isImpure }: SearchError, file: string): CommandError {
  if (!isImpure) return new CommandError('system', message, { position: { file } });
  return new CommandError('nondeterminism', message, {
    notes: [
      'A process or a property depends on more than the content of its arguments: on a module-level variable, or on the numeric id of a request.',
    ],
  });
}
