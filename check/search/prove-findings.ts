import { createHash } from 'node:crypto';
import { dirname, join } from 'node:path';
import type { Subject } from '../experiment/probes/probe.ts';
import type { ExperimentData } from '../experiment/proof.ts';
import { CommandError } from '../../runner/host/command-error.ts';
import type { Host } from '../../runner/host/host.ts';
import { writeExperiment } from './proof.ts';
import type { ProvenFinding, ReportedFinding } from '../check-report.ts';
import type { Candidate, Search } from './search.ts';

/** So many examples of a finding are tried. */
const MAX_ATTEMPTS = 2;
const MAX_NAME_LENGTH = 60;

/** Where the files of findings go. */
export interface ProofPlaces {
  /** The path of the system's module. */
  readonly system: string;
  readonly out: string;
  /** Whether experiments are written beside the system, to be committed. */
  readonly keeps: boolean;
}

/** A candidate as reports have it. */
export function reported({ finding, probe }: Candidate): ReportedFinding {
  return { ...finding, subjects: probe.subjects.filter((each): each is Subject => each !== undefined) };
}

/** Runs each major finding in a new world. Returns those that appear there, the worst first, and the ids of the others. */
export async function proveFindings(
  search: Search,
  { system, out, keeps }: ProofPlaces,
  host: Host,
): Promise<{ readonly findings: readonly ProvenFinding[]; readonly unproven: readonly string[] }> {
  const proven = new Map<string, ProvenFinding>();
  const prove = async ({ finding, probe }: Candidate): Promise<boolean> => {
    const name = nameOf(finding.id);
    const directory = join(out, 'check', name);
    const file = join(directory, 'experiment.mjs');
    const { kind, subjects, instances = 1, timing, ignore, state } = probe;
    const first = finding.trigger === null ? {} : { first: finding.trigger };
    const data: ExperimentData = {
      version: 1,
      finds: finding.kind,
      startsAt: search.startsAt,
      probe: { kind, subjects, instances, timing, ignore, ...first, state },
    };
    writeExperiment(file, system, data, host);
    const answer = await search.ask('proof', { file, directory }, Infinity).catch((error: unknown) => {
      if (error instanceof CommandError && error.kind === 'interrupted') return null;
      throw error;
    });
    const proof = answer?.done?.result ?? null;
    if (proof === null) return false;
    const experiment = keeps ? join(dirname(system), 'experiments', `${name}.mjs`) : file;
    if (keeps) writeExperiment(experiment, system, data, host);
    proven.set(finding.id, {
      ...reported({ finding: proof.finding, probe }),
      id: finding.id,
      files: { ...proof.files, experiment },
    });
    return true;
  };
  const { major } = search;
  await search.inParallel(
    major.map((examples) => async () => {
      for (const example of examples.slice(0, MAX_ATTEMPTS)) if (await prove(example)) return;
    }),
  );
  return {
    findings: [...proven.values()].sort((a, b) => b.harm - a.harm || (a.id < b.id ? -1 : 1)),
    unproven: major.flatMap(([worst]) =>
      worst === undefined || proven.has(worst.finding.id) ? [] : [worst.finding.id],
    ),
  };
}

/** A file name for an id. The digest tells ids apart that differ only in what is dropped. */
function nameOf(id: string): string {
  const words = id
    .toLowerCase()
    .replace(/[^a-z\d]+/g, '-')
    .slice(0, MAX_NAME_LENGTH)
    .replace(/-$/, '');
  return `${words}-${createHash('sha256').update(id).digest('hex').slice(0, 4)}`;
}
