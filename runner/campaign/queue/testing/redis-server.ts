import type { ChildProcess } from 'node:child_process';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { answers, freePort } from './ports.ts';

/** No command may show it. */
export const PASSWORD = 'pa55word';

/** A Redis of the test's own, on a free port of this machine. It keeps its data when it is restarted. */
export class RedisServer {
  readonly port: number;
  private readonly directory = mkdtempSync(join(tmpdir(), 'lockstep-redis-'));
  private process: ChildProcess | null = null;

  private constructor(port: number) {
    this.port = port;
  }

  static async start(): Promise<RedisServer> {
    const server = new RedisServer(await freePort());
    await server.resume();
    return server;
  }

  get url(): string {
    return `redis://:${PASSWORD}@127.0.0.1:${this.port}`;
  }

  /** How many jobs a living worker has. */
  async locks(): Promise<number> {
    return (await this.ask('KEYS', '*:lock')).split('\n').filter((line) => line.endsWith(':lock')).length;
  }

  /** Loses all its data. */
  async forget(): Promise<void> {
    await this.ask('FLUSHALL');
  }

  /** Starts it again, with the data that it had. */
  async resume(): Promise<void> {
    const options = ['--port', String(this.port), '--bind', '127.0.0.1', '--requirepass', PASSWORD];
    const started = spawn(
      'redis-server',
      [...options, '--dir', this.directory, '--appendonly', 'yes', '--save', ''],
      {
        stdio: 'ignore',
      },
    );
    await once(started, 'spawn');
    this.process = started;
    await answers(this.port, started);
  }

  /** Ends it. */
  async stop(): Promise<void> {
    const { process: started } = this;
    this.process = null;
    if (started === null || started.exitCode !== null) return;
    const over = once(started, 'exit');
    started.kill('SIGTERM');
    await over;
  }

  /** Ends it, and takes its data away. */
  async remove(): Promise<void> {
    await this.stop();
    rmSync(this.directory, { recursive: true, force: true });
  }

  private async ask(...command: string[]): Promise<string> {
    const connection = ['-p', String(this.port), '-a', PASSWORD, '--no-auth-warning', '--raw'];
    return (await promisify(execFile)('redis-cli', [...connection, ...command])).stdout;
  }
}
