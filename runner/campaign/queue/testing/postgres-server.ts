import { execFileSync, spawn, spawnSync } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { chownSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { waitUntilListening, freePort } from './ports.ts';

/** Where Debian puts the programs of each version. */
const VERSIONS = '/usr/lib/postgresql';

/** The user id of `nobody`, because PostgreSQL refuses to run as root. */
const NOBODY = 65_534;

/** A PostgreSQL server for one test, on a free local port. */
export class PostgresServer {
  readonly url: string;
  private readonly programs: string;
  private readonly directory: string;
  private readonly process: ChildProcess;

  private constructor(port: number, directory: string, started: ChildProcess, programs: string) {
    this.programs = programs;
    this.url = `postgres://lockstep@127.0.0.1:${port}/postgres`;
    this.directory = directory;
    this.process = started;
  }

  static async start(): Promise<PostgresServer> {
    const programs = join(VERSIONS, readdirSync(VERSIONS).toSorted().at(-1) ?? '', 'bin');
    const directory = mkdtempSync(join(tmpdir(), 'lockstep-postgres-'));
    const isRoot = process.getuid?.() === 0;
    if (isRoot) chownSync(directory, NOBODY, NOBODY);
    const options = {
      cwd: directory,
      stdio: 'ignore' as const,
      ...(isRoot ? { uid: NOBODY, gid: NOBODY } : {}),
    };
    const data = join(directory, 'data');
    const settings = ['--username', 'lockstep', '--auth', 'trust', '--encoding', 'UTF8', '--no-sync'];
    execFileSync(join(programs, 'initdb'), ['--pgdata', data, ...settings], options);
    const port = await freePort();
    const place = ['-D', data, '-k', directory, '-h', '127.0.0.1', '-p', String(port)];
    const started = spawn(join(programs, 'postgres'), [...place, '-c', 'fsync=off'], options);
    await waitUntilListening(port, started);
    // The server listens before it accepts logins, and `pg_isready` then exits with 1.
    const address = ['--host', '127.0.0.1', '--port', String(port)];
    while (spawnSync(join(programs, 'pg_isready'), address).status === 1) await sleep(20);
    return new PostgresServer(port, directory, started, programs);
  }

  /** Executes SQL as the superuser. */
  execute(sql: string): void {
    execFileSync(join(this.programs, 'psql'), ['--quiet', '--command', sql, this.url], { stdio: 'ignore' });
  }

  /** Stops the server and deletes its data. */
  async remove(): Promise<void> {
    const over = once(this.process, 'exit');
    this.process.kill('SIGINT');
    await over;
    rmSync(this.directory, { recursive: true, force: true });
  }
}
