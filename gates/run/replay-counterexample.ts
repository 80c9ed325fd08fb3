import { showNextRun } from '../../runner/debug/visible-run.ts';
import { readTrace } from '../../runner/replay/trace-file.ts';
import { differenceOf, isSameRun } from '../../runner/run/nondeterminism.ts';
import type { ProcessTypes, RunSpec } from '../../sim/index.ts';
import { commandOf } from '../test-location.ts';
import type { TestLocation } from '../test-location.ts';
import { gateInputOf, replayGateTrace } from './gate-trace.ts';
import { reportedRun } from './reported-run.ts';
import type { ReportOptions } from './reported-run.ts';
import { THE_FIX, formatClaims, printable, runVerdict } from '../../reports/index.ts';
import { gap } from '../../sim/checks/property/claim.ts';
import type { GateReplay } from '../loop/subject.ts';
import { expectSecretsOfHeader } from '../../runner/replay/masked-trace.ts';

/** The gate's input is opaque, so no run near it can be generated. */
const NO_NEARBY_RUNS = gap(
  THE_FIX,
  'because other timings can hide a bug',
  'Run the gate without LOCKSTEP_REPLAY.',
);

/**
 * Replays a counterexample's trace, and reports either that it was reproduced or where it first differs.
 *
 * @throws {Error} if the trace belongs to another test, or if the run is not deterministic
 */
export function replayOf<D, T extends ProcessTypes>(
  file: string,
  spec: (input: D) => RunSpec<T>,
  location: TestLocation,
  reportOptions: Pick<ReportOptions, 'vocabulary'>,
): GateReplay {
  const trace = readTrace(file, process.cwd());
  const found = gateInputOf(trace);
  const { scenario } = trace.header;
  if (found === null || scenario !== location.test) {
    throw new Error(`LOCKSTEP_REPLAY: ${file} is a trace of "${scenario}", and this is "${location.test}"`);
  }
  expectSecretsOfHeader(trace, file);
  showNextRun();
  const { divergence, result } = replayGateTrace(trace, spec);
  const replay = commandOf(location, { LOCKSTEP_REPLAY: file });
  const input = found.input as D;
  const again = reportedRun(spec(input), {
    ...reportOptions,
    name: scenario,
    files: { trace: file },
    replay,
    rerun: null,
  });
  if (!isSameRun(result, again.result))
    throw new Error(differenceOf(`the run of ${file}`, result, again.result));
  const preface =
    divergence === null
      ? ['Reproduced: every event matches the trace.', '']
      : [
          `The code has changed: the run diverges at ${file}:${divergence.line}.`,
          `  in the trace  ${divergence.expected}`,
          `  in this run   ${divergence.seen}`,
          '',
          'Current verdict:',
          '',
        ];
  const verdict = runVerdict({ result, claims: [NO_NEARBY_RUNS] });
  const heading = `${verdict.outcome.toUpperCase()}  ${scenario}, hash ${result.hash}`;
  const summary = again.summary.length > 0 ? again.summary : [heading, ...formatClaims(verdict.undecided)];
  return { verdict, hash: result.hash, text: [...preface, ...summary.map(printable)].join('\n') };
}
