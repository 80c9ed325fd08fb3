import { AttemptCounter } from '../../sim/index.ts';
import type { AttemptKind, Attempts, ProgramRecord, RunFindings } from '../../sim/index.ts';

/** The starts and exits of one node's program, summed over all runs. */
export interface ProgramEvidence extends ProgramRecord {
  /** The number of runs in which the program started. */
  readonly runs: number;
  /** The number of runs in which every start of the program ended with an error. */
  readonly endedRuns: number;
}

/**
 * The requests, connections and program starts that the runs attempted, with their outcomes. It shows whether
 * the runs tested anything.
 */
export interface Evidence {
  /** The attempts by kind. A kind that was never attempted has no entry. */
  readonly attempts: readonly Attempts[];
  readonly programs: readonly ProgramEvidence[];
}

const RUN_FIELDS = [
  'attempts',
  'programs',
  'claims',
  'findings',
  'counts',
  'service',
  'isRoutine',
  'latency',
  'duration',
  'features',
  'initialMembers',
] as const;

/** The observer's findings about one run that a campaign needs, as plain data. */
export type RunEvidence = Pick<RunFindings, (typeof RUN_FIELDS)[number]>;

/** Copies only the {@link RunEvidence} fields of an object, omitting those that are not set. */
export function evidenceIn(run: RunEvidence): RunEvidence {
  return Object.fromEntries(
    RUN_FIELDS.flatMap((name) => (run[name] === undefined ? [] : [[name, run[name]]])),
  );
}

/** Returns the evidence as fields of a JSON document, omitting empty lists. */
export function evidenceFields({ attempts, programs }: Evidence): Partial<Evidence> {
  return {
    ...(attempts.length === 0 ? {} : { attempts }),
    ...(programs.length === 0 ? {} : { programs }),
  };
}

/** Returns the evidence of a single run. */
export function evidenceOf(run: RunEvidence): Evidence {
  const tally = new EvidenceTally();
  tally.add(run);
  return tally.evidence;
}

/** Whether the program exited after every start, except for one that was still running when the run ended. */
function endsAtEachStart({ starts, ends, lastError }: ProgramRecord): boolean {
  return lastError !== null && (ends >= starts || (ends > 1 && ends === starts - 1));
}

/** Accumulates the attempts and program starts of several runs. */
export class EvidenceTally {
  private readonly attempts = new Map<AttemptKind, AttemptCounter>();
  private readonly programs = new Map<string, ProgramEvidence>();

  /** Counts the next run. */
  add({ attempts = [], programs = [] }: RunEvidence): void {
    this.append({
      attempts,
      programs: programs.map((program) => ({
        ...program,
        runs: 1,
        endedRuns: program.neverStarted !== undefined || endsAtEachStart(program) ? 1 : 0,
      })),
    });
  }

  /** Merges the evidence of the next runs, which another tally has accumulated. */
  append({ attempts, programs }: Evidence): void {
    for (const each of attempts) {
      const counter = this.attempts.getOrInsertComputed(each.kind, () => new AttemptCounter(each.kind));
      counter.add(each);
    }
    for (const { node, starts, ends, runs, endedRuns, lastError, ...rest } of programs) {
      const before = this.programs.get(node);
      const neverStarted = rest.neverStarted ?? before?.neverStarted;
      this.programs.set(node, {
        node,
        starts: starts + (before?.starts ?? 0),
        ends: ends + (before?.ends ?? 0),
        runs: runs + (before?.runs ?? 0),
        endedRuns: endedRuns + (before?.endedRuns ?? 0),
        lastError: lastError ?? before?.lastError ?? null,
        ...(neverStarted && { neverStarted }),
      });
    }
  }

  get evidence(): Evidence {
    return {
      attempts: [...this.attempts.values()].flatMap(({ attempts }) => attempts ?? []),
      programs: [...this.programs.values()],
    };
  }
}
