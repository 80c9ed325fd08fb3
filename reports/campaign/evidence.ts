import { AttemptCounter } from '../../sim/index.ts';
import type { AttemptKind, Attempts, ProgramRecord, RunFindings } from '../../sim/index.ts';

/** What became of the program of one node in all runs. */
export interface ProgramEvidence extends ProgramRecord {
  /** The runs in which it has started. */
  readonly runs: number;
  /** Those in which each start came to an end by an error. */
  readonly endedRuns: number;
}

/** What the runs so far have tried, and what came of it. */
export interface Evidence {
  /** Of each kind; one of which nothing was tried is missing. */
  readonly attempts: readonly Attempts[];
  readonly programs: readonly ProgramEvidence[];
}

/** What an observer has found in any run, as plain data. */
export type RunEvidence = Pick<
  RunFindings,
  'attempts' | 'programs' | 'findings' | 'counts' | 'service' | 'isRoutine' | 'latency' | 'duration'
>;

/** What is known of that, without anything else that an object has. */
export function evidenceIn(run: RunEvidence): RunEvidence {
  const { attempts, programs, findings, counts, service, isRoutine, latency, duration } = run;
  return {
    ...(attempts && { attempts }),
    ...(programs && { programs }),
    ...(findings && { findings }),
    ...(counts && { counts }),
    ...(service && { service }),
    ...(isRoutine && { isRoutine }),
    ...(latency && { latency }),
    ...(duration !== undefined && { duration }),
  };
}

/** As fields of a document: what is empty is left out. */
export function evidenceFields({ attempts, programs }: Evidence): Partial<Evidence> {
  return {
    ...(attempts.length === 0 ? {} : { attempts }),
    ...(programs.length === 0 ? {} : { programs }),
  };
}

/** That of a single run. */
export function evidenceOf(run: RunEvidence): Evidence {
  const tally = new EvidenceTally();
  tally.add(run);
  return tally.evidence;
}

/** Whether each start came to an end, but for one that was under way as the run was over. */
function endsAtEachStart({ starts, ends, lastError }: ProgramRecord): boolean {
  return lastError !== null && (ends >= starts || (ends > 1 && ends === starts - 1));
}

/** Adds up what runs have tried. */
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

  /** Adds what another tally has of the runs that come next. */
  append({ attempts, programs }: Evidence): void {
    for (const each of attempts) {
      const counter = this.attempts.get(each.kind) ?? new AttemptCounter(each.kind);
      this.attempts.set(each.kind, counter);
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
