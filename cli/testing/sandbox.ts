import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { SimulationBackend } from '../../runner/backend/simulation-backend.ts';
import type { ProcessResult, StartThreads } from '../../runner/host/host.ts';
import type { CommandHost } from '../command-host.ts';
import { command } from '../command.ts';
import type { ExitCode } from '../exit-code.ts';
import { warningsTo } from '../progress/warnings.ts';
import { EXTENSIONS } from '../extension-list.ts';

/**
 * A fake host for tests of the command: an empty directory, captured output, and a clock that advances in
 * steps.
 */
export class Sandbox {
  readonly directory = mkdtempSync(join(tmpdir(), 'lockstep-cli-'));
  stdout = '';
  stderr = '';
  isTerminal = false;
  environment: Record<string, string | undefined> = {};
  codeDigest = 'c0de00000000c0de';
  mutant: string | null = null;
  /** The result of a process that the command starts. */
  launched: (argv: readonly string[]) => ProcessResult = () => ({ code: 0, stdout: '', stderr: '' });
  /** Starts the threads of a command with more than one job. */
  startThreads: StartThreads | null = null;
  processors = 1;
  drawn = 8_675_309;
  /** The number of milliseconds that the clock advances each time it is read. */
  tickMs = 1;
  /** Called whenever the command yields to the event loop. */
  onYield: () => void = () => undefined;
  private now = 0;
  private interrupt: (() => void) | null = null;

  /** The machine as the command sees it. */
  host(): CommandHost {
    const write = (text: string): void => void (this.stderr += text);
    const stderr = { isTerminal: this.isTerminal, stream: null, write };
    return {
      stdout: {
        isTerminal: this.isTerminal,
        stream: null,
        write: (text) => {
          this.stdout += text;
        },
      },
      stderr,
      environment: this.environment,
      directory: this.directory,
      version: '9.9.9',
      codeDigest: this.codeDigest,
      programDigest: this.codeDigest,
      mutant: this.mutant,
      launch: (argv) => Promise.resolve(this.launched(argv)),
      progress: warningsTo(stderr),
      startThreads: this.startThreads,
      processors: this.processors,
      clock: () => (this.now += this.tickMs),
      drawSeed: () => this.drawn,
      yieldNow: () => {
        this.onYield();
        return Promise.resolve();
      },
      onInterrupt: (stop) => {
        this.interrupt = stop;
        return () => {
          this.interrupt = null;
        };
      },
    };
  }

  /** Executes the command line; its output is in `stdout` and `stderr`. */
  run(backend: SimulationBackend, ...argv: string[]): Promise<ExitCode> {
    this.stdout = '';
    this.stderr = '';
    return command(argv, this.host(), backend, EXTENSIONS);
  }

  /** Searches for the first seed that fails with these options, so that no test needs to know what a seed draws. */
  async failingSeed(backend: SimulationBackend, ...argv: string[]): Promise<string> {
    const search = ['--seeds', '1..2000', '--until-failure', '--no-shrink', '--jobs', '1', '--json'];
    await this.run(backend, ...argv, ...search, '--out', 'search');
    const [first] = (JSON.parse(this.stdout) as { failures: { seed: number }[] }).failures;
    if (first === undefined) throw new Error(`no seed fails with ${argv.join(' ')}`);
    return String(first.seed);
  }

  /** Simulates Ctrl-C. Returns whether the command was listening for it. */
  pressCtrlC(): boolean {
    this.interrupt?.();
    return this.interrupt !== null;
  }

  /** Deletes the directory. */
  remove(): void {
    rmSync(this.directory, { recursive: true, force: true });
  }
}
