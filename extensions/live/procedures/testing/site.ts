import { randomInt } from 'node:crypto';
import { cpSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { Agent, request } from 'node:https';
import { tmpdir } from 'node:os';
import { basename, extname, join } from 'node:path';
import { writeCertificates } from '../../certificates/write-certificates.ts';
import { availablePorts } from '../../cluster/available-ports.ts';
import { LongProcess } from '../../testing/long-process.ts';
import { until } from '../../testing/until.ts';

/** The members of a complete cluster. One that grows begins with the first. */
export const NAMES: readonly string[] = ['a', 'b', 'c'];

/** The name of a member that is added and removed again. */
export const EXTRA = 'd';

const ALL = [...NAMES, EXTRA];

/** The range of the first port. It lies below the ephemeral ports, which a connection could take during a restart. */
const FIRST_PORTS = [22_000, 27_000] as const;

const REQUEST_MS = 20_000;

/** An entry of `GET /members`. */
export interface ListedMember {
  readonly id: string;
  readonly isVoter: boolean;
  readonly isLeader: boolean;
  readonly isConnected?: boolean;
}

/** The machines of one cluster: their folder, certificates, ports and processes, all on loopback. */
export class Site {
  readonly folder = mkdtempSync(join(tmpdir(), 'lockstep-procedures-'));
  readonly role: 'controller' | 'member';
  private readonly processes = new Map<string, LongProcess>();
  private readonly active = new Set<string>();
  /** The members that have moved to their second pair of ports. */
  private readonly moved = new Set<string>();
  private readonly forgotten: LongProcess[] = [];
  private firstPort = 0;
  private renamed = 0;
  private agent = new Agent();

  private constructor(role: Site['role']) {
    this.role = role;
  }

  static async create(role: Site['role']): Promise<Site> {
    const site = new Site(role);
    for (let isFree = false; !isFree;) {
      site.firstPort = randomInt(...FIRST_PORTS);
      const wanted = Array.from({ length: 4 * ALL.length }, (_, at) => site.firstPort + at);
      isFree = (await availablePorts(wanted)).every((port, at) => port === wanted[at]);
    }
    await site.issueCertificates(site.folder);
    site.readClientCertificate();
    return site;
  }

  /** The names of the members whose process runs. */
  get running(): readonly string[] {
    return [...this.active];
  }

  path(...parts: readonly string[]): string {
    return join(this.folder, ...parts);
  }

  peerPort(name: string): number {
    return this.firstPort + 4 * ALL.indexOf(name) + (this.moved.has(name) ? 2 : 0);
  }

  webPort(name: string): number {
    return this.peerPort(name) + 1;
  }

  /** Gives a stopped member other ports. */
  changeAddress(name: string): void {
    if (!this.moved.delete(name)) this.moved.add(name);
  }

  /**
   * Leaves a copy of a stopped member's directory behind, with the file of its settings that `command` names. Returns a
   * function that boots that forgotten machine.
   */
  leaveBehind(name: string, [program, ...words]: readonly [string, ...string[]]): () => LongProcess {
    const folder = this.path(`forgotten-${++this.renamed}`);
    cpSync(this.path(name), folder, {
      recursive: true,
      filter: (path) => !basename(path).startsWith('lock-'),
    });
    const file = String(words.at(-1));
    const settings = readFileSync(file, 'utf8').replace(
      JSON.stringify(this.path(name)),
      JSON.stringify(folder),
    );
    writeFileSync(`${folder}${extname(file)}`, settings);
    return () => {
      const started = new LongProcess(program, ...words.slice(0, -1), `${folder}${extname(file)}`);
      this.forgotten.push(started);
      return started;
    };
  }

  /** Writes a new CA into a folder, with a certificate for each member and for the client. */
  issueCertificates(folder: string): Promise<void> {
    const uris = ALL.map((name) => [name, `spiffe://localhost/${this.role}/${name}`] as const);
    return writeCertificates(folder, new Map([...uris, ['client', 'spiffe://localhost/client']]));
  }

  /** Uses the client's current certificate for further requests. */
  readClientCertificate(): void {
    const [cert, key] = ['client.pem', 'client.key'].map((file) => readFileSync(this.path(file)));
    this.agent = new Agent({ cert, key, rejectUnauthorized: false, keepAlive: true });
  }

  /** Starts a member's process. Resolves when it responds to requests, or has exited. */
  async run(name: string, command: readonly [string, ...string[]]): Promise<void> {
    const started = new LongProcess(...command);
    this.processes.set(name, started);
    this.active.add(name);
    void started.exited().then(() => this.active.delete(name));
    await this.until(
      `${name} to start`,
      async () => !this.active.has(name) || (await this.members(name)) !== null,
    );
  }

  async stop(...names: readonly string[]): Promise<void> {
    await this.end(names, 'SIGTERM');
  }

  async kill(...names: readonly string[]): Promise<void> {
    await this.end(names, 'SIGKILL');
  }

  /** Waits until a member has stopped by itself, and returns its output. */
  async lastWords(name: string): Promise<string> {
    await this.until(`${name} to stop`, () => !this.active.has(name));
    return this.output(name);
  }

  /** Returns the output of a member's latest process. */
  output(name: string): string {
    return this.processes.get(name)?.output ?? '';
  }

  /** Renames a file or folder, and returns its new path. */
  moveAside(...parts: readonly string[]): string {
    const aside = `${this.path(...parts)}.aside-${++this.renamed}`;
    renameSync(this.path(...parts), aside);
    return aside;
  }

  /** Sends a request such as `GET /members`. Resolves with the body of a successful response, and otherwise with null. */
  send(name: string, route: string, body = ''): Promise<string | null> {
    const [method, path] = route.split(' ');
    const options = { host: '127.0.0.1', port: this.webPort(name), method, path, agent: this.agent };
    return new Promise((resolve) => {
      request({ ...options, signal: AbortSignal.timeout(REQUEST_MS) }, (response) => {
        response.toArray().then(
          (pieces) => resolve(response.statusCode === 200 ? pieces.join('') : null),
          () => resolve(null),
        );
      })
        .on('error', () => resolve(null))
        .end(body);
    });
  }

  /** Returns the members that one of them lists, or null if it does not respond. */
  async members(name: string): Promise<readonly ListedMember[] | null> {
    const text = await this.send(name, 'GET /members');
    return text === null ? null : (JSON.parse(text) as { readonly data: ListedMember[] }).data;
  }

  /** Waits for a condition, and fails with the members' output if it does not come true. */
  async until(goal: string, isMet: () => boolean | Promise<boolean>): Promise<void> {
    const outputs = (): string[] => ALL.map((name) => `${name}:\n${this.output(name).slice(-3000)}`);
    await until(
      async () => (await isMet()) || new Promise<null>((later) => setTimeout(later, 100, null)),
      () => [`waited too long for ${goal}`, ...outputs()].join('\n'),
    );
  }

  async remove(): Promise<void> {
    await this.kill(...this.running);
    await Promise.all(this.forgotten.map((each) => each.end('SIGKILL')));
    this.agent.destroy();
    rmSync(this.folder, { recursive: true });
  }

  private async end(names: readonly string[], signal: NodeJS.Signals): Promise<void> {
    await Promise.all(names.flatMap((name) => this.processes.get(name)?.end(signal) ?? []));
  }
}
