import { noteCredentialsOf } from '../exchange-credentials.ts';
import type { Socket } from 'node:net';
import { readerOf } from '../experiments/state/stores.ts';
import type { Snapshot, TestServer } from '../../programs/api/sandbox.ts';
import { Channel } from '../agent/messages/channel.ts';
import type { Listener, RecorderApi } from '../agent/messages/messages.ts';
import { TaskQueue } from '../in-place/databases/peer.ts';
import { UntestedRoutes } from '../untested-routes.ts';
import type { RecordedHeaders, RecordedRequest, RecordedState } from './test-recording.ts';

const FRAMING = new Set([
  'host',
  'connection',
  'keep-alive',
  'content-length',
  'transfer-encoding',
  'expect',
]);

const MAX_RESPONSE_BYTES = 65_536;

/** The snapshot of each server with its node name, or null if a table was locked. */
type Snapshots = readonly (readonly [string, Snapshot])[] | null;

interface Begun {
  readonly time: number;
  readonly before: Snapshots;
  readonly inTransaction: boolean;
}

/** Receives the reports of the agents in a sandbox, and reads the databases while a request or its response is held. */
export class RequestCollector implements RecorderApi {
  readonly listeners: Listener[] = [];
  /** The first value that each variable had in a process that served a request. */
  readonly variables: Record<string, string> = {};
  /** The requests that could not be recorded, each with the reason. */
  readonly losses: string[] = [];
  readonly untested = new UntestedRoutes();
  /** Called with each report. */
  onReport: () => void = () => {};
  private readonly servers: ReadonlyMap<string, TestServer>;
  /** The requests in progress. The id of each is the position of its first report among all reports. */
  private readonly open = new Map<number, { readonly line: string; readonly begun: Begun }>();
  /** The answered requests. `from` and `to` are values of `reports`, not times. */
  private readonly ended: {
    readonly from: number;
    readonly to: number;
    readonly request: Omit<RecordedRequest, 'overlaps'>;
  }[] = [];
  private readonly queue = new TaskQueue();
  private reports = 0;
  /** It is reused while no contents change, so that equal states in a row are one object. */
  private lastState: RecordedState = {};

  /** `servers` are keyed by node name. */
  constructor(servers: ReadonlyMap<string, TestServer>) {
    this.servers = servers;
  }

  accept(agent: Socket): void {
    new Channel(agent, this).listen();
  }

  /** Whether a request is in progress. Its credentials are not known before it ends. */
  get isBusy(): boolean {
    return this.open.size > 0;
  }

  get hasRequests(): boolean {
    return this.ended.length > 0;
  }

  /** The requests that were answered, in the order of their arrival. */
  async requests(): Promise<readonly RecordedRequest[]> {
    await this.queue.run(() => undefined);
    const sorted = [...this.ended].sort((a, b) => a.from - b.from);
    let busyUntil = 0;
    return sorted.map(({ from, to, request }, at) => {
      const overlaps = busyUntil > from || (sorted[at + 1]?.from ?? Infinity) < to;
      busyUntil = Math.max(busyUntil, to);
      return { ...request, overlaps };
    });
  }

  listening(listener: Listener): void {
    this.listeners.push(listener);
  }

  lost(description: string): void {
    this.losses.push(description);
  }

  begin({ method, path, variables }: Parameters<RecorderApi['begin']>[0]): ReturnType<RecorderApi['begin']> {
    this.untested.begin({ method, path });
    return this.withSnapshots((before) => {
      for (const [name, value] of Object.entries(variables)) this.variables[name] ??= String(value);
      const inTransaction = [...this.servers.values()].some((server) => server.isInTransaction);
      this.open.set(this.reports, {
        line: `${method} ${path}`,
        begun: { time: Date.now(), before, inTransaction },
      });
      return { id: this.reports, isWatched: true };
    });
  }

  end({ id, exchange }: Parameters<RecorderApi['end']>[0]): Promise<void> {
    if (exchange !== null) noteCredentialsOf(exchange);
    return this.withSnapshots((after) => {
      const { line, begun } = this.open.get(id) ?? {};
      this.open.delete(id);
      if (begun === undefined) return;
      if (exchange === null)
        return this.lost(`${line} (its connection was closed before the response had ended)`);
      this.untested.end(exchange);
      const { request: sent, status, responseHeaders, body } = exchange;
      const request = {
        ...begun,
        ...sent,
        headers: headersOf(sent.headers),
        body: Buffer.from(sent.body, 'latin1').toString('base64'),
        response: {
          status,
          headers: headersOf(responseHeaders),
          body: Buffer.from(body).toString('base64', 0, MAX_RESPONSE_BYTES),
        },
        // Only now is it known which database the request has used.
        before: this.stateOf(begun.before),
        after: this.stateOf(after),
      };
      if (sent.path.startsWith('/')) this.ended.push({ from: id, to: this.reports, request });
    });
  }

  /** Handles one report at a time. */
  private withSnapshots<T>(handle: (snapshots: Snapshots) => T): Promise<T> {
    return this.queue.run(async () => {
      this.reports += 1;
      this.onReport();
      const all = [...this.servers].map(
        async ([node, server]) => [node, await server.snapshot(readerOf)] as const,
      );
      return handle(await Promise.all(all).catch(() => null));
    });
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
