import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { joinPath } from '../../reports/paths.ts';
import { writeFileWhole } from '../../runner/files/output-file.ts';
import { PACKAGE_ROOT } from '../../runner/host/package-root.ts';
import { readTrace } from '../../runner/replay/trace-file.ts';
import type { Claim, ProcessTypes } from '../../sim/index.ts';
import { printNow } from '../announce-failure.ts';
import type { Gate } from './gate-options.ts';
import type { TestLocation } from '../test-location.ts';
import { directoryOf } from './counterexample-files.ts';
import type { FoundCounterexample } from './counterexample-report.ts';
import { gateInputOf } from './gate-trace.ts';
import type { GateReplay } from '../loop/subject.ts';

/** Writes the runs of a gate as scenario files. */
interface ScenarioWriter<D> {
  /** The name of the scenarios. It differs between gates with different settings, and so identifies a gate's traces. */
  readonly name: string;
  /** Returns the text of a scenario file that has the run of an input, and checks one property. */
  readonly fileOf: (input: D, property: string) => string;
  /** What the scenarios leave undecided, whatever their runs show. Default: nothing. */
  readonly doubts?: readonly Claim[];
}

/** The writers by the `spec` that they belong to, so that a gate with another `spec` has none. */
const WRITERS = new WeakMap<object, ScenarioWriter<never>>();

/** The command needs a few runs to write a shrunk scenario, even if fast-check has used up the time. */
const MIN_SHRINK_MS = 2_000;

const MAX_OUTPUT_BYTES = 2 ** 28;

/**
 * Declares that the runs of a gate's `spec` can be written as scenario files, and returns it. The command then shrinks,
 * reports and replays a counterexample as it does a seed. It runs as a child process, because the runner is asynchronous
 * and such a gate is not.
 */
export function withScenarios<D, Spec>(
  spec: (input: D) => Spec,
  writer: ScenarioWriter<D>,
): (input: D) => Spec {
  WRITERS.set(spec, writer);
  return spec;
}

/**
 * Returns the command's report of a counterexample. Returns null if the gate has no scenarios, or if the command does not
 * fail. `shrinkMs` is infinite for the default budget.
 */
export function reportByCommand<D, T extends ProcessTypes>(
  gate: Gate<D, T>,
  { best: { input, result }, position }: FoundCounterexample<D>,
  location: TestLocation,
  shrinkMs: number,
): string[] | null {
  const writer = writerOf(gate);
  if (writer === undefined || result.violation === null) return null;
  const out = directoryOf(location);
  const file = joinPath(out, `counterexample-${result.hash}.yaml`);
  writeFileWhole(resolve(file), writer.fileOf(input, result.violation.property));
  const limit =
    shrinkMs === Infinity ? [] : ['--shrink-for', `${Math.ceil(Math.max(MIN_SHRINK_MS, shrinkMs))}ms`];
  const { code, lines } = runCommand(['--scenario', file, '--out', out, '--jobs', '1', ...limit]);
  if (code === 1) return [...lines, '', `${position}.`];
  printNow(`${location.test}: the command does not reproduce the violation with ${file}`);
  return null;
}

/**
 * Replays a trace that the command has written for a gate. Returns null if the gate has no scenarios, or if the trace
 * holds a generated input.
 *
 * @throws {Error} if the trace has another system or other settings than the gate, because the command would run those
 */
export function replayByCommand<D, T extends ProcessTypes>(
  gate: Gate<D, T>,
  file: string,
): GateReplay | null {
  const writer = writerOf(gate);
  if (writer === undefined) return null;
  const trace = readTrace(file, process.cwd());
  if (gateInputOf(trace) !== null) return null;
  const { scenario } = trace.header;
  if (scenario !== writer.name && scenario !== `${writer.name}-shrunk`) {
    throw new Error(
      `LOCKSTEP_REPLAY: ${file} is a trace of "${scenario}", and this is "${writer.name}". Either it is not from ` +
        "this gate, or the gate's options or configuration have changed. To check new settings, run the gate " +
        'without LOCKSTEP_REPLAY.',
    );
  }
  const { code, lines } = runCommand([
    'replay',
    file,
    ...(gate.requireComplete === true ? ['--require-complete'] : []),
  ]);
  return {
    // The exit code has already taken `requireComplete` into account.
    verdict: { outcome: code === 0 ? 'passed' : 'violated' },
    hash: hashOfReplay(file) ?? trace.footer.hash,
    text: lines.join('\n'),
  };
}

/** Returns the hash of a trace's run with the current code, or undefined if it cannot be replayed. */
function hashOfReplay(file: string): string | undefined {
  const { lines } = runCommand(['replay', file, '--nearby', '0', '--json'], 'ignore');
  return (JSON.parse(lines.join('\n')) as { readonly hash?: string }).hash;
}

/** Returns the doubts that were declared with the scenarios of a gate. */
export function doubtsOf<D, T extends ProcessTypes>(gate: Gate<D, T>): readonly Claim[] {
  return writerOf(gate)?.doubts ?? [];
}

function writerOf<D>({ spec }: { readonly spec: (input: D) => unknown }): ScenarioWriter<D> | undefined {
  return WRITERS.get(spec) as ScenarioWriter<D> | undefined;
}

/** Runs the command to its end. By default, its progress, warnings and errors appear at once. */
function runCommand(
  argv: readonly string[],
  stderr: 'inherit' | 'ignore' = 'inherit',
): { readonly code: number | null; readonly lines: string[] } {
  const program = fileURLToPath(new URL('cli/lockstep.mjs', PACKAGE_ROOT));
  const { status, stdout, error } = spawnSync(process.execPath, [program, ...argv], {
    stdio: ['ignore', 'pipe', stderr],
    encoding: 'utf8',
    maxBuffer: MAX_OUTPUT_BYTES,
  });
  return { code: status, lines: error === undefined ? stdout.trimEnd().split('\n') : [error.message] };
}
