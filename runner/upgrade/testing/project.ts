import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { ExitCode } from '../../../cli/exit-code.ts';
import { Sandbox } from '../../../cli/testing/sandbox.ts';
import { createBackend } from '../../create-backend.ts';

/** Matches the compile cache and the two folders above it, whose times change when it is created. */
const CACHE = /(?:^|\/)node_modules(?:\/\.cache(?:\/lockstep(?:\/.*)?)?)?$/;

/** A user's project with a git history, on a machine without a network. The command runs beside its folder, `project`. */
export class Project extends Sandbox {
  readonly top = join(this.directory, 'project');
  readonly cache = join(this.directory, 'cache');

  constructor() {
    super();
    const person = { NAME: 'Test', EMAIL: 'test@example.com' };
    this.environment = {
      PATH: process.env['PATH'],
      HOME: join(this.directory, 'home'),
      XDG_CACHE_HOME: this.cache,
      GIT_CEILING_DIRECTORIES: dirname(this.directory),
      npm_config_offline: 'true',
      npm_config_ignore_scripts: 'true',
      npm_config_update_notifier: 'false',
    };
    for (const role of ['AUTHOR', 'COMMITTER'])
      for (const [part, value] of Object.entries(person)) this.environment[`GIT_${role}_${part}`] = value;
    this.write({ '.gitignore': 'node_modules\ndist\n' });
    this.call('git', 'init', '--quiet');
  }

  /** Writes files of the project; objects as JSON. */
  write(files: Readonly<Record<string, string | object>>): void {
    for (const [path, content] of Object.entries(files)) {
      mkdirSync(dirname(join(this.top, path)), { recursive: true });
      writeFileSync(join(this.top, path), typeof content === 'string' ? content : JSON.stringify(content));
    }
  }

  /** Runs a program in the project. */
  call(program: string, ...args: readonly string[]): string {
    return execFileSync(program, args, {
      cwd: this.top,
      env: this.environment,
      encoding: 'utf8',
      stdio: 'pipe',
    });
  }

  release(tag: string): void {
    this.call('git', 'add', '--all');
    this.call('git', 'commit', '--quiet', '--message', tag);
    this.call('git', 'tag', tag);
  }

  lockstep(...argv: string[]): Promise<ExitCode> {
    return this.run(createBackend(this.host()), ...argv);
  }

  /** The size and time of each file of the project, git's included. Only the cache of compiled modules is left out. */
  snapshot(): readonly string[] {
    const paths = (readdirSync(this.top, { recursive: true }) as string[]).filter(
      (path) => !CACHE.test(path),
    );
    return paths.sort().map((path) => {
      const { size, mtimeMs } = statSync(join(this.top, path));
      return `${path} ${size} ${mtimeMs}`;
    });
  }

  /** A file that the command has written. */
  read(path: string): string {
    return readFileSync(join(this.directory, path), 'utf8');
  }
}

/**
 * Returns the source of a server that counts its requests in a file, under the key `FIELD`. `begin` has its
 * first lines, which define `FIELD`.
 */
export function counter(begin: string, saved = 'state[FIELD]'): string {
  return `${begin}
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
const state = JSON.parse(existsSync('state') ? readFileSync('state', 'utf8') : '{}');
let count = ${saved} ?? 0;
createServer((_request, response) => {
  writeFileSync('state', JSON.stringify({ [FIELD]: ++count }));
  response.end(FIELD + ' ' + count);
}).listen(8080);
`;
}

/** Returns the source of a system that runs a counting server. `more` defines further nodes. */
export function counting(server: string, more = ''): string {
  return `import { SECOND, always, defineSystem, httpClient, program } from 'lockstep';
export default defineSystem({
  nodes: { server: program('${server}'), ann: httpClient(), ${more} },
  requests: { ann: [{ url: 'http://server:8080' }] },
  faults: [],
  duration: 5 * SECOND,
  recovery: 4 * SECOND,
  properties: [
    always('no number is given twice', ({ responses }) => {
      const first = responses.flatMap(({ response }) => response.body ?? []).filter((body) => body.endsWith(' 1'));
      return first.length < 2 || { seen: first.join(', then ') };
    }),
  ],
});
`;
}
