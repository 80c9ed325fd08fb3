import { existsSync, mkdirSync, readFileSync, readdirSync, rmSync, watch } from 'node:fs';
import type { FSWatcher } from 'node:fs';
import { join } from 'node:path';
import type { Snapshot, TestServer } from '../../programs/api/sandbox.ts';
import { LOADED_ENV_FILES } from './preload.ts';
import type { Report } from './preload.ts';
import type { RecordedHeaders, RecordedRequest, RecordedState } from './test-recording.ts';

const FRAMING = new Set([
  'host',
  'connection',
  'keep-alive',
  'content-length',
  'transfer-encoding',
  'expect',
]);

/** The snapshot of each server with its node name, or null if a table was locked. */
type Snapshots = readonly (readonly [string, Snapshot])[] | null;

interface Begun {
  readonly report: Report & { readonly kind: 'begin' };
  readonly time: number;
  readonly before: Snapshots;
  readonly inTransaction: boolean;
  /** The position of the request's first report among all reports. */
  readonly from: number;
}

/**
 * Receives the reports of the tests' processes, and reads the databases while these wait.
 *
 * `preload.ts` writes a report as a file when a request begins and when it ends, and blocks until the file is
 * gone, for at most about 30 s. So `drain` must remove a file only after its snapshots are taken.
 */
export class RequestCollector {
  /** The first value that each variable had in a process that served a request. */
  readonly variables: Record<string, string> = {};
  /** Called with each report. */
  onReport: () => void = () => {};
  private readonly folder: string;
  private readonly servers: ReadonlyMap<string, TestServer>;
  private readonly watcher: FSWatcher;
  private readonly open = new Map<string, Begun>();
  /** The answered requests. `from` and `to` are values of `reports`, not times. */
  private readonly ended: {
    readonly from: number;
    readonly to: number;
    readonly request: Omit<RecordedRequest, 'overlaps'>;
  }[] = [];
  /** The chain that handles reports one at a time. After an error it stays rejected, and handles no more. */
  private work: Promise<void> = Promise.resolve();
  private reports = 0;
  /** It is reused while no contents change, so that equal states in a row are one object. */
  private lastState: RecordedState = {};

  /** Creates `folder` and watches it for reports. `servers` are keyed by node name. */
  constructor(folder: string, servers: ReadonlyMap<string, TestServer>) {
    mkdirSync(folder);
    this.folder = folder;
    this.servers = servers;
    this.watcher = watch(folder, () => {
      this.work = this.work.then(() => this.drain());
      this.work.catch(() => {}); // `requests` throws it
    });
  }

  get hasRequests(): boolean {
    return this.ended.length > 0;
  }

  /** The paths of the env files that the processes have loaded. */
  get envFiles(): readonly string[] {
    const list = join(this.folder, LOADED_ENV_FILES);
    return existsSync(list) ? [...new Set(readFileSync(list, 'utf8').match(/.+/g))] : [];
  }

  /** The requests that were answered, in the order of their arrival. */
  async requests(): Promise<readonly RecordedRequest[]> {
    await this.work;
    const sorted = [...this.ended].sort((a, b) => a.from - b.from);
    let busyUntil = 0;
    return sorted.map(({ from, to, request }, at) => {
      const overlaps = busyUntil > from || (sorted[at + 1]?.from ?? Infinity) < to;
      busyUntil = Math.max(busyUntil, to);
      return { ...request, overlaps };
    });
  }

  async close(): Promise<void> {
    this.watcher.close();
    await this.work.catch(() => {});
  }

  private async drain(): Promise<void> {
    for (const name of readdirSync(this.folder).filter((each) => each.endsWith('.json'))) {
      const file = join(this.folder, name);
      await this.take(JSON.parse(readFileSync(file, 'utf8')) as Report);
      rmSync(file);
    }
  }

  private async take(report: Report): Promise<void> {
    this.reports += 1;
    this.onReport();
    const snapshots = await Promise.all(
      [...this.servers].map(async ([node, server]) => [node, await server.snapshot()] as const),
    ).catch(() => null);
    if (report.kind === 'begin') {
      for (const [name, value] of Object.entries(report.env ?? {})) this.variables[name] ??= String(value);
      const inTransaction = [...this.servers.values()].some((server) => server.isInTransaction);
      this.open.set(report.id, {
        report,
        time: Date.now(),
        before: snapshots,
        inTransaction,
        from: this.reports,
      });
      return;
    }
    const begun = this.open.get(report.id);
    if (begun === undefined) return;
    this.open.delete(report.id);
    const { time, inTransaction, from } = begun;
    const { method, path, headers } = begun.report;
    const response = { ...report.response, headers: headersOf(report.response.headers) };
    // Only now is it known which database the request has used.
    const [before, after] = [this.stateOf(begun.before), this.stateOf(snapshots)];
    const request = {
      time,
      method,
      path,
      headers: headersOf(headers),
      body: report.body,
      response,
      before,
      after,
      inTransaction,
    };
    this.ended.push({ from, to: this.reports, request });
  }

  private stateOf(snapshots: Snapshots): RecordedState | null {
    if (snapshots === null) return null;
    const nodes = snapshots.flatMap(([node, snapshot]) => [
      [node, snapshot()] as const,
      ...[...(snapshot.others ?? [])].map(([name, contents]) => [`${node} ${name}`, contents] as const),
    ]);
    if (nodes.some(([node, contents]) => this.lastState[node] !== contents))
      this.lastState = Object.fromEntries(nodes);
    return this.lastState;
  }
}

function headersOf(headers: Readonly<Record<string, unknown>>): RecordedHeaders {
  return Object.fromEntries(
    Object.entries(headers)
      .map(
        ([name, value]) =>
          [name.toLowerCase(), Array.isArray(value) ? value.map(String) : String(value)] as const,
      )
      .filter(([name]) => !FRAMING.has(name)),
  );
}
