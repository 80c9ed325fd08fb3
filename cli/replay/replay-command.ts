import { openTrace } from '../mutants/expect-mutants.ts';
import type { FailureContext, RunReport } from '../../reports/index.ts';
import {
  COMMAND,
  FailureTimeline,
  emptySuite,
  evidenceIn,
  replayRunCommand,
  runSuite,
  runSuiteName,
  shellWord,
  asCalled,
  substituteOf,
} from '../../reports/index.ts';
import type { RunResult } from '../../sim/index.ts';
import { SpecError, isShrunk } from '../../sim/index.ts';
import { CommandError, messageOf } from '../command-error.ts';
import type { ExitCode } from '../exit-code.ts';
import { EXIT } from '../exit-code.ts';
import { interruptible } from '../interrupt.ts';
import { runProgressOf } from '../run/run-progress.ts';
import type { RunProgress } from '../run/run-progress.ts';
import { showRun } from '../run/run-once.ts';
import type { Show } from '../output/show.ts';
import type { YieldNow } from '../run/slices.ts';
import { UNKNOWN_CODE } from '../host.ts';
import type { Host } from '../host.ts';
import type { Divergence, OpenTrace, Replayed, SimulationBackend } from '../simulation-backend.ts';
import type { Request, Subcommand } from '../subcommand.ts';
import { SHOWING } from '../subcommand.ts';
import { MAX_LINES_BYTES } from '../input/input-file.ts';
import type { JunitOptions } from '../options/command-request.ts';
import { junitOf } from '../options/raw-options.ts';
import { pathValue } from '../options/values.ts';

/** A run again, from its trace. */
export interface ReplayRequest extends Request, JunitOptions {
  readonly file: string;
  readonly mutant: string | null;
}

/** Runs a trace again. It comes out as it did, or the first difference is named. */
export async function replay(
  request: ReplayRequest,
  show: Show,
  host: Host,
  backend: Pick<SimulationBackend, 'openTrace' | 'mutants'>,
): Promise<ExitCode> {
  return interruptible(host, ({ yieldNow }) => {
    const progress = runProgressOf('replaying', yieldNow, request, host);
    return executed(request, show, host, backend, progress).finally(progress.end);
  });
}

async function executed(
  request: Pick<ReplayRequest, 'file' | 'mutant'>,
  show: Show,
  host: Host,
  backend: Pick<SimulationBackend, 'openTrace' | 'mutants'>,
  { yieldNow, end }: RunProgress,
): Promise<ExitCode> {
  const { file } = request;
  const trace = await openTrace(request, () => yieldNow({ now: 0, events: 0 }), host, backend);
  show.suiteSoFar(() => emptySuite(runSuiteName(trace.prepared.scenario, trace.prepared.seed)));
  const start = host.clock();
  const replayed = await guarded(file, () => trace.replay(yieldNow));
  const realMs = host.clock() - start;
  const { divergence, result } = replayed;
  const sameCode =
    isKnown(trace, host.codeDigest) && trace.codeDigest === host.codeDigest && trace.changed === undefined;
  // Other code may well take another way; but a header that was edited is no word of any code.
  if (divergence !== null && (sameCode || divergence.line === 1)) throw divergenceError(file, divergence);

  const { prepared } = trace;
  const report: RunReport = {
    scenario: prepared.scenario,
    ...substituteOf(prepared),
    seed: prepared.seed,
    nodes: prepared.nodes,
    clients: prepared.clients,
    ...(prepared.clientNodes !== undefined && { clientNodes: prepared.clientNodes }),
    ...(prepared.nodeNoun !== undefined && { nodeNoun: prepared.nodeNoun }),
    plan: prepared.plan,
    properties: prepared.properties,
    result,
    realMs,
    rerun: null,
    ...(host.gate === undefined ? {} : { replay: replayRunCommand(file, host.gate) }),
    files: { trace: file },
    ...(request.mutant !== null && { mutant: request.mutant }),
    ...evidenceIn(replayed),
    ...(replayed.operator === undefined ? {} : { operator: replayed.operator }),
    ...(replayed.account === undefined ? {} : { account: replayed.account }),
  };
  const context = await contextOf(file, trace, result, yieldNow);
  end();
  if (!show.quiet) {
    for (const line of preface(replayed, trace, host.codeDigest)) show.aside(line);
  }
  show.suite(() => runSuite(report, context));
  showRun({ report, context }, show);
  return result.verdict === 'passed' ? EXIT.passed : EXIT.violated;
}

