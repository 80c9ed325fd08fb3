import { isDeepStrictEqual } from 'node:util';
import { createHash } from 'node:crypto';
import { dirname, resolve } from 'node:path';
import { joinPath } from '../../../reports/paths.ts';
import type { Snapshot } from '../experiments/flow/step.ts';
import { storedState } from '../experiments/proof.ts';
import type { ExperimentData } from '../experiments/proof.ts';
import type { CheckFinding } from '../experiments/verdict/finding.ts';
import { CommandError } from '../../../runner/host/command-error.ts';
import type { Host } from '../../../runner/host/host.ts';
import { writeExperiment } from './proof.ts';
import type { CheckReport, ProvenFinding, ReportedFinding } from '../check-report.ts';
import { reported } from './results.ts';
import type { Candidate } from './results.ts';
import type { Search } from './search.ts';
import { privateFilesOf, removeUnusedKeys, setAsideUnknown, withStandIns } from './unknown-credentials.ts';
import { maskedExperiment } from '../experiments/masked-experiment.ts';
import { recordingPathOf } from '../record/recording-file.ts';
import { maskText } from '../../../platform/secrets/secrets.ts';

/** The maximum number of examples of a finding that are tried in a fresh simulation. */
const MAX_ATTEMPTS = 2;
const MAX_NAME_LENGTH = 60;

/** The paths that decide where the files of findings are written. */
export interface ProofPaths {
  /** The path of the system's module. */
  readonly system: string;
  readonly out: string;
  /** Whether experiments are written beside the system, to be committed. */
  readonly keeps: boolean;
}

/**
 * Reproduces each major finding in a fresh simulation. Returns those that appear again, the most severe
 * first, and the ids of the others.
 */
export async function proveFindings(
  { dispatcher, results, dialogue }: Search,
  { system, out, keeps }: ProofPaths,
  host: Host,
): Promise<Pick<CheckReport, 'findings' | 'unproven' | 'unprovenRoutes'>> {
  const proven = new Map<CheckFinding, ReportedFinding & Pick<ProvenFinding, 'files'>>();
  const keptFolder = joinPath(dirname(system), 'experiments');
  const dataOf = ({ finding, probe }: Candidate, state: Snapshot): ExperimentData => {
    const { kind, subjects, instances = 1, timing, ignore, read, after, preceding } = probe;
    const first = finding.trigger === null ? {} : { first: finding.trigger };
    return {
      version: 2,
      finds: finding.kind,
      ...(finding.property !== undefined && { property: finding.property }),
      startsAt: dispatcher.startsAt,
      ...(Object.keys(dispatcher.variables).length > 0 && { variables: dispatcher.variables }),
      probe: {
        kind,
        subjects,
        instances,
        timing,
        ignore,
        ...(read && { read }),
        ...(after && { after }),
        ...(preceding && { preceding }),
        ...first,
        state: storedState(state),
      },
    };
  };
  const prove = async ({ finding, probe }: Candidate, data: ExperimentData): Promise<boolean> => {
    const name = nameOf(maskText(finding.id));
    const directory = joinPath(out, 'check', name);
    const file = joinPath(directory, 'experiment.mjs');
    writeExperiment(file, system, data, host);
    const response = await dispatcher.run('proof', { file, directory }).catch((error: unknown) => {
      if (error instanceof CommandError && error.kind === 'interrupted') return null;
      throw error;
    });
    const proof = response?.done?.result ?? null;
    if (proof === null) return false;
    const experiment = keeps ? joinPath(keptFolder, `${name}.mjs`) : file;
    if (keeps) writeExperiment(experiment, system, data, host);
    for (const each of keeps ? privateFilesOf(maskedExperiment(data)) : [])
      host.progress.notes([
        `${experiment} needs a credential of your tests that no file of the project has.`,
        `It is in ${each}, which git ignores: set the variables of that file in CI.`,
      ]);
    proven.set(finding, {
      ...reported({ finding: proof.finding, probe }),
      id: finding.id,
      files: { ...proof.files, experiment },
    });
    return true;
  };
  const proveAll = (
    versionsOf: (data: ExperimentData, findingId: string) => readonly ExperimentData[],
  ): Promise<void> =>
    dispatcher.inParallel(
      results.major
        .filter((examples) => !examples.some(({ finding }) => proven.has(finding)))
        .map((examples) => async () => {
          for (const example of examples.slice(0, MAX_ATTEMPTS))
            for (const state of statesOf(example))
              for (const data of versionsOf(dataOf(example, state), example.finding.id))
                if (await prove(example, data)) return;
        }),
    );
  await proveAll((data) => withStandIns(data, dialogue));
  // What is set aside is a secret for all later experiments, so none that can do without it comes later.
  const folder = resolve(host.directory, dirname(recordingPathOf(system)));
  await proveAll((data, id) => (setAsideUnknown(data, dialogue, folder, id) ? [data] : []));
  if (keeps)
    removeUnusedKeys(folder, [resolve(host.directory, keptFolder), resolve(host.directory, out, 'check')]);
  return results.conclude(({ finding }) => proven.get(finding));
}

/** The data to try a candidate with: first only the tables that its requests use, and then all, which a trigger may need. */
function statesOf({ probe: { state }, neededTables }: Candidate): readonly Snapshot[] {
  if (neededTables === undefined) return [state];
  const needed = new Set(neededTables);
  const nodes = Object.entries(state)
    .map(
      ([node, tables]) =>
        [node, Object.entries(tables).filter(([table]) => needed.has(`${node} ${table}`))] as const,
    )
    .filter(([, tables]) => tables.length > 0);
  const reduced = Object.fromEntries(nodes.map(([node, tables]) => [node, Object.fromEntries(tables)]));
  return isDeepStrictEqual(reduced, state) ? [state] : [reduced, state];
}

/**
 * Returns a file name for a finding's id. A digest distinguishes ids that differ only in the characters that
 * are dropped.
 */
function nameOf(id: string): string {
  const words = id
    .toLowerCase()
    .replace(/[^a-z\d]+/g, '-')
    .slice(0, MAX_NAME_LENGTH)
    .replace(/-$/, '');
  return `${words}-${createHash('sha256').update(id).digest('hex').slice(0, 4)}`;
}
