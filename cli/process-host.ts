import { randomInt } from 'node:crypto';
import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { reasonOf } from '../runner/host/command-error.ts';
import { UNKNOWN_CODE } from '../runner/host/host.ts';
import type { ProcessResult } from '../runner/host/host.ts';
import type { Interrupt } from '../runner/host/interrupt.ts';
import { PACKAGE_ROOT } from '../runner/host/package-root.ts';
import { piscinaThreads } from '../runner/threads/piscina-threads.ts';
import type { CommandHost, Output } from './command-host.ts';
import { EXIT } from './exit-code.ts';
import { warningsTo } from './progress/warnings.ts';
import { supervision } from '../platform/watchdog/aborts.ts';

declare const __LOCKSTEP_CODE_DIGEST__: string | undefined;
declare const __LOCKSTEP_PROGRAM_DIGEST__: string | undefined;
declare const __LOCKSTEP_MUTANT__: string | undefined;
declare const __LOCKSTEP_VERSION__: string | undefined;

/** The upper bound of random seeds, which keeps them short enough to read aloud. */
const DRAWN_SEEDS = 1_000_000_000;

/**
 * Returns the host for this process: its streams, clock, signals and threads.
 *
 * @param program the URL of the running program, which its worker threads also run
 */
export function processHost(program: string): CommandHost {
  const stderr = outputTo(process.stderr);
  return {
    stdout: outputTo(process.stdout),
    stderr,
    environment: process.env,
    directory: process.cwd(),
    version: typeof __LOCKSTEP_VERSION__ === 'string' ? __LOCKSTEP_VERSION__ : 'unbundled',
    codeDigest: typeof __LOCKSTEP_CODE_DIGEST__ === 'string' ? __LOCKSTEP_CODE_DIGEST__ : UNKNOWN_CODE,
    programDigest:
      typeof __LOCKSTEP_PROGRAM_DIGEST__ === 'string' ? __LOCKSTEP_PROGRAM_DIGEST__ : UNKNOWN_CODE,
    mutant: typeof __LOCKSTEP_MUTANT__ === 'string' ? __LOCKSTEP_MUTANT__ : null,
    launch,
    progress: warningsTo(stderr),
    // tsx does not load the sources in worker threads.
    startThreads: program.endsWith('.ts') ? null : piscinaThreads(fileURLToPath(program)),
    processors: availableParallelism(),
    clock: () => performance.now(),
    // A run that has aborted is repeated with the seed that it had drawn.
    drawSeed: () => Number(supervision?.aborted?.seeds[0] ?? randomInt(DRAWN_SEEDS)),
    // Yield twice, because one turn of the event loop may pass without a check for signals.
    yieldNow: () => new Promise((resolve) => setImmediate(() => setImmediate(resolve))),
    prompt,
    onHangUp(action) {
      process.on('SIGHUP', action);
      return () => process.off('SIGHUP', action);
    },
    onInterrupt(stop) {
      for (const signal of STOPS) process.on(signal, stop);
      return () => {
        for (const signal of STOPS) process.off(signal, stop);
      };
    },
  };
}

/** The signals that interrupt the command: Ctrl-C, and the one that `timeout`, containers and CI servers send. */
const STOPS = ['SIGINT', 'SIGTERM'] as const;

async function prompt(question: string): Promise<string | null> {
  if (!process.stdin.isTTY) return null;
  process.stderr.write(question);
  const { createInterface } = await import('node:readline');
  const lines = createInterface({ input: process.stdin, terminal: false });
  const first = await lines[Symbol.asyncIterator]().next();
  lines.close();
  return first.done === true ? null : first.value;
}

/** The script that starts the command. */
export const LAUNCHER = fileURLToPath(new URL('cli/launch.mjs', PACKAGE_ROOT));

/** How long a process may clean up its unfinished files after SIGTERM. */
const GRACE_MS = 400;

function launch(argv: readonly string[], interrupt?: Pick<Interrupt, 'onPress'>): Promise<ProcessResult> {
  return new Promise((resolve, reject) => {
    const command = [...process.execArgv, LAUNCHER, 'sim', ...argv];
    const { spawn } = process.getBuiltinModule('node:child_process');
    const child = spawn(process.execPath, command, { stdio: ['ignore', 'pipe', 'pipe'] });
    interrupt?.onPress(() => {
      child.kill('SIGTERM');
      setTimeout(() => child.kill('SIGKILL'), GRACE_MS).unref();
    });
    const output = { stdout: '', stderr: '' };
    for (const stream of ['stdout', 'stderr'] as const) {
      child[stream].setEncoding('utf8').on('data', (piece: string) => {
        output[stream] += piece;
      });
    }
    child.on('error', reject);
    child.on('close', (code) => {
      resolve({ code, ...output });
    });
  });
}

/**
 * A reader that has gone away (`| head`) is no error: what is written after that is dropped. If stdout cannot be
 * written for another reason, such as a full disk, the process ends: it cannot report its result.
 */
function outputTo(stream: NodeJS.WriteStream): Output {
  let gone = false;
  stream.on('error', (error: NodeJS.ErrnoException) => {
    gone = true;
    if (error.code === 'EPIPE') return;
    if (stream === process.stdout) {
      process.stderr.write(`error: cannot write the result: ${reasonOf(error)}\n`);
    }
    process.exit(EXIT.badInput);
  });
  return {
    isTerminal: Boolean(stream.isTTY),
    stream,
    write(text) {
      if (!gone) stream.write(text);
    },
  };
}
