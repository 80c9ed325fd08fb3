import { ProgramError } from '../../runtime/program-error.ts';
import type { Commands } from './commands.ts';
import type { Connection } from './event-loop.ts';
import { ErrorReply, ValueReader, textIn } from './protocol.ts';
import type { Value } from './protocol.ts';

type OwnConnection = Pick<Connection, 'isClosed' | 'send' | 'take'>;

/** A server that handles what was sent to it when it is run. */
export interface ObservedServer {
  connect(): Promise<OwnConnection>;
  run(): Promise<void>;
}

/** Asked each time, besides the commands of a state: whether clients wait for a time, and whether keys expire. */
const INFO_COMMANDS = ['INFO clients', 'INFO keyspace'];
const HAS_TIMERS = /^clients_in_timeout_table:[1-9]|,expires=[1-9]/m;

/** Asks the server what it has, on a connection of the simulator's own, together with what clients ask for. */
export class Observer {
  /** What some commands return, by their names; undefined: nothing is known yet. */
  seen: unknown = undefined;
  /** Whether something happens in the server as time passes. */
  goesOn = false;
  private readonly server: ObservedServer;
  private readonly state: readonly (readonly [name: string, command: string])[];
  private readonly request: Buffer;
  private connection: OwnConnection | null = null;

  /**
   * `state`: the commands, by name.
   *
   * @throws {ProgramError} if one could change something
   */
  constructor(server: ObservedServer, state: Readonly<Record<string, string>>, known: Commands) {
    this.server = server;
    this.state = Object.entries(state);
    for (const [, command] of this.state) {
      if (known.isReadOnly(command.trim().split(/\s+/))) continue;
      throw new ProgramError(
        `the state of a database, '${command}': only commands that read are allowed, such as GET, LRANGE or EVAL_RO`,
        null,
      );
    }
    // As a person types them, with quotation marks: the server reads them.
    const lines = [
      ...INFO_COMMANDS,
      ...this.state.map(([, command]) => command.replace(/\s*\n\s*/g, ' ').trim()),
    ];
    this.request = Buffer.from(`${lines.join('\r\n')}\r\n`);
  }

  /** Sees what there is now. */
  async refresh(): Promise<void> {
    await this.sendQueries();
    await this.server.run();
    this.receive();
  }

  /** The server answers after what it has been asked for before. */
  async sendQueries(): Promise<void> {
    const isNew = this.connection === null || this.connection.isClosed;
    if (isNew) this.connection = await this.server.connect();
    // The answers of the third version tell lists from maps.
    this.connection?.send(isNew ? Buffer.concat([Buffer.from('HELLO 3\r\n'), this.request]) : this.request);
  }

  /**
   * The server has answered.
   *
   * @throws {ProgramError} if it rejects a command
   */
  receive(): void {
    const replies = new ValueReader()
      .take(this.connection?.take() ?? Buffer.alloc(0))
      .map(({ value }) => value);
    const state = replies.splice(replies.length - this.state.length);
    this.goesOn = HAS_TIMERS.test(replies.map(textIn).join('\n'));
    this.seen = Object.fromEntries(
      this.state.map(([name, command], at) => {
        const value = state[at] ?? null;
        if (!(value instanceof ErrorReply)) return [name, jsonOf(value)];
        throw new ProgramError(`the state of a database, '${command}': ${value.message}`, null);
      }),
    );
  }
}

function jsonOf(value: Value): unknown {
  if (value instanceof Map) {
    const fields = [...(value as ReadonlyMap<Value, Value>)];
    return Object.fromEntries(fields.map(([name, each]) => [textIn(name), jsonOf(each)]));
  }
  return Array.isArray(value) ? (value as readonly Value[]).map(jsonOf) : value;
}
