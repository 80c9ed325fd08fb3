import { resolve } from 'node:path';
import { formatCount, printable, printableFile } from '../../reports/index.ts';
import { joinPath } from '../../reports/paths.ts';
import { setAside } from '../../runner/files/earlier-output.ts';
import { ProtectedFiles } from '../../runner/files/protected-files.ts';
import { writeFileWhole } from '../../runner/files/output-file.ts';
import { readTrace } from '../../runner/replay/trace-file.ts';
import type { ProcessTypes, RunSpec } from '../../sim/index.ts';
import { commandOf } from '../test-location.ts';
import type { TestLocation } from '../test-location.ts';
import { directoryOf } from './counterexample-files.ts';
import { formatJson } from './format-json.ts';
import { gateTrace, replayGateTrace } from './gate-trace.ts';
import { reportedRun } from './reported-run.ts';
import type { ReportOptions, ReportedRun } from './reported-run.ts';
import type { ShrinkOutcome } from './input-shrinker.ts';
import { differenceOf, isSameRun } from '../../runner/run/nondeterminism.ts';
import { TraceOutput } from '../../runner/files/trace-output.ts';

/** A shrunk counterexample. */
export interface FoundCounterexample<D> extends ShrinkOutcome<D> {
  /** The sentence that says which run was the first to fail, without its full stop. */
  readonly position: string;
}

/** The directory that the tests were started in, from which the commands that are shown can be copied. */
const HERE = process.cwd();

/**
 * Writes the trace and the report of the smallest counterexample, checks that the trace replays, and returns
 * the lines of the test's error.
 *
 * @throws {Error} if the run is not deterministic
 */
export function reportCounterexample<D, T extends ProcessTypes>(
  found: FoundCounterexample<D>,
  spec: (input: D) => RunSpec<T>,
  location: TestLocation,
  reportOptions: Pick<ReportOptions, 'rerun' | 'vocabulary'>,
): string[] {
  const directory = directoryOf(location);
  const files = { trace: joinPath(directory, 'trace.jsonl'), report: joinPath(directory, 'report.txt') };
  const { input, result } = found.best;
  const replay = commandOf(location, { LOCKSTEP_REPLAY: files.trace });
  const trace = new TraceOutput(resolve(HERE, files.trace), reportOptions.vocabulary);
  let reported: ReportedRun;
  try {
    const writer = gateTrace(location, input, spec(input), trace.line);
    reported = reportedRun(spec(input), { ...reportOptions, name: location.test, files, replay }, writer);
    if (!isSameRun(result, reported.result)) throw new Error(differenceOf('a run', result, reported.result));
    writer.finish(reported.result);
    setAside(resolve(HERE, directory), new ProtectedFiles([], HERE));
    trace.finish();
  } catch (error) {
    trace.abandon();
    throw error;
  }
  const { divergence } = replayGateTrace(readTrace(files.trace, HERE), spec);
  if (divergence !== null) {
    const { line, expected, seen } = divergence;
    throw new Error(
      `The value generated for "${location.test}" does not give the same run after serialization: is it plain data?\n` +
        `${files.trace}:${line}\n  in the trace  ${expected}\n  in this run   ${seen}`,
    );
  }
  const left = shrunkInputLines(found, spec);
  writeFileWhole(resolve(HERE, files.report), printableFile([...reported.lines, '', ...left]));
  return [...reported.summary, '', ...left].map(printable);
}

/** Describes how the counterexample was found, and prints its shrunk input. */
function shrunkInputLines<D, T extends ProcessTypes>(
  found: FoundCounterexample<D>,
  spec: (input: D) => RunSpec<T>,
): string[] {
  const { position, attempts, spent, first, best } = found;
  const { faults, requests } = spec(first.input).plan;
  const amounts = [
    formatCount(faults.length, 'fault'),
    ...(requests.length === 0 ? [] : [formatCount(requests.length, 'request')]),
  ];
  const ending = spent ? ', the max allowed' : '';
  return [
    `${position}, with ${amounts.join(' and ')}.`,
    `After ${formatCount(attempts, 'run')} of shrinking${ending}, this remains:`,
    '',
    ...formatJson(best.input),
  ];
}
