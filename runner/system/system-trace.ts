import { substituteOf } from '../../reports/index.ts';
import type { Obligations, PropertyInfo, Trace } from '../../sim/index.ts';
import type { LoadedSystem } from '../backend/loaded-system.ts';
import type { OpenTrace, StoredFailure } from '../backend/simulation-backend.ts';
import { fixRuns } from '../fix/fix-runs.ts';
import { otherGo } from '../fix/recheck.ts';
import { CommandError } from '../host/command-error.ts';
import type { Host } from '../host/host.ts';
import { expectUneditedHeader, replayAgainstTrace } from '../run/replayed-run.ts';
import { checkedOf } from './checked-properties.ts';
import { isSystemConfiguration } from './plain-form.ts';
import { formOf, observerOf, specOf, systemRun } from './system-run.ts';
import type { RunRecipe } from './system-run.ts';
import { withUserErrors } from './user-errors.ts';
import { currentId } from '../../sim/checks/property/property-selection.ts';
import { expectSecretsOfHeader } from '../replay/masked-trace.ts';
import type { StoredTrace } from '../replay/masked-trace.ts';

/**
 * Opens the trace of a system. `opened` says which known bug the system has, and whether its code has
 * changed.
 *
 * @throws {CommandError} of kind `trace` if the header describes no valid run, or `divergence` if it was
 *   edited
 */
export function openSystemTrace(
  trace: StoredTrace,
  loaded: LoadedSystem,
  file: string,
  host: Host,
  opened: Pick<OpenTrace, 'mutant' | 'changed'> = {},
): OpenTrace {
  expectSecretsOfHeader(trace, file);
  const { header, secrets } = trace;
  const { scenario, codeDigest } = header;
  const form = formOf(loaded, host);
  const chosen = form.inputIn(header);
  if (typeof chosen === 'string') throw new CommandError('trace', chosen, { position: { file, line: 1 } });
  expectUneditedHeader(trace, file);
  const all = form.propertiesIn(chosen.input);
  const violated = trace.footer.violation && currentId(trace.footer.violation.property, all);
  const selected = selectionWith(violated, all, chosen.selected);
  const properties = checkedOf(all, selected);
  const recipe = {
    scenario,
    ...substituteOf(header),
    ...chosen,
    selected,
    properties,
    accept: header.accept ?? [],
    obligations: obligationsIn(trace, violated, properties, all),
  };
  const stored = failureIn(trace, violated, loaded, recipe, host);
  return {
    trace,
    prepared: systemRun(loaded, recipe, host),
    codeDigest,
    ...opened,
    ...(secrets && { secrets }),
    ...(stored && { stored }),
    async replay(yieldNow, beforeEvent) {
      const observer = observerOf(loaded, chosen.input, true, recipe);
      const { watches: watch } = observer;
      const spec = (): ReturnType<typeof specOf> => ({ ...specOf(loaded, recipe), watch });
      const outcome = await withUserErrors(loaded, () =>
        replayAgainstTrace(trace, spec, yieldNow, beforeEvent),
      );
      return { ...outcome, ...observer.findings(outcome.result) };
    },
  };
}

/** Adds the violated property to a selection that lacks it, as the successor of a deleted property can. */
function selectionWith(
  violated: string | null,
  all: readonly PropertyInfo[],
  selected: RunRecipe['selected'],
): RunRecipe['selected'] {
  const checked = checkedOf(all, selected).map(({ id }) => id);
  const lacking = all.find(({ id }) => id === violated && !checked.includes(id));
  return lacking === undefined ? selected : [...(selected ?? checked), lacking.id];
}

/** Returns the obligations of a trace's run. A failure is not fixed by removing or renaming its property. */
function obligationsIn(
  { header }: Trace,
  violated: string | null,
  checked: readonly PropertyInfo[],
  all: readonly PropertyInfo[],
): Obligations {
  const { obligations = { required: [] } } = header;
  const unchecked = violated === null || checked.some(({ id }) => id === violated) ? [] : [violated];
  // A run that exercised a deleted property need not exercise its successor.
  const required = obligations.required.filter((id) => currentId(id, all) === id);
  return { ...obligations, required: [...new Set([...required, ...unchecked])] };
}

/** Returns the failure that a trace has recorded, or null if it has none, or if no nearby run can show it. */
function failureIn(
  { header }: Trace,
  violated: string | null,
  loaded: LoadedSystem,
  recipe: RunRecipe,
  host: Host,
): StoredFailure | null {
  const { input, properties } = recipe;
  const property = properties.find(({ id }) => id === violated);
  if (property === undefined || input.order !== undefined) return null;
  const { configuration, codeDigest, nearby: before, origin } = header;
  const go = isSystemConfiguration(configuration) ? otherGo(configuration.go, loaded.go) : undefined;
  const form = formOf(loaded, host);
  return {
    property: property.id,
    recordedSimulator: codeDigest,
    simulator: host.codeDigest,
    ...(go && { go }),
    ...(before && { before }),
    ...fixRuns<StoredFailure['nearby']>(
      { property, inputOf: () => input, origin },
      loaded.system,
      form,
      (series) => ({
        prepare(seed, quick) {
          const { scenario = recipe.scenario, selected } = series;
          const varied = series.inputOf(seed);
          const checks = { selected, properties: checkedOf(form.propertiesIn(varied), selected) };
          return systemRun(loaded, { scenario, input: varied, ...checks, origin }, host, quick);
        },
      }),
    ),
  };
}
