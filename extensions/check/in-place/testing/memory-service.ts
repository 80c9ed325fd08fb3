import { EventEmitter } from 'node:events';
import http from 'node:http';
import { syncBuiltinESMExports } from 'node:module';
import { Readable } from 'node:stream';
import { vi } from 'vitest';
import type { RequestHandler } from '../hub/hub.ts';
import { Workspace } from '../hub/workspace.ts';
import { COPY_HEADER } from '../../agent/messages/messages.ts';
import type { CopyMark, Exchange, WriteOrigin } from '../../agent/messages/messages.ts';
import { memoryAgent } from './memory-agent.ts';
import { MemoryDatabase } from './memory-database.ts';
import type { MemoryClient } from './memory-database.ts';
import { delay } from './virtual-time.ts';

/** What the code of a route works with. */
export interface RouteContext {
  readonly service: MemoryService;
  /** It is null for a request of the tests. */
  readonly copy: CopyMark | null;
  readonly id: number;
  readonly path: string;
  query(this: void, sql: string, origin?: WriteOrigin): Promise<number>;
  sleep(this: void, ms: number): Promise<void>;
}

/** The code of each route, by the first segment of its path. A result other than an error's status means 200. */
export type MemoryRoutes = Readonly<Record<string, (context: RouteContext) => unknown>>;

export const INITIAL_VALUES = { stock: 1, sold: 0, visits: 0, likes: 0 };

/** A service with its agent and its database, in a real workspace. It needs `inVirtualTime`. */
export class MemoryService {
  readonly database = new MemoryDatabase('shop', INITIAL_VALUES);
  readonly notes: string[] = [];
  /** The source files that routes say they have run. */
  readonly runFiles: string[] = [];
  /** The bodies that routes give the responses to copies, by the id of the request. */
  readonly bodies = new Map<number, string>();
  /** The copies of requests that have arrived. */
  readonly copies: (CopyMark & { readonly path: string })[] = [];
  readonly agent = memoryAgent(
    { agent: 'service', worker: null },
    {
      takeRunFiles: () => this.runFiles.splice(0),
      hasReceived: (id) => this.copies.some(({ request }) => request === id),
      isIdle: ({ requests, since, withinMs }) =>
        Promise.resolve(
          ![...this.pending].some(
            ({ id, dueAt }) => id >= since && requests.includes(id) && dueAt <= performance.now() + withinMs,
          ),
        ),
    },
  );
  readonly workspace: Workspace = new Workspace(
    {
      agents: new Set([this.agent]),
      view: { connect: () => Promise.resolve({}) },
      workspaceOf: () => this.workspace,
      blocked: (_workspace, description) => this.handler.blocked(description),
      note: (text) => this.notes.push(text),
      failed(error) {
        throw error;
      },
    },
    null,
  );
  readonly handler: RequestHandler;
  private readonly routes: MemoryRoutes;
  private readonly pool: MemoryClient[] = [];
  private readonly pending = new Set<{ readonly id: number; readonly dueAt: number }>();

  constructor(routes: MemoryRoutes, handlerFor: (workspace: Workspace) => RequestHandler) {
    this.routes = routes;
    this.handler = handlerFor(this.workspace);
    void this.workspace.use(this.database);
    vi.spyOn(http, 'request').mockImplementation(this.serveCopy.bind(this) as never);
    syncBuiltinESMExports();
  }

  /** Sends a request of the tests, such as `POST /orders`, and returns its status once the response is released. */
  async send(line: string, details: Partial<Exchange> | null = {}): Promise<number> {
    const [method = '', path = ''] = line.split(' ');
    const { id } = await this.handler.begin(this.agent, { method, path });
    const status = await this.run(id, path, null);
    const request = { method, path, headers: {}, body: '' };
    const usual = {
      request,
      status,
      responseHeaders: {},
      body: '',
      pattern: null,
      copyPort: 0,
      foreignServer: null,
    };
    await this.handler.end({ id, exchange: details && { ...usual, ...details } });
    return status;
  }

  private serveCopy(
    { path, headers, signal }: { path: string; headers: Record<string, string>; signal: AbortSignal },
    respond: (response: Readable) => void,
  ): EventEmitter {
    const mark = JSON.parse(headers[COPY_HEADER] ?? '') as CopyMark;
    const request = Object.assign(new EventEmitter(), {
      end: async () => {
        await delay(1);
        this.copies.push({ ...mark, path });
        const statusCode = await this.run(mark.request, path, mark);
        respond(
          Object.assign(Readable.from([Buffer.from(this.bodies.get(mark.request) ?? '')]), {
            statusCode,
            rawHeaders: [],
          }),
        );
      },
    });
    signal.addEventListener('abort', () => request.emit('error', signal.reason));
    return request;
  }

  private async run(id: number, path: string, copy: CopyMark | null): Promise<number> {
    const track = <T>(promise: Promise<T>, ms: number): Promise<T> => {
      const work = { id, dueAt: performance.now() + ms };
      this.pending.add(work);
      return promise.finally(() => this.pending.delete(work));
    };
    let inTransaction: MemoryClient | undefined;
    const query: RouteContext['query'] = async (sql, origin) => {
      const client = inTransaction ?? this.pool.pop() ?? this.database.connect(this.workspace);
      const value = await track(client.query(sql, { request: id, ...origin }), 0);
      inTransaction = client.proxied.transaction === null ? undefined : client;
      if (inTransaction === undefined) this.pool.push(client);
      return value;
    };
    try {
      const route = this.routes[path.split('/')[1] ?? ''];
      const result = await route?.({
        service: this,
        id,
        path,
        copy,
        query,
        sleep: (ms) => track(delay(ms), ms),
      });
      return Number(result) >= 400 ? Number(result) : 200;
    } catch {
      return 500;
    }
  }
}
