import { cpSync, existsSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { dirname } from 'node:path';
import { json } from 'node:stream/consumers';
import { readRecords } from '../../../../storage/records.ts';
import { RESTART_CODE } from '../../deployment.ts';
import { SHELL_PORT } from '../service.ts';
import type { Product, Running, Service, Swap } from '../service.ts';

/** The product's data folder. */
export const DATA = '/data';
const RESTORED = '/restored';

/** The files of a folder by name, in base64. */
export type Files = Readonly<Record<string, string>>;

/** The response to a write, if any, the id of the cluster as the log has it, and why the product does not run. */
export interface SwapOutcome {
  readonly swap: Swap | null;
  readonly cluster: string | null;
  readonly halt: string | null;
  /** The ids that a recovered member has last asked the operator to name, or null. */
  readonly refusal: string | null;
}

const trueNow = Date.now.bind(Date);

/** The commands that an operator runs on a machine. Arguments and results are JSON. */
export class Shell {
  private readonly product: Product;
  private running: Running | undefined;
  /** Why the last start has failed, or the product has halted since. */
  private halt: string | null = null;
  private cluster: string | null = null;
  private refusal: string | null = null;

  constructor(product: Product) {
    this.product = product;
  }

  async start(service: Service, joins: boolean, version: number): Promise<void> {
    const log = (line: string): void => {
      this.cluster = /the id of this cluster is ([\d,]+)/.exec(line)?.[1] ?? this.cluster;
      this.refusal = /does not serve.*replaces:? \[?'?([\d,]+)/.exec(line)?.[1] ?? this.refusal;
      if (!line.startsWith('{')) console.log(line);
    };
    const halted = (reason: string): void => {
      console.log(`halted: ${reason}`);
      [this.running, this.halt] = [undefined, reason];
    };
    [this.halt, this.cluster, this.refusal] = [null, null, null];
    try {
      const running = await this.product.start(service, joins, log, version);
      this.running = running;
      void running.halted.then((reason) => this.running === running && halted(reason));
    } catch (error) {
      halted((error as Error).message);
    }
  }

  async stop(): Promise<void> {
    const { running } = this;
    this.running = undefined;
    await running?.stop();
  }

  /** Ends the process at once. The machine then starts this shell again, but not the product. */
  kill(): void {
    process.exit(RESTART_CODE);
  }

  async swap(expected: number | null, value: number): Promise<SwapOutcome> {
    const swap = (await this.running?.swap(expected, value)) ?? null;
    return { swap, cluster: this.cluster, halt: this.halt, refusal: this.refusal };
  }

  async members(): Promise<readonly string[]> {
    return (await this.running?.members()) ?? [];
  }

  async fail(): Promise<boolean> {
    return (await this.running?.fail()) ?? false;
  }

  /** Flips a bit in the last record of the state file, unless that is the one with the whole state. */
  damage(): void {
    for (const name of Object.keys(this.readFolder()).filter((each) => each.endsWith('.state'))) {
      const content = readFileSync(`${DATA}/${name}`);
      const [, , ...ends] = readRecords(content).ends;
      const at = (ends.at(-1) ?? 0) - 1;
      if (at > 0) writeFileSync(`${DATA}/${name}`, content.fill(content.readUInt8(at) ^ 1, at, at + 1));
    }
  }

  async lead(): Promise<void> {
    await this.running?.lead?.();
  }

  /** Flips a bit in each file in turn, and flips it back if the product then refuses to start. */
  async damageUnnoticed(service: Service, version: number): Promise<void> {
    for (const name of Object.keys(this.readFolder()).toSorted()) {
      const path = `${DATA}/${name}`;
      const content = existsSync(path) ? readFileSync(path) : Buffer.alloc(0);
      if (content.length === 0) continue;
      const at = content.length >>> 1;
      writeFileSync(path, content.with(at, content.readUInt8(at) ^ 1));
      await this.start(service, true, version);
      if (this.halt !== null) writeFileSync(path, content);
      await this.stop();
    }
  }

  /** Restores a backup by mistake, and puts back what that has kept, as the manual says. */
  async restoreAndUndo(service: Service, backup: string): Promise<void> {
    const before = readdirSync(DATA);
    await this.recover(service, backup, []);
    for (const name of readdirSync(DATA).filter(
      (each) => each.includes('.before-') && !before.includes(each),
    )) {
      const original = `${DATA}/${name.replace(/\.before-.*/, '')}`;
      rmSync(original, { recursive: true });
      cpSync(`${DATA}/${name}`, original, { recursive: true });
    }
  }

  setClock(minutes: number): void {
    Date.now = () => trueNow() + 60_000 * minutes;
  }

  readFolder(): Files {
    const entries = existsSync(DATA) ? readdirSync(DATA, { withFileTypes: true, recursive: true }) : [];
    const names = entries
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => `${parentPath}/${name}`.slice(DATA.length + 1));
    return Object.fromEntries(names.map((name) => [name, readFileSync(`${DATA}/${name}`, 'base64')]));
  }

  replaceFolder(files: Files): void {
    rmSync(DATA, { recursive: true, force: true });
    mkdirSync(DATA, { mode: 0o700 });
    for (const [name, content] of Object.entries(files)) {
      mkdirSync(dirname(`${DATA}/${name}`), { recursive: true, mode: 0o700 });
      writeFileSync(`${DATA}/${name}`, content, 'base64');
    }
  }

  async backup(): Promise<string | null> {
    return (await this.running?.backup())?.toString('base64') ?? null;
  }

  async prepareReplacement(name: string): Promise<void> {
    await this.running?.prepareReplacement(name);
  }

  /** Recovers the folder, or restores a backup into it. Returns false if the folder has no data to recover. */
  async recover(service: Service, backup: string | null, replaces: readonly string[]): Promise<boolean> {
    if (backup !== null) writeFileSync(RESTORED, backup, 'base64');
    try {
      await this.product.recover(service, backup === null ? null : RESTORED, replaces);
      return true;
    } catch (error) {
      if ((error as Error).message.includes('holds no data of a cluster')) return false;
      throw error;
    }
  }
}

/** Takes the operator's commands: the path names a method of {@link Shell}, and the body has its arguments. */
export function serveShell(product: Product): void {
  const shell = new Shell(product);
  const server = createServer((request, response) => {
    const command = shell[String(request.url).slice(1) as keyof Shell] as (...values: unknown[]) => unknown;
    json(request)
      .then((values) => command.apply(shell, values as unknown[]))
      .then(
        (result) => response.end(JSON.stringify({ result })),
        (error: Error) => response.end(JSON.stringify({ error: error.stack })),
      );
  });
  // Otherwise a command could meet a connection that is just being closed.
  server.keepAliveTimeout = 0;
  server.listen(SHELL_PORT);
}
