import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';

/** The result of one test file. */
export interface FileResult {
  readonly file: string;
  readonly hasFailed: boolean;
  readonly seconds: number;
}

/** How vitest ended. `files` is empty if it timed out or crashed. */
export interface TestRun {
  readonly kind: 'passed' | 'failed' | 'timeout';
  readonly files: readonly FileResult[];
}

interface VitestReport {
  readonly testResults: readonly {
    readonly name: string;
    readonly status: string;
    readonly startTime: number;
    readonly endTime: number;
  }[];
}

/**
 * A temporary clone of the last commit, in which code is mutated. It has its own folder for temporary files, so that
 * mutated code that cleans up cannot remove the files of other processes.
 */
export class Workspace {
  private readonly folder = mkdtempSync(join(tmpdir(), 'lm-'));
  private readonly root = join(this.folder, 'code');
  private readonly temporary = join(this.folder, 't');
  private processGroup: number | undefined;

  constructor() {
    // Database servers run as another user.
    chmodSync(this.folder, 0o755);
    mkdirSync(this.temporary);
    chmodSync(this.temporary, 0o1777);
    execFileSync('git', ['clone', '--quiet', '.', this.root]);
    execFileSync('cp', ['-R', 'node_modules', this.root]);
  }

  pathOf(file: string): string {
    return join(this.root, file);
  }

  read(file: string): string {
    return readFileSync(this.pathOf(file), 'utf8');
  }

  write(file: string, content: string): void {
    writeFileSync(this.pathOf(file), content);
  }

  /** Undoes all changes to the committed files. */
  restore(): void {
    execFileSync('git', ['checkout', '--quiet', '.'], { cwd: this.root });
  }

  /** Runs the gate's test files, one at a time. `options` are vitest's. */
  async runTests(
    options: readonly string[],
    env: NodeJS.ProcessEnv,
    timeoutSeconds: number,
  ): Promise<TestRun> {
    const report = join(this.folder, 'report.json');
    rmSync(report, { force: true });
    const command = [
      'node_modules/vitest/vitest.mjs',
      'run',
      '--config=dev/mutations/vitest.config.mjs',
      '--project=quick',
      '--project=slow',
      '--maxWorkers=1',
      '--reporter=json',
      `--outputFile=${report}`,
    ];
    const child = spawn(process.execPath, [...command, ...options], {
      cwd: this.root,
      env: { ...process.env, CI: 'true', TMPDIR: this.temporary, ...env },
      stdio: 'ignore',
      detached: true,
    });
    this.processGroup = child.pid;
    const timeout = AbortSignal.timeout(Math.ceil(timeoutSeconds * 1000));
    const stop = (): void => this.stop();
    timeout.addEventListener('abort', stop);
    const [status] = (await once(child, 'exit')) as [number | null];
    timeout.removeEventListener('abort', stop);
    this.stop();
    if (timeout.aborted) return { kind: 'timeout', files: [] };
    return {
      kind: status === 0 ? 'passed' : 'failed',
      files: existsSync(report) ? this.readReport(report) : [],
    };
  }

  remove(): void {
    this.stop();
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 3 });
  }

  private readReport(report: string): FileResult[] {
    const { testResults } = JSON.parse(readFileSync(report, 'utf8')) as VitestReport;
    return testResults.map(({ name, status, startTime, endTime }) => ({
      file: relative(this.root, name),
      hasFailed: status === 'failed',
      seconds: (endTime - startTime) / 1000,
    }));
  }

  /** Ends vitest and the processes that its tests have left behind. */
  private stop(): void {
    const { processGroup } = this;
    this.processGroup = undefined;
    try {
      if (processGroup !== undefined) process.kill(-processGroup, 'SIGKILL');
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
    }
  }
}
