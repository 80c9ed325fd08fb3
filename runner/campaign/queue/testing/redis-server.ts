import type { ChildProcess } from 'node:child_process';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { waitUntilListening, freePort } from './ports.ts';

/** The server's password, which no command may print. */
export const PASSWORD = 'pa55word';

/** A Redis server for one test, on a free local port. It keeps its data across restarts. */
export class RedisServer {
  readonly port: number;
  private readonly directory = mkdtempSync(join(tmpdir(), 'lockstep-redis-'));
  private readonly settings: readonly string[];
  private process: ChildProcess | null = null;

  private constructor(port: number, settings: readonly string[]) {
    this.port = port;
    this.settings = settings;
  }

  /** `settings` are further arguments of `redis-server`. */
  static async start(...settings: readonly string[]): Promise<RedisServer> {
    const server = new RedisServer(await freePort(), settings);
    await server.resume();
    return server;
  }

  get url(): string {
    return `redis://:${PASSWORD}@127.0.0.1:${this.port}`;
  }

  /** Returns the number of jobs that are locked by a live worker. */
  async locks(): Promise<number> {
    return (await this.execute('KEYS', '*:lock')).split('\n').filter((line) => line.endsWith(':lock')).length;
  }

  /** Returns the text of all commands that have changed the server's data. */
  appendedCommands(): string {
    const folder = join(this.directory, 'appendonlydir');
    return readdirSync(folder)
      .map((name) => readFileSync(join(folder, name), 'utf8'))
      .join('');
  }

  /** Deletes all data of the server. */
  async forget(): Promise<void> {
    await this.execute('FLUSHALL');
  }

  /** Starts the server, with the data that it had before. */
  async resume(): Promise<void> {
    const options = ['--port', String(this.port), '--bind', '127.0.0.1', '--requirepass', PASSWORD];
    const started = spawn(
      'redis-server',
      [...options, '--dir', this.directory, '--appendonly', 'yes', '--save', '', ...this.settings],
      {
        stdio: 'ignore',
      },
    );
    await once(started, 'spawn');
    this.process = started;
    await waitUntilListening(this.port, started);
  }

  /** Stops the server. */
  async stop(): Promise<void> {
    const { process: started } = this;
    this.process = null;
    if (started === null || started.exitCode !== null) return;
    const over = once(started, 'exit');
    started.kill('SIGTERM');
    await over;
  }

  /** Stops the server and deletes its data. */
  async remove(): Promise<void> {
    await this.stop();
    rmSync(this.directory, { recursive: true, force: true });
  }

  /** Executes a command as the default user, and returns the reply. */
  async execute(...command: string[]): Promise<string> {
    const connection = ['-p', String(this.port), '-a', PASSWORD, '--no-auth-warning', '--raw'];
    return (await promisify(execFile)('redis-cli', [...connection, ...command])).stdout;
  }
}
