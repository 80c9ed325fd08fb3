import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import type { View } from '../../../programs/api/sandbox.ts';
import { outerId, processGroup } from './process-group.ts';
import type { ListedProcess } from './process-group.ts';
import { TestOutput } from './test-output.ts';

/** How long to wait for the remaining output after the command has exited. */
const DRAIN_MS = 50;
const MAX_LINE_LENGTH = 2 ** 20;

/** The running test command, with all processes that it starts. */
export class TestCommand {
  /** Resolves to a description of the command's exit, such as `exit code 1`. */
  readonly ended: Promise<string>;
  readonly output = new TestOutput();
  private readonly pid: number | undefined;
  private readonly flushes: readonly (() => void)[];

  /** Starts `line` as a shell command in a view. `log` receives its output in whole lines, without colours. */
  constructor(
    view: View,
    line: string,
    directory: string,
    env: Readonly<Record<string, string | undefined>>,
    log: (text: string) => void,
  ) {
    // Its own process group lets it be ended as a whole, and keeps Ctrl-C from it.
    const child = view.spawn(['/bin/sh', '-c', line], {
      cwd: directory,
      env,
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: true,
    }) as ChildProcessWithoutNullStreams;
    this.pid = child.pid;
    this.flushes = [child.stdout, child.stderr].map((stream) => {
      // A pipe can split a secret anywhere, and the log could not replace both parts.
      let rest = '';
      const pass = (length = rest.length): void => {
        if (length > 0) log(stripVTControlCharacters(rest.slice(0, length)));
        rest = rest.slice(length);
      };
      stream.setEncoding('utf8').on('data', (text: string) => {
        this.output.add(stripVTControlCharacters(text));
        rest += text;
        pass(rest.lastIndexOf('\n') + 1);
        if (rest.length > MAX_LINE_LENGTH) pass();
      });
      return pass;
    });
    this.ended = new Promise<string>((resolve) => {
      child.on('error', ({ message }) => resolve(message));
      child.on('exit', (code, signal) => resolve(signal === null ? `exit code ${code}` : `signal ${signal}`));
    }).then(async (end) => {
      await sleep(DRAIN_MS);
      child.stdout.destroy();
      child.stderr.destroy();
      return end;
    });
  }

  /** The running processes of the command, or null if they cannot be listed. */
  get processes(): readonly ListedProcess[] | null {
    return this.pid === undefined ? null : processGroup(this.pid);
  }

  /** Kills all remaining processes of the command, and passes on its unfinished lines. */
  kill(): void {
    for (const flush of this.flushes) flush();
    if (this.pid !== undefined) killIfRunning(-this.pid);
  }

  /** Kills one process, unless its id is not that of a process of the command, as when it comes from a container. */
  killProcess(pid: number): void {
    const outer = this.pid === undefined ? undefined : outerId(pid, this.pid);
    if (outer !== undefined) killIfRunning(outer);
  }
}

function killIfRunning(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // It has ended already.
  }
}
