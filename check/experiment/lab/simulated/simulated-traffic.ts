import type { Micros } from '../../../../sim/index.ts';
import type { Connection as SqliteConnection } from '../../../../programs/databases/sqlite/connection.ts';
import type { Transport } from '../../../../programs/os/tcp/connection.ts';
import type { Segment } from '../../../../programs/os/tcp/segment.ts';
import type { Admin } from '../../../../programs/runtime/admin.ts';
import { ExitError, program, currentProgramOrNull } from '../../../../programs/runtime/current.ts';
import type { RunningProgram } from '../../../../programs/runtime/running-program.ts';
import { MariadbProtocol } from '../../protocols/mariadb.ts';
import { HttpProtocol, SmtpProtocol } from '../../protocols/mocks.ts';
import { MongodbProtocol } from '../../protocols/mongodb.ts';
import { PostgresProtocol } from '../../protocols/postgres.ts';
import type { Operation, Protocol } from '../../protocols/protocol.ts';
import { RedisProtocol } from '../../protocols/redis.ts';
import { sqlOperation } from '../../protocols/sql.ts';
import { isNamed } from '../actor.ts';
import type { Actor, Call, ServerKind } from '../actor.ts';
import { Causes } from './causes.ts';
import type { Cause } from './causes.ts';
import { Gate } from '../gate.ts';
import { inStepOf } from './scheduler.ts';
import type { SqliteTap } from '../../../../programs/databases/sqlite/sqlite-tap.ts';

const PROTOCOLS: Readonly<Record<Admin['kind'], new (node: string) => Protocol>> = {
  postgres: PostgresProtocol,
  mariadb: MariadbProtocol,
  mongodb: MongodbProtocol,
  redis: RedisProtocol,
  http: HttpProtocol,
  smtp: SmtpProtocol,
};

/** What the traffic of a world reports to. */
export interface TrafficOwner {
  now(): Micros;
  /** A request is held. */
  changed(): void;
  sqliteOpened(connection: SqliteConnection, path: string): void;
}

/** The calls that programs make to databases and mocks: attributes them to requests, and injects pauses and faults. */
export class Traffic implements SqliteTap<SqliteConnection> {
  readonly causes = new Causes();
  /** The calls of the current experiment, in the order in which the servers got them. */
  calls: Call[] = [];
  /** When a server last got a call that no request has caused. */
  backgroundAt: Micros = 0;
  private readonly owner: TrafficOwner;
  private readonly gates = new Map<Gate, RunningProgram>();

  constructor(owner: TrafficOwner) {
    this.owner = owner;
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

  accepted(server: RunningProgram, transport: Transport): Transport {
    if (server.admin === null) return transport;
    const { kind } = server.admin;
    const gate = new Gate(transport, new PROTOCOLS[kind](server.name), {
      causes: this.causes,
      begin: (cause, operation) => this.begin(cause, operation, kind),
      end: ({ actor, sender }, call) => {
        actor.recordActivity(this.owner.now());
        if (call.fault === 'kill-after' && sender !== null) inStepOf(sender, () => kill(sender));
      },
      held: (actor) => {
        actor.isHeld = true;
        this.owner.changed();
      },
      background: () => {
        this.backgroundAt = this.owner.now();
      },
      closed: (closed) => this.gates.delete(closed),
    });
    this.gates.set(gate, server);
    return gate;
  }

  sqliteOpened(connection: SqliteConnection, path: string): void {
    this.owner.sqliteOpened(connection, path);
  }

  /** SQLite is synchronous, so a request cannot be held: the other one starts, and runs as soon as this one awaits something. */
  sqliteExecuted(connection: SqliteConnection, statement: string): void {
    this.causes.locate();
    const cause = this.causes.current;
    const operation = cause === null || cause.actor.isOver ? null : sqlOperation(statement);
    if (cause === null || operation === null) return;
    const call = this.begin(cause, operation, 'sqlite');
    call.result = '';
    call.isInTransaction = !connection.isAutocommit;
    if (cause.actor.isPaused) {
      cause.actor.isHeld = true;
      this.owner.changed();
    }
    if (call.fault !== 'kill-after') return;
    kill(program());
    throw new ExitError();
  }

  /** Lets the calls of a paused request through. */
  resume(actor: Actor): void {
    actor.isPaused = false;
    actor.isHeld = false;
    actor.movedAt = this.owner.now();
    for (const [gate, server] of this.gates) if (gate.isHolding) inStepOf(server, () => gate.pump());
  }

  /** Whether one of these requests has a transaction open. */
  hasTransaction(actors: readonly Actor[]): boolean {
    return [...this.gates.keys()].some(
      ({ transactionOf }) => transactionOf !== null && actors.includes(transactionOf),
    );
  }

  private begin({ actor, stack }: Cause, operation: Operation, server: ServerKind): Call {
    const { shape } = operation;
    const name = { shape, occurrence: actor.calls.filter((call) => call.shape === shape).length };
    const call: Call = {
      ...operation,
      ...name,
      by: actor.name,
      server,
      stack,
      event: currentProgramOrNull()?.kernel.event ?? 0,
      result: null,
      isError: false,
      isInTransaction: false,
      wasBlocked: false,
      fault: isNamed(name, actor.fault?.at) ? (actor.fault?.kind ?? null) : null,
    };
    actor.calls.push(call);
    this.calls.push(call);
    actor.recordActivity(this.owner.now());
    if (isNamed(name, actor.pauseAfter)) actor.isPaused = true;
    return call;
  }
}

/** Must be called in a step of that program. */
export function kill({ termination, process }: RunningProgram): void {
  termination.signal(process, 'SIGKILL');
}
