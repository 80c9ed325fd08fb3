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

/** What the files of a project need beside themselves. */
const HOUSE = [
  ...['core', 'sim', 'scenarios', 'cli', 'gates', 'node_modules', 'package.json'],
  'vitest.config.ts',
];

/** What a command has come to. */
export interface Typed {
  /** Both streams. */
  readonly stdout: string;
  readonly status: number | null;
}

/** A folder with tests of a user's own, where `lockstep` means the sources. */
export class Project {
  readonly directory = mkdtempSync(join(tmpdir(), 'lockstep-project-'));

  constructor(files: Readonly<Record<string, string>>) {
    // What the tests find is written to reports/out, and belongs to the project.
    mkdirSync(join(this.directory, 'reports'));
    const reports = readdirSync(join(ROOT, 'reports')).filter((name) => name !== 'out');
    for (const name of [...HOUSE, ...reports.map((each) => join('reports', each))])
      symlinkSync(join(ROOT, name), join(this.directory, name));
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

  /** Runs a command there as a user would; without the environment of the vitest that is running. */
  typed(command: string): Typed {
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

  /** Takes the folder away. */
  remove(): void {
    rmSync(this.directory, { recursive: true, force: true });
  }
}

/** What vitest says of a test that failed, up to the place in the file. */
export function failureOf(test: string, stdout: string): string {
  const at = stdout.indexOf(` > ${test}\n`, stdout.indexOf(' FAIL '));
  if (at < 0) throw new Error(`vitest reports no failed test '${test}':\n${stdout}`);
  return stdout.slice(at, stdout.indexOf('\n ❯ ', at));
}