/** Whether a change of the code can be detected: tests run without a digest of the code. */
function isKnown({ codeDigest }: OpenTrace, ours: string): boolean {
  return codeDigest !== UNKNOWN_CODE && ours !== UNKNOWN_CODE;
}

function preface({ divergence }: Replayed, trace: OpenTrace, ours: string): string[] {
  const { codeDigest: theirs, changed } = trace;
  const known = isKnown(trace, ours);
  if (changed === undefined && (known ? theirs === ours : divergence === null))
    return ['Reproduced: every event matches the trace.', ''];
  const other =
    changed === undefined
      ? !known
        ? 'The code has changed since the trace was written.'
        : `The trace was written by other code or with another --mutant (digest ${theirs}; this is ${ours}).`
      : `The code has changed since the trace was written: ${changed} or a file that it uses is different now.`;
  if (divergence === null) return [`${other} Every event still matches the trace.`, ''];
  const event = divergence.event === null ? '' : `, event ${divergence.event}`;
  return [
    `${other} Its plan was run again: the run diverges at line ${divergence.line} of the trace${event}. Current verdict:`,
    '',
  ];
}

function divergenceError(file: string, { line, event, expected, seen }: Divergence): CommandError {
  const where = event === null ? `line ${line}` : `event ${event}`;
  return new CommandError('divergence', `the run diverges from the trace at ${where}`, {
    position: { file, line },
    notes: [
      `  in the trace  ${expected}`,
      `  in this run   ${seen}`,
      ...(event === null
        ? []
        : ['For programs, use the version of Node that wrote the trace. Other causes: docs/determinism.md.']),
    ],
  });
}

/** What led to a reproduced violation: the run is made a third time, with every event recorded. */
async function contextOf(
  file: string,
  { prepared }: OpenTrace,
  { violation }: RunResult,
  yieldNow: YieldNow,
): Promise<FailureContext | null> {
  if (violation === null) return null;
  const timeline = new FailureTimeline(prepared.vocabulary);
  const { nodeStates, witnesses, steps, losses, next } = await guarded(file, () =>
    prepared.trace(
      () => undefined,
      (event) => {
        timeline.add(event);
      },
      yieldNow,
    ),
  );
  return timeline.context(violation, nodeStates, {
    isShrunk: isShrunk(prepared.scenario),
    witnesses,
    steps,
    losses,
    next,
  });
}

async function guarded<T>(file: string, action: () => Promise<T>): Promise<T> {
  try {
    return await action();
  } catch (error) {
    if (error instanceof CommandError) throw error;
    if (error instanceof SpecError) {
      const position = { file, line: 1 };
      throw new CommandError('trace', `the trace header describes an invalid run: ${error.message}`, {
        position,
      });
    }
    throw new CommandError(
      'internal',
      `internal error in Lockstep, in the replay of ${file}: ${messageOf(error)}`,
      {
        cause: error,
        notes: [`Reproduce it with: ${COMMAND} replay ${shellWord(file)}`],
      },
    );
  }
}

/** The command `replay`. */
export const REPLAY: Subcommand<ReplayRequest> = {
  name: 'replay',
  about: 'replay a trace and compare event by event',
  words: [['<file>', 'the trace.jsonl of a run']],
  takes: 'the trace to replay: replay reports/out/…/trace.jsonl',
  accepts: [...SHOWING, 'junit', 'mutant'],
  help: asCalled(`Also accepted: --mutant (the one that the trace was written with), --junit, --json, --quiet,
--verbose.

Example:
  npm run sim -- replay reports/out/chaos-17/trace.jsonl

Repeats the run in the trace's header and compares each event with the trace. If all match, the exit
code is that of the run: 0, or 1 for a reproduced violation. At the first difference it is 3, and
the line, the recorded event and the actual event are printed. If the code has changed since the
trace was written, its plan is run again and the current verdict is reported.
`),
  read: ({ words: [file = ''], raw }) => ({
    file: pathValue('replay', file),
    mutant: raw.mutant ?? null,
    junit: junitOf(raw),
  }),
  inputs: ({ file }) => [file],
  mostBytes: MAX_LINES_BYTES,
  execute: replay,
};
