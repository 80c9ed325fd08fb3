import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { START_OF_RUN } from '../../../../sim/format/text/run-times.ts';
import { MACHINE_CLOCK } from '../shared/clock/machine-clock.generated.ts';
import { EVENT_LOOP } from '../shared/clock/event-loop.generated.ts';
import { ServerSupervisor } from '../shared/server-supervisor.ts';
import { MachineFile } from '../shared/machine-file.ts';
import type { AppendFsync } from './append-only-file.ts';
import { CommandTable } from './commands.ts';
import { EventLoop } from './event-loop.ts';
import type { Connection } from './event-loop.ts';
import { findRedisServer } from './installation.ts';
import { StateObserver } from './state-observer.ts';
import { parseValue } from './protocol.ts';

/**
 * Server settings that disable all work outside the event loop. The simulated disk decides what is durable.
 */
const SETTINGS = `
port 0
unixsocket redis
save ""
auto-aof-rewrite-percentage 0
`;

/** Options for starting a Redis server. */
interface StartOptions {
  /** The machine's clock, in microseconds since the Unix epoch. */
  readonly now: number;
  /** The seed of the server's random numbers. */
  readonly random: number;
  /** The sync policy of the append-only file, or `false` for no such file. */
  readonly appendOnly: AppendFsync | false;
  /** The initial files in the server's folder, by name. A null or empty buffer creates no file. */
  readonly files: Readonly<Record<string, Buffer | null>>;
}

/** Starts Redis servers, and cleans up their processes and files. */
export class RedisServerFactory {
  /** The table of the commands that the servers support. */
  commands = new CommandTable(null);
  private readonly supervisor: ServerSupervisor;
  private started = 0;

  private constructor() {
    this.supervisor = new ServerSupervisor({
      name: 'redis',
      programs: findRedisServer(),
      user: null,
      libraries: [EVENT_LOOP, MACHINE_CLOCK],
      prepare: '',
      command: '"$programs" "$PWD/$name/redis.conf"',
    });
  }

  /**
   * Probes the installed server for its commands, and validates the `state` commands.
   *
   * @throws {Error} if there is no server on this machine, or it rejects a state command
   */
  static async open(state: Readonly<Record<string, string>>): Promise<RedisServerFactory> {
    const servers = new RedisServerFactory();
    const server = await servers.start({
      now: START_OF_RUN * 1000,
      random: 1,
      appendOnly: false,
      files: {},
    });
    try {
      const connection = await server.connect();
      connection.send(Buffer.from('COMMAND\r\n'));
      await server.run();
      servers.commands = new CommandTable(parseValue(connection.take(), 0)?.value ?? null);
      await new StateObserver(server, state, servers.commands).refresh();
    } finally {
      server.end();
    }
    return servers;
  }

  /** Starts a new server and waits until it is ready. */
  async start({ now, random, appendOnly, files }: StartOptions): Promise<RedisServer> {
    const { supervisor } = this;
    this.started += 1;
    const name = `run${this.started}`;
    const folder = join(supervisor.folder, name);
    mkdirSync(folder);
    // With appendfsync always, the server exits when it cannot write.
    const fsync = appendOnly === 'always' ? 'always' : 'no';
    const appending = `appendonly ${appendOnly === false ? 'no' : 'yes'}\nappendfsync ${fsync}\n`;
    writeFileSync(join(folder, 'redis.conf'), `${SETTINGS}dir ${folder}\n${appending}`);
    for (const [file, data] of Object.entries(files)) {
      if (data !== null && data.length > 0) writeFileSync(join(folder, file), data);
    }
    const machine = new MachineFile(`${folder}.machine`);
    machine.set(now, random);
    const loop = await EventLoop.listen(join(folder, 'loop'), () =>
      supervisor.deadline(name, 'has not become idle'),
    );
    supervisor.start(name, () => loop.end());
    if (await supervisor.expectPreloaded(name, machine, loop.waitUntilStarted()))
      return new RedisServer(folder, machine, loop, () => supervisor.end(name));
    const output = supervisor.outputOf(name).join('\n');
    throw new Error(`the Redis server ${supervisor.kind.programs} does not start: ${output}`);
  }
}

/** A running Redis server process. */
export class RedisServer {
  /** The path of the server's data directory. */
  readonly folder: string;
  readonly machine: MachineFile;
  private readonly loop: EventLoop;
  private readonly kill: () => void;

  constructor(folder: string, machine: MachineFile, loop: EventLoop, kill: () => void) {
    this.folder = folder;
    this.machine = machine;
    this.loop = loop;
    this.kill = kill;
  }

  connect(): Promise<Connection> {
    return this.loop.connect(join(this.folder, 'redis'));
  }

  /** Lets the server process its pending input. Resolves when it is idle. */
  run(): Promise<void> {
    return this.loop.run();
  }

  /** Whether the server has exited by itself. */
  get hasEnded(): boolean {
    return this.loop.hasEnded;
  }

  /** The milliseconds until the server's next timer, or -1 if it has none. */
  get wait(): number {
    return this.loop.wait;
  }

  /** Saves the server's data and returns the RDB file. */
  async snapshot(): Promise<Buffer> {
    const connection = await this.connect();
    connection.send(Buffer.from('SAVE\r\n'));
    await this.run();
    return readFileSync(join(this.folder, 'dump.rdb'));
  }

  end(): void {
    this.kill();
    this.loop.close();
    this.machine.close();
  }
}
