import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { fstatSync, ftruncateSync, openSync, readSync, unlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';

/**
 * Runs the command in a child process, because nothing within a process survives if a program makes V8 abort it.
 *
 * Runs are deterministic, so the step that aborts can be found. After the first abort, the command repeats the seeds that
 * were running, and records each step. After the second, it fails the recorded step instead of running it, and so reports it
 * like any other failure. `platform/watchdog/aborts.ts` is the other side.
 */

const SLOT_BYTES = 256;
/** The number of the record's descriptor in the child. It follows the standard streams and the IPC channel. */
const DESCRIPTOR = 4;
/** The variants that a report tries can abort too, each of which takes another start. */
const MAX_STARTS = 8;
const ABORT_SIGNALS = ['SIGABRT', 'SIGTRAP', 'SIGILL', 'SIGSEGV', 'SIGBUS'];
/** The exit codes of an abort and of a breakpoint on Windows. */
const ABORT_CODES = [134, 0x8000_0003];

const LIKELY_CAUSE =
  'A program has probably asked for more memory than V8 can give. A plain run or campaign of its system names the step';

/** @type {import('node:child_process').ChildProcess | undefined} */
let child;

/**
 * Passes Ctrl-C or SIGTERM on. It is a message, because the child may have got the same signal with its process group.
 *
 * @param {string} signal
 */
export function forward(signal) {
  child?.send(signal, () => undefined);
}

/**
 * Runs the command to its end, and returns its exit code or the signal that has ended it. Returns null, without running it,
 * if there is no temporary folder. Throws if an abort is not caused by one step of a program.
 *
 * @param {readonly string[]} argv the arguments of `launch.mjs`
 * @param {boolean} repeats whether the command can repeat the seeds that were running
 * @returns {Promise<number | NodeJS.Signals | null>}
 */
export async function supervise(argv, repeats) {
  const record = openRecord();
  if (record === null) return null;
  process.on('SIGHUP', () => child?.kill('SIGHUP'));
  /** @type {{ seeds: string[], steps: string[] } | undefined} */
  let aborted;
  for (let starts = 1; ; starts += 1) {
    const ending = await run(argv, record, aborted);
    if (!(typeof ending === 'number' ? ABORT_CODES : ABORT_SIGNALS).some((each) => each === ending)) {
      // Whatever the repeated seeds show, the others have not run.
      if (aborted === undefined || (ending !== 0 && ending !== 4)) return ending;
      throw abortError(aborted.seeds, 'The seeds that were repeated did not abort it again');
    }
    const { seeds, steps } = readRecord(record);
    if (!repeats) throw abortError(seeds, LIKELY_CAUSE);
    if (starts === MAX_STARTS || (aborted !== undefined && steps.length === 0))
      throw abortError(seeds, 'No single step of a program was found to cause it');
    if (aborted === undefined)
      process.stderr.write(`${abortedIn(seeds)}. Lockstep starts again, to find the step that causes it.\n`);
    aborted = {
      seeds: seeds.length > 0 ? seeds : (aborted?.seeds ?? []),
      steps: [...(aborted?.steps ?? []), ...steps],
    };
  }
}

/** @param {readonly string[]} seeds */
function abortedIn(seeds) {
  return `V8 aborted the process${seeds.length === 0 ? '' : ` in seed ${seeds.join(' or ')}`}`;
}

/**
 * @param {readonly string[]} seeds
 * @param {string} reason
 */
function abortError(seeds, reason) {
  const message = `${abortedIn(seeds)}. ${reason}.`;
  return Object.assign(new Error(message), { stack: message });
}

/** Opens a file without a name, which nothing has to remove. */
function openRecord() {
  const path = join(tmpdir(), `lockstep-${randomUUID()}`);
  try {
    const record = openSync(path, 'wx+', 0o600);
    unlinkSync(path);
    return record;
  } catch {
    return null;
  }
}

/**
 * Reads what the threads were running, and clears the record.
 *
 * @param {number} record
 */
function readRecord(record) {
  const bytes = Buffer.alloc(fstatSync(record).size);
  readSync(record, bytes, 0, bytes.length, 0);
  ftruncateSync(record);
  const slots = (String(bytes).match(/^\{.*\}$/gm) ?? []).map(
    (line) => /** @type {{ seed: string, step: string }} */ (JSON.parse(line)),
  );
  return {
    seeds: [...new Set(slots.map(({ seed }) => seed))].filter(Boolean),
    steps: slots.map(({ step }) => step).filter(Boolean),
  };
}

/**
 * @param {readonly string[]} argv
 * @param {number} record
 * @param {object | undefined} aborted
 * @returns {Promise<number | NodeJS.Signals>}
 */
function run(argv, record, aborted) {
  const [, script = ''] = process.argv;
  // `lockstep.mjs` adds the name of the entry point itself.
  const args = basename(script) === 'launch.mjs' ? argv : argv.slice(1);
  const supervision = JSON.stringify({ descriptor: DESCRIPTOR, slotBytes: SLOT_BYTES, aborted });
  return new Promise((resolve, reject) => {
    child = spawn(process.execPath, [...process.execArgv, script, ...args], {
      stdio: ['inherit', 'inherit', 'inherit', 'ipc', record],
      env: { ...process.env, LOCKSTEP_SUPERVISION: supervision },
    });
    child.on('error', reject).on('exit', (code, signal) => resolve(signal ?? code ?? 0));
  });
}
