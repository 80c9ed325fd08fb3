import { resolve } from 'node:path';
import { joinPath } from '../../../reports/paths.ts';
import {
  MergedTrace,
  RecordingError,
  RecordingReplay,
  readRecording,
} from '../../../extensions/live/index.ts';
import type { StepDifference } from '../../../extensions/live/index.ts';
import { COMMAND, withActualCommand, shellQuote } from '../../../reports/index.ts';
import { OutputFile } from '../../../runner/files/output-file.ts';
import { CommandError } from '../../../runner/host/command-error.ts';
import { interruptible } from '../../../runner/host/interrupt.ts';
import type { YieldNow } from '../../../runner/host/slices.ts';
import { RECORDED } from '../../../runner/replay/recorded-trace.ts';
import type { RecordedConfiguration } from '../../../runner/replay/recorded-trace.ts';
import { TRACE_SCHEMA, TraceWriter } from '../../../sim/index.ts';
import type { CommandHost } from '../../../cli/command-host.ts';
import { EXIT } from '../../../cli/exit-code.ts';
import type { ExitCode } from '../../../cli/exit-code.ts';
import { outOf } from '../../../cli/options/raw-options.ts';
import { pathValue } from '../../../cli/options/values.ts';
import type { Printer } from '../../../cli/output/printer.ts';
import { OUTPUT_OPTIONS } from '../../../cli/subcommand.ts';
import type { Request, Subcommand } from '../../../cli/subcommand.ts';

/** The options of the `replay-recording` command. */
export interface ReplayRecordingRequest extends Request {
  readonly files: readonly string[];
  /** Whether to write one trace of all the recordings. */
  readonly trace: boolean;
  /** The output directory for the trace. */
  readonly out: string;
}

/** The number of steps between two checks for Ctrl-C. */
const STEPS_PER_YIELD = 500;

/** The controller's name and the counts of starts and steps in a replayed recording. */
interface ReplayedRecording {
  readonly file: string;
  readonly name: string;
  readonly node: number;
  readonly starts: number;
  readonly steps: number;
}

/** Replays controllers' recordings step by step, and optionally writes them as one trace. */
export function replayRecordings(
  { files, trace, out }: ReplayRecordingRequest,
  show: Printer,
  host: CommandHost,
): Promise<ExitCode> {
  return interruptible(host, async ({ yieldNow }) => {
    const replayed: ReplayedRecording[] = [];
    for (const file of files) replayed.push(await replayFile(file, host, yieldNow));
    const path = trace ? joinPath(out, 'recording', 'trace.jsonl') : null;
    if (path !== null) await writeTrace(path, replayed, host, yieldNow);
    if (show.json) {
      const recordings = replayed.map(({ file, name, starts, steps }) => ({ file, name, starts, steps }));
      show.document({ schema: 1, verdict: 'same', recordings, ...(path === null ? {} : { trace: path }) });
      return EXIT.passed;
    }
    const heads = replayed.map(({ file, name, starts, steps }) => {
      const times = starts === 1 ? '1 start' : `${starts} starts`;
      return `${show.paint.green('SAME')}  ${file}: ${name} replays all ${steps} steps as recorded (${times})`;
    });
    const shown =
      path === null ? [] : [`  trace      ${path}`, `  show       ${COMMAND} show ${shellQuote(path)}`];
    show.lines(show.quiet ? heads : [...heads, ...shown]);
    return EXIT.passed;
  });
}

async function replayFile(file: string, host: CommandHost, yieldNow: YieldNow): Promise<ReplayedRecording> {
  const replay = new RecordingReplay();
  let last: ReplayedRecording = { file, name: '', node: 0, starts: 0, steps: 0 };
  return withReadErrors(file, async () => {
    for await (const found of readRecording(resolve(host.directory, file))) {
      const difference = replay.step(found);
      const { start } = found.step;
      if (start !== undefined)
        last = { ...last, name: start.name, node: start.self, starts: last.starts + 1 };
      last = { ...last, steps: last.steps + 1 };
      if (difference !== null) throw differenceError(file, difference, replay.code, host.codeDigest);
      if (last.steps % STEPS_PER_YIELD === 0) await yieldNow({ now: 0, events: last.steps });
    }
    if (last.steps === 0) throw new RecordingError('it is empty', 1);
    return last;
  });
}

