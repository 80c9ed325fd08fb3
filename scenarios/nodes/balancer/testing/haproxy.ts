import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { sortByServer } from './checked-server.ts';
import type { CheckedServer, ServerMark } from './checked-server.ts';
import { MockController } from './mock-controller.ts';

/** The path of HAProxy in Debian's package. */
export const HAPROXY = '/usr/sbin/haproxy';

/**
 * Runs the real HAProxy on loopback in front of mock controllers, with the configuration that is published
 * for OpenZiti (`haproxy.cfg` in this folder).
 */
export class Haproxy {
  private readonly folder = mkdtempSync(join(tmpdir(), 'lockstep-haproxy-'));
  /** The Unix socket to which clients connect. A TCP port might be taken before HAProxy starts. */
  readonly address = join(this.folder, 'clients');
  readonly controllers: readonly MockController[];
  private readonly process: ChildProcess;
  private readonly marked: ServerMark[] = [];
  private readonly markedAt = new Map<string, number>();
  private stderr = '';

  private constructor(lines: readonly string[], controllers: readonly MockController[], isPlain: boolean) {
    this.controllers = controllers;
    const file = join(this.folder, 'haproxy.cfg');
    const text = configuration(lines, controllers, this.address);
    writeFileSync(file, isPlain ? withPlainCheck(text) : text);
    this.process = spawn(HAPROXY, ['-db', '-f', file], { stdio: ['ignore', 'pipe', 'pipe'] });
    this.process.stderr?.on('data', (data: Buffer) => (this.stderr += data.toString()));
  }

  /**
   * Starts HAProxy with `lines` added to its backend. `isPlain` selects a plain `check`, and clients that
   * state their source address.
   */
  static async start(
    lines: readonly string[],
    servers: readonly CheckedServer[],
    isPlain = false,
  ): Promise<Haproxy> {
    const controllers = await Promise.all(servers.map((server) => MockController.start(server)));
    return new Haproxy(lines, controllers, isPlain);
  }

  /**
   * Collects the events in which HAProxy marks a server up or down, until there are `expected` of them or the
   * timeout expires.
   */
  async marks(expected: number, seconds: number): Promise<readonly ServerMark[]> {
    const { process, marked } = this;
    await new Promise<void>((resolve, reject) => {
      const late = setTimeout(resolve, 1000 * seconds);
      const fail = (message: string, cause?: Error): void => {
        clearTimeout(late);
        reject(new Error(message, { cause }));
      };
      process.on('error', (error) => {
        fail(`This test needs ${HAPROXY}: apt-get install haproxy`, error);
      });
      process.on('exit', (code) => {
        fail(`HAProxy has ended with ${String(code)}:\n${this.stderr}`);
      });
      if (process.stdout === null) return;
      createInterface(process.stdout).on('line', (line) => {
        this.parseLogLine(line);
        if (marked.length < expected) return;
        clearTimeout(late);
        resolve();
      });
    });
    return sortByServer(marked);
  }

  stop(): void {
    this.process.removeAllListeners('exit').kill('SIGKILL');
    for (const controller of this.controllers) controller.stop();
    rmSync(this.folder, { recursive: true });
  }

  private parseLogLine(line: string): void {
    const [, time, server, state] = /^(\S+) Server ctrl\/(\S+) is (UP|DOWN),/.exec(line) ?? [];
    if (time === undefined || server === undefined) return;
    const at = Date.parse(time);
    const first = this.controllers.find(({ name }) => name === server)?.firstCheckAt ?? 0;
    const after = (at - (this.markedAt.get(server) ?? first)) / 1000;
    this.marked.push({ server, up: state === 'UP', after });
    this.markedAt.set(server, at);
  }
}

function configuration(
  lines: readonly string[],
  controllers: readonly MockController[],
  address: string,
): string {
  const text = readFileSync(join(import.meta.dirname, 'haproxy.cfg'), 'utf8')
    .replace('global\n', 'global\n    log stdout format iso local0\n')
    .replace('defaults\n', 'defaults\n    log global\n')
    .replace('*:443', `unix@${address}`)
    .replace('\nbackend ctrl\n', ['', 'backend ctrl', ...lines, ''].join('\n'));
  return controllers.reduce(
    (changed, { name, port: own }) => changed.replace(new RegExp(`(server ${name} \\S+:)\\d+`), `$1${own}`),
    text,
  );
}

/**
 * Returns the configuration without the HTTP check for the leader. Its clients must start with a PROXY
 * protocol header.
 */
function withPlainCheck(text: string): string {
  return text
    .replace(/^ *(option httpchk|http-check) .*\n/gm, '')
    .replaceAll(' check-ssl verify none', '')
    .replace(/^( *bind .*)$/m, '$1 accept-proxy');
}
