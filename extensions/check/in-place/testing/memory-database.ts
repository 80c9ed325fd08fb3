import type { Protocol, Reply } from '../../../programs/api/calls.ts';
import { sqlOperation } from '../../../programs/api/calls.ts';
import { POSTGRES } from '../../../programs/databases/shared/sql-tokens.ts';
import type { Row, Store } from '../../experiments/state/store.ts';
import type { DatabaseCopy } from '../databases/database-server.ts';
import { Peer } from '../databases/peer.ts';
import { ProxiedConnection } from '../hub/proxied-connection.ts';
import type { Opener } from '../hub/proxied-connection.ts';
import type { Workspace } from '../hub/workspace.ts';
import type { WriteOrigin } from '../../agent/messages/messages.ts';
import { memorySocket } from './memory-socket.ts';
import { delay } from './virtual-time.ts';

/** Each write of a client is one statement, and each write of the server is one reply as JSON. */
const PROTOCOL: Protocol = {
  split: (bytes) => [{ bytes, operation: sqlOperation([String(bytes)], POSTGRES), hasReply: true }],
  replies: (data) => [JSON.parse(String(data)) as Reply],
};

/** A client's end of a proxied connection. */
export interface MemoryClient {
  readonly proxied: ProxiedConnection;
  isOpen(): boolean;
  query(sql: string, origin?: WriteOrigin | null): Promise<number>;
}

/**
 * A database whose tables each hold one number. It knows `select n from T`, `update T set n = 1`, `update T set n = n + 1`,
 * `select sleep(MS)`, `begin` and `commit`. A statement takes 1 ms. Transactions are atomic, but not isolated.
 */
export class MemoryDatabase implements DatabaseCopy {
  readonly kind = 'mariadb';
  readonly key: string;
  readonly values: Record<string, number>;
  /** The number of updates. Like a sequence, it is not restored by the store. */
  counter = 0;
  readonly store: Store = {
    kind: 'sql',
    hasFixedTables: true,
    read: () =>
      Object.fromEntries(
        Object.entries(this.values).map(([table, n]) => [table, JSON.stringify([{ id: 1, n }])]),
      ),
    write: (target, tables) => {
      for (const table of tables) this.values[table] = Number(rowsOf(target[table] ?? '[]')[0]?.['n']);
    },
    view: (name, text) => ({ name, rows: rowsOf(text) }),
  };

  constructor(key: string, values: Readonly<Record<string, number>>) {
    this.key = key;
    this.values = { ...values };
  }

  saveCounters(): Promise<() => Promise<void>> {
    const { counter } = this;
    return Promise.resolve(() => Promise.resolve(void (this.counter = counter)));
  }

  hasLockWait(): Promise<boolean> {
    return Promise.resolve(false);
  }

  disconnect(): void {}

  connect(workspace: Workspace, opener: Partial<Opener> = {}): MemoryClient {
    const waiting: { resolve(value: number): void; reject(error: Error): void }[] = [];
    const client = new Peer(
      memorySocket((data) => waiting.shift()?.resolve(Number(PROTOCOL.replies(data)[0]?.result))),
    );
    const proxied = new ProxiedConnection(
      client,
      {
        server: this.openSession(),
        protocol: PROTOCOL,
        confine: () => null,
        rewrite: (unit) => Promise.resolve(unit),
      },
      { kind: this.kind, agent: 'service', isPooled: true, copies: new Set([this]), ...opener },
      workspace,
    );
    workspace.connections.add(proxied);
    client.socket.once('close', () => {
      workspace.connections.delete(proxied);
      for (const each of waiting) each.reject(new Error('the connection has broken'));
    });
    return {
      proxied,
      isOpen: () => !client.socket.closed,
      query: (sql, origin = {}) =>
        new Promise((resolve, reject) => {
          waiting.push({ resolve, reject });
          client.push(Buffer.from(sql), origin);
        }),
    };
  }

  private openSession(): Peer {
    const { values } = this;
    let undo: Record<string, number> | null = null;
    const execute = async (sql: string): Promise<void> => {
      await delay(Number(/sleep\((\d+)/.exec(sql)?.[1] ?? 1));
      const [, table = '', isRelative, value] =
        /(?:from|update) (\S+)(?: set n = (n \+ )?(\S+))?/.exec(sql) ?? [];
      const old = values[table] ?? 0;
      if (sql === 'begin' || sql === 'commit') undo = sql === 'begin' ? {} : null;
      if (value !== undefined) {
        if (undo !== null) undo[table] ??= old;
        values[table] = Number(value) + (isRelative === undefined ? 0 : old);
        this.counter += 1;
      }
      const reply: Reply = {
        result: String(values[table] ?? 0),
        isError: false,
        isInTransaction: undo !== null,
      };
      server.push(Buffer.from(JSON.stringify(reply)), null);
    };
    const server = new Peer(memorySocket((data) => execute(String(data))));
    server.socket.once('close', () => Object.assign(values, undo));
    return server;
  }
}

const rowsOf = (text: string): readonly Row[] => JSON.parse(text) as Row[];