function differenceError(
  file: string,
  { line, recorded, replayed }: StepDifference,
  theirs: string,
  ours: string,
): CommandError {
  const other = `It was recorded with other code (digest ${theirs}; this is ${ours}).`;
  return new CommandError('divergence', "the controller's behaviour differs from the recording", {
    position: { file, line },
    notes: [
      `  recorded  ${recorded ?? 'nothing more'}`,
      `  now       ${replayed ?? 'nothing more'}`,
      ...(theirs === ours ? [] : [other]),
    ],
  });
}

async function writeTrace(
  path: string,
  recordings: readonly ReplayedRecording[],
  host: CommandHost,
  yieldNow: YieldNow,
): Promise<void> {
  const nodes = Object.fromEntries(recordings.map(({ node, name }) => [node, name]));
  const configuration: RecordedConfiguration = { system: RECORDED, nodes };
  const output = new OutputFile(resolve(host.directory, path), 'private');
  try {
    const header = {
      schema: TRACE_SCHEMA,
      lockstep: host.version,
      scenario: 'recording',
      seed: 0,
      plan: { faults: [], requests: [] },
      configuration,
      codeDigest: host.codeDigest,
    } as const;
    const writer = new TraceWriter(header, (line) => {
      output.write(`${line}\n`);
    });
    const steps = recordings.map(({ file }) => readRecording(resolve(host.directory, file)));
    let events = 0;
    for await (const event of new MergedTrace(steps, (node) => nodes[node] ?? `node ${node}`).events()) {
      writer.event(event);
      events = event.n;
      if (events % STEPS_PER_YIELD === 0) await yieldNow({ now: event.t, events });
    }
    writer.finish({ verdict: 'passed', events, hash: '0'.repeat(16), measures: {}, violation: null });
    output.finish();
  } catch (error) {
    output.abandon();
    throw error;
  }
}

async function withReadErrors<T>(file: string, read: () => Promise<T>): Promise<T> {
  try {
    return await read();
  } catch (error) {
    if (error instanceof RecordingError) {
      const position = { file, line: error.line };
      throw new CommandError('trace', error.message, { position });
    }
    const { code, syscall, message } = error as NodeJS.ErrnoException;
    if (code === undefined || syscall === undefined) throw error;
    throw new CommandError('trace', `cannot read the recording: ${message}`, { position: { file } });
  }
}

/**
 * The subcommand `replay-recording`, which replays the recordings of live controllers and compares them step
 * by step.
 */
export const REPLAY_RECORDING: Subcommand<ReplayRecordingRequest> = {
  name: 'replay-recording',
  about: 'replay the recordings of live controllers and compare step by step',
  positionals: [['<file...>', 'files written by controller --record']],
  takes: 'files written by controller --record: replay-recording ctrl1.jsonl',
  accepts: ['trace', 'out', ...OUTPUT_OPTIONS],
  describes: { trace: 'write one trace of all recordings, for the command show' },
  help: withActualCommand(`Example:
  npm run sim -- controller --config ctrl1.yml --record ctrl1.jsonl
  npm run sim -- replay-recording ctrl1.jsonl ctrl2.jsonl ctrl3.jsonl --trace

Exit code 3: a controller's behaviour differs from its recording.
`),
  read: ({ positionals, raw }) => ({
    files: positionals.map((file) => pathValue('replay-recording', file)),
    trace: raw.trace === true,
    out: outOf(raw),
  }),
  inputs: ({ files }) => files,
  execute: replayRecordings,
};
