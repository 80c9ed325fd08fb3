import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { temporaryProject, writeTree } from '../../../platform/testing/temporary-project.ts';
import type { ProjectTree } from '../../../platform/testing/temporary-project.ts';
import { CANARIES, filesBelow, leaksIn, leaksInFiles } from './canaries.ts';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));

/** The files of a project that hold its secrets, with other values after a rotation. */
export function secretFiles(suffix = ''): ProjectTree {
  return {
    '.env': [
      `API_KEY=${CANARIES.used}${suffix}`,
      `AWS_SECRET_ACCESS_KEY=${CANARIES.unused}${suffix}`,
      `SEARCH_URL=http://search/find?user=ann&password=${CANARIES.query}${suffix}`,
      'POSTGRES_PASSWORD=postgres',
    ].join('\n'),
    'settings.conf': `MAIL_PASSWORD='${CANARIES.escaped}${suffix}'`,
    'signing.pem': CANARIES.file,
  };
}

/** A project with canary secrets. It remembers all that its commands print. */
export class LeakyProject {
  readonly folder: string;
  environment: Readonly<Record<string, string | undefined>> = { SHOP_TOKEN: CANARIES.shell };
  private readonly printed: string[] = [];

  /** `sources` are files of this folder. */
  constructor(sources: readonly string[], files: ProjectTree = {}) {
    this.folder = temporaryProject({
      ...Object.fromEntries(
        sources.map((name) => [name, readFileSync(join(import.meta.dirname, name), 'utf8')]),
      ),
      ...secretFiles(),
      'package.json': { type: 'module' },
      node_modules: `-> ${join(ROOT, 'node_modules')}`,
      ...files,
    });
  }

  /** Runs Node in the project. Returns the exit code and both streams. */
  node(args: readonly string[], signal?: AbortSignal): Promise<{ code: unknown; output: string }> {
    const env = { ...process.env, GITHUB_STEP_SUMMARY: 'summary.md', ...this.environment };
    return new Promise((resolve) => {
      const options = { cwd: this.folder, env, maxBuffer: 1 << 28, ...(signal && { signal }) };
      execFile(process.execPath, args, options, (error, stdout, stderr) => {
        this.printed.push(...leaksIn(`the output of ${args.slice(2).join(' ')}`, stdout + stderr));
        resolve({ code: error?.code ?? 0, output: stdout + stderr });
      });
    });
  }

  /** Runs a command of Lockstep, whose arguments have no spaces. */
  lockstep(line: string, signal?: AbortSignal): Promise<{ code: unknown; output: string }> {
    return this.node([join(ROOT, 'cli/launch.mjs'), 'sim', ...line.split(' ')], signal);
  }

  /** Gives every secret another value of another length. */
  rotate(): void {
    writeTree(this.folder, secretFiles('-2'));
    this.environment = { ...this.environment, SHOP_TOKEN: `${CANARIES.shell}-2` };
  }

  /** The first file whose path matches. */
  find(pattern: RegExp): string {
    return filesBelow(this.folder).find((path) => pattern.test(path)) ?? `no file matches ${pattern}`;
  }

  read(path: string): string {
    return readFileSync(join(this.folder, path), 'utf8');
  }

  /** Describes the canaries in all output so far, and in all files but the project's own and `exempt`. */
  leaks(...exempt: readonly string[]): readonly string[] {
    return [
      ...this.printed,
      ...leaksInFiles(this.folder, (path) => path in secretFiles() || exempt.includes(path)),
    ];
  }
}
