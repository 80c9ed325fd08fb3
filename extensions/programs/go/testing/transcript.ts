import { getSystemErrorName } from '../../os/linux/error-numbers.ts';
import type { Fault } from '../../../../sim/index.ts';
import { simulate } from '../../script/simulate.ts';
import { nameOfCall } from '../linux/call-names.ts';
import { CallArguments, quote } from './call-arguments.ts';
import type { Output } from './call-arguments.ts';
import { mockGoProgram } from './mock-runtime.ts';
import type { MockRuntime } from './mock-runtime.ts';

const CALL_NAMES = Array.from({ length: 500 }, (_, number) => nameOfCall(number));

/**
 * Runs the lines of a transcript on the simulated nodes `a` (10.0.0.2) and `b` (10.0.0.3), and returns them with their
 * actual results. A line is `[b: ][NAME = ]CALL ARGUMENTS[ => RESULT OUTPUTS; EVENT; …]`, and takes 100 ms. A plain
 * result of 0 is left out, and so is one that gets a name. A call that has not ended by then has the result `blocks`.
 *
 * - A call is a system call, an import such as `linux.watch`, `peek ADDRESS SIZE`, `poke ADDRESS 'text'`,
 *   `sleep MILLISECONDS`, `restart` after a power loss, or `inject FAULT`.
 * - `"text"` is a pointer. `'text'`, `@ADDRESS` and `bulk:SIZE` are a pointer and a size.
 * - `[…]` points to 64-bit fields, and `{…}` to 32-bit fields. A field that begins with `?` is an output.
 * - `text`, `address`, `ip`, `stat`, `entries` and `random` point to an output. With `:SIZE`, the size follows.
 */
export async function runTranscript(lines: readonly string[]): Promise<readonly string[]> {
  const actual: string[] = [];
  const step: Step = { number: 0, result: '', events: [] };
  await simulate(
    1,
    async (world) => {
      for (const name of ['a', 'b'])
        await world.start(
          name,
          mockGoProgram((runtime) => interpreter(runtime, step)),
        );
      for (const [number, line] of lines.entries()) {
        const [command = ''] = line.split(' => ');
        const [, node = 'a', name = '', call = '', rest = ''] =
          /^(?:(b): )?(?:(\w+) = )?(\S+) ?(.*)/.exec(command) ?? [];
        const logged = world.logs(node).length;
        Object.assign(step, { number, result: '0', events: [] });
        if (call === 'sleep') await world.sleep(Number(rest));
        else if (call === 'restart') await world.restart(node);
        else if (call === 'inject') await world.inject(JSON.parse(rest) as Fault);
        else await world.call(node, 'run', name, call, rest);
        await world.sleep(100);
        const logs = world
          .logs(node)
          .slice(logged)
          .map((text) => `log ${text}`);
        const outcome = [step.result, ...step.events, ...logs].join('; ');
        actual.push(outcome === '0' ? command : `${command} => ${outcome}`);
      }
    },
    { timeout: '2min' },
  );
  return actual;
}

/** What has happened since the current line began. */
interface Step {
  readonly number: number;
  result: string;
  readonly events: string[];
}

function interpreter(runtime: MockRuntime, step: Step): object {
  const { memory, running } = runtime;
  const args = new CallArguments(memory);
  /** The calls in progress. The number of its line identifies a call's goroutine. */
  const sleeping = new Map<number, () => void>();
  runtime.onEvent = (kind, subject) =>
    kind === 'call' ? sleeping.get(subject)?.() : step.events.push(`${kind} ${subject}`);
  running.termination.atEnd.add(() => step.events.push('exit'));
  const note = running.kernel.note.bind(running.kernel);
  running.kernel.note = (observation) => {
    const { kind, file } = observation as { kind: string; file?: string };
    if (kind === 'call-unsimulated' || kind === 'api-ignored') step.events.push('unsimulated');
    if (kind === 'fsync-done') step.events.push(`synced ${file}`);
    note(observation);
  };
  const run = (name: string, call: string, rest: string): void => {
    const { number } = step;
    const outputs: Output[] = [];
    const end = (result: number): void => {
      if (name !== '') args.names.set(name, result);
      const parts =
        result < 0
          ? [errorName(result)]
          : [name === '' ? result : 0, ...outputs.map((output) => output(result))];
      const text = parts.join(' ').trim();
      if (number === step.number) step.result = text;
      else step.events.push(`${call} returns ${text}`);
    };
    const values = args.parse(rest, outputs);
    const [first = 0, second = 0, third = 0] = values;
    if (call === 'peek') step.result = quote(memory.subarray(first, first + second));
    else if (call === 'poke') memory.copy(memory, first, second, second + third);
    else if (call.includes('.')) end(runtime.call(call, ...values));
    else {
      const [frame = 0] = args.parse(`[${CALL_NAMES.indexOf(call)} ${values.join(' ')}]`, []);
      const resume = (): void => end(Number(memory.readBigInt64LE(frame)));
      step.result = 'blocks';
      if (runtime.call('linux.call', frame, number) === 0) resume();
      else sleeping.set(number, resume);
    }
  };
  return { run };
}

/** libuv has no name for EINPROGRESS. */
function errorName(result: number): string {
  return result === -115 ? 'EINPROGRESS' : getSystemErrorName(result);
}
