import { spawnSync } from 'node:child_process';
import {
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT } from '../../dev/documents/testing/readme.ts';

/** The files and folders of the checkout that are linked into a test project. */
const LINKED_PATHS = ['core', 'sim', 'scenarios', 'cli', 'gates', 'node_modules', 'package.json'];

/** The project's vitest configuration. Unlike the checkout, it loads modules in vitest's default way, as users do. */
const CONFIG = {
  resolve: {
    alias: { 'lockstep/vitest': join(ROOT, 'gates/index.ts'), lockstep: join(ROOT, 'exports/index.ts') },
  },
  test: { pool: 'threads', isolate: false, testTimeout: 120_000, fsModuleCache: true },
};

/** The output and exit status of a shell command. */
export interface ShellResult {
  /** The combined stdout and stderr. */
  readonly stdout: string;
  readonly status: number | null;
}

/** A folder with tests of a user's own, where `lockstep` means the sources. */
export class Project {
  readonly directory = mkdtempSync(join(tmpdir(), 'lockstep-project-'));

  constructor(files: Readonly<Record<string, string>>) {
    // The tests write their findings to reports/out, which must belong to the project.
    mkdirSync(join(this.directory, 'reports'));
    const reports = readdirSync(join(ROOT, 'reports')).filter((name) => name !== 'out');
    for (const name of [...LINKED_PATHS, ...reports.map((each) => join('reports', each))])
      symlinkSync(join(ROOT, name), join(this.directory, name));
    this.write('vitest.config.mjs', `export default ${JSON.stringify(CONFIG)};`);
    for (const [name, text] of Object.entries(files)) this.write(name, text);
  }

  /** Writes a file. */
  write(name: string, text: string): void {
    writeFileSync(join(this.directory, name), text);
  }

  /** Reads a file. */
  read(name: string): string {
    return readFileSync(join(this.directory, name), 'utf8');
  }

  /** Runs a shell command in the project as a user would, without the running vitest's environment. */
  typed(command: string): ShellResult {
    const environment = Object.entries(process.env).filter(
      ([name]) => !/^(VITEST|LOCKSTEP|NODE_ENV|TEST$)/.test(name),
    );
    const { stdout, status } = spawnSync('sh', ['-c', `${command} 2>&1`], {
      cwd: this.directory,
      encoding: 'utf8',
      env: { ...Object.fromEntries(environment), NO_COLOR: '1' },
    });
    return { stdout, status };
  }

  /** Deletes the folder. */
  remove(): void {
    rmSync(this.directory, { recursive: true, force: true });
  }
}

/** Extracts vitest's message for a failed test, up to the source location. */
export function failureOf(test: string, stdout: string): string {
  const at = stdout.indexOf(` > ${test}\n`, stdout.indexOf(' FAIL '));
  if (at < 0) throw new Error(`vitest reports no failed test '${test}':\n${stdout}`);
  return stdout.slice(at, stdout.indexOf('\n ❯ ', at));
}
