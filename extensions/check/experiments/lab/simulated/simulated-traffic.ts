import type { Connection as SqliteConnection } from '../../../../programs/databases/sqlite/connection.ts';
import type { SqliteTap } from '../../../../programs/databases/sqlite/sqlite-tap.ts';
import type { MissingHost } from '../../../../programs/os/tcp/missing-server.ts';
import type { Transport } from '../../../../programs/os/tcp/transport.ts';
import type { Segment } from '../../../../programs/os/tcp/segment.ts';
import { ExitError, program } from '../../../../programs/runtime/current.ts';
import type { RunningProgram } from '../../../../programs/runtime/running-program.ts';
import { PROTOCOLS } from '../../../../programs/calls/protocols/protocol-table.ts';
import { sqlOperation } from '../../../../programs/calls/protocols/sql.ts';
import { SQLITE } from '../../../../programs/databases/shared/sql-tokens.ts';
import { Gate } from '../gate.ts';
import type { Traffic } from '../traffic.ts';
import { Causes } from './causes.ts';
import { LateWrites } from './late-writes.ts';
import type { Cause } from './causes.ts';
import { inStepOf } from './scheduler.ts';

/** Follows the programs of a world: attributes their calls to requests, and puts a gate before each connection to a server. */
export class TrafficTap implements SqliteTap<SqliteConnection> {
  variables: Readonly<Record<string, string>> = {};
  /** The names of the variables that the service has read. */
  readonly variablesRead = new Set<string>();
  readonly causes = new Causes();
  /** The hosts that requests have failed to find, by name and port. */
  readonly missingHosts = new Map<string, MissingHost>();
  readonly lateWrites = new LateWrites();
  readonly sqliteOpened: (connection: SqliteConnection, path: string) => void;
  private readonly traffic: Traffic;

  constructor(traffic: Traffic, sqliteOpened: TrafficTap['sqliteOpened']) {
    this.traffic = traffic;
    this.sqliteOpened = sqliteOpened;
  }

  variableRead(name: string): void {
    this.variablesRead.add(name);
  }

  timerSet(callback: () => void): () => void {
    return this.causes.timerSet(callback);
  }

  sent(segment: Segment): void {
    this.causes.sent(segment);
  }

  received(segment: Segment): void {
    this.causes.received(segment);
  }

  hostMissing(missing: MissingHost): void {
    if (this.causes.current !== null) this.missingHosts.set(`${missing.host}:${missing.port}`, missing);
  }

  accepted(server: RunningProgram, transport: Transport): Transport {
    if (server.admin === null) return transport;
    const { kind } = server.admin;
    return new Gate<Cause>(transport, new PROTOCOLS[kind](server.name), {
      traffic: this.traffic,
      server: kind,
      causes: this.causes,
      canBreak: true,
      onServer: (action) => inStepOf(server, action),
      unattributed: (cause, operation) => {
        // The workers of a job queue in Redis keep the cause of their last job.
        if (kind !== 'redis') this.lateWrites.record(cause?.actor, operation, this.traffic.now);
      },
      replied({ sender }, call) {
        if (call.fault === 'kill-after' && sender !== null) inStepOf(sender, () => kill(sender));
      },
    });
  }

  /** SQLite is synchronous, so a request cannot be held: the other one starts, and runs as soon as this one awaits something. */
  sqliteExecuted(connection: SqliteConnection, statement: string): void {
    this.causes.locate();
    const cause = this.causes.current;
    const operation = sqlOperation(statement, SQLITE);
    if (operation === null) return;
    if (cause === null || cause.actor.isOver)
      return this.lateWrites.record(cause?.actor, operation, this.traffic.now);
    const call = this.traffic.begin(cause, operation, 'sqlite', connection);
    call.result = '';
    call.isInTransaction = !connection.isAutocommit;
    if (cause.actor.isPaused) this.traffic.held(cause.actor);
    if (call.fault !== 'kill-after') return;
    kill(program());
    throw new ExitError();
  }
}

/** Must be called in a step of that program. */
export function kill({ termination, process }: RunningProgram): void {
  termination.signal(process, 'SIGKILL');
}
