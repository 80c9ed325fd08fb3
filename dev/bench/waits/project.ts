import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

const ROOT = join(import.meta.dirname, '../../..');
const manifest = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as {
  readonly version: string;
  readonly devDependencies: Readonly<Record<'vitest' | 'fast-check' | 'pg', string>>;
};

/** What a command and the processes for which it has waited have cost. */
export interface Cost {
  readonly cpuSeconds: number;
  /** The resident memory of the largest process. */
  readonly megabytes: number;
  readonly exitCode: number;
}

/** A new project with the installed package, a copy of its examples, and the program that calls Porcupine. */
export class Project {
  private readonly folder = mkdtempSync(join(tmpdir(), 'lockstep-waits-'));

  /** Installs a tarball of Lockstep, by default that of this checkout. */
  install(tarball: string | undefined): void {
    const { folder } = this;
    const run = (cwd: string, program: string, ...args: string[]): string =>
      execFileSync(program, args, { cwd, encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] });
    if (tarball === undefined) run(ROOT, 'npm', 'pack', '--silent', '--pack-destination', folder);
    const peers = (['vitest', 'fast-check', 'pg'] as const).map(
      (name) => `${name}@${manifest.devDependencies[name]}`,
    );
    this.write({ 'package.json': '{ "type": "module" }' });
    const packed = tarball === undefined ? `./lockstep-${manifest.version}.tgz` : resolve(tarball);
    run(folder, 'npm', 'install', '--silent', '--save-dev', packed, ...peers);
    cpSync(join(folder, 'node_modules/lockstep/examples'), join(folder, 'examples'), { recursive: true });
    run(join(import.meta.dirname, 'porcupine'), 'go', 'build', '-o', join(folder, 'porcupine'), '.');
    // The first command stores the compiled code, which every later one reads.
    this.time('node_modules/.bin/lockstep --seed 1');
  }

  write(files: Readonly<Record<string, string>>): void {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(this.folder, name), text);
  }

  /**
   * Runs a command under GNU time.
   *
   * @throws {Error} unless the exit code is that of a verdict
   */
  time(command: string): Cost {
    const figures = join(this.folder, 'time.txt');
    const { status, stdout, stderr } = spawnSync(
      '/usr/bin/time',
      ['--quiet', '--format=%U %S %M', `--output=${figures}`, 'sh', '-c', command],
      { cwd: this.folder, encoding: 'utf8', maxBuffer: 2 ** 28 },
    );
    if (status === null || ![0, 1, 4].includes(status))
      throw new Error(`${command} has exited with ${status}:\n${stdout}${stderr}`);
    const [user = NaN, system = NaN, kilobytes = NaN] = readFileSync(figures, 'utf8').split(' ').map(Number);
    return { cpuSeconds: user + system, megabytes: kilobytes / 1024, exitCode: status };
  }

  remove(): void {
    rmSync(this.folder, { recursive: true, force: true });
  }
}
