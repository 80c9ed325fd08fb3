import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { MACHINE_CLOCK } from '../shared/clock/machine-clock.generated.ts';
import { SERVER_THREADS } from '../shared/clock/server-threads.generated.ts';
import { ServerSupervisor } from '../shared/server-supervisor.ts';
import { MachineFile } from '../shared/machine-file.ts';
import { AdminSession } from './admin-session.ts';
import { ServerThreads } from './server-threads.ts';

/** Small files, which each run copies; and no work that Linux does beside the server's threads. */
const SETTINGS = [
  'skip-networking',
  'event-scheduler=disabled',
  'skip-name-resolve',
  'skip-stack-trace',
  'character-set-server=utf8mb4',
  'innodb-use-native-aio=0',
  'innodb-flush-method=fsync',
  'innodb-doublewrite=0',
  'innodb-buffer-pool-size=32M',
  'innodb-buffer-pool-dump-at-shutdown=0',
  'innodb-buffer-pool-load-at-startup=0',
  'innodb-log-file-size=8M',
  'innodb-log-buffer-size=2M',
  'innodb-data-file-path=ibdata1:6M:autoextend',
  'innodb-temp-data-file-path=ibtmp1:3M:autoextend',
  'innodb-autoextend-increment=1',
  'innodb-undo-tablespaces=0',
  'table-open-cache=200',
  'table-open-cache-instances=1',
  'key-buffer-size=1M',
  'aria-pagecache-buffer-size=4M',
];

/** A server begins so long before the time at which it is needed: its start takes some of its time. */
const START_MICROS = 5_000_000;

/** Starts the servers at this path, and removes them. One that is not simulated has the real clock, and checks no privileges. */
export function supervisorOf(server: string, isSimulated = true): ServerSupervisor {
  const places = ['datadir="$PWD/$name"', 'tmpdir="$PWD/$name"', 'socket="$PWD/$name.machine.socket"'];
  const user = process.getuid?.() === 0 ? ['user=root'] : [];
  const options = [...places, ...user, ...SETTINGS, ...(isSimulated ? [] : ['skip-grant-tables'])].map(
    (option) => `--${option}`,
  );
  return new ServerSupervisor({
    name: 'mariadb',
    programs: server,
    user: null,
    libraries: isSimulated ? [SERVER_THREADS, MACHINE_CLOCK] : [],
    prepare:
      'if [ -d "$name" ]; then :; elif [ -n "$source" ]; then cp -r "$source" "$name"; else mkdir "$name"; fi',
    // The template starts without any tables.
    command: `"$programs" --no-defaults ${options.join(' ')} $([ "$name" != template ] || echo --skip-grant-tables)`,
  });
}

/** The clock of a machine, in microseconds since 1970, and what its next random numbers follow from. */
export interface Moment {
  readonly now: number;
  readonly random: number;
}

/** A server, and the data that it keeps through crashes. */
export class MariaServer {
  readonly threads: ServerThreads;
  /** Where its data are. */
  readonly folder: string;
  private readonly supervisor: ServerSupervisor;
  private readonly name: string;
  private readonly machine: MachineFile;
  private moment: Moment = { now: 0, random: 0 };
  private hasStarted = false;

  private constructor(supervisor: ServerSupervisor, name: string, threads: ServerThreads) {
    this.supervisor = supervisor;
    this.name = name;
    this.threads = threads;
    this.folder = join(supervisor.folder, name);
    this.machine = new MachineFile(`${this.folder}.machine`);
  }

  static async named(supervisor: ServerSupervisor, name: string): Promise<MariaServer> {
    return new MariaServer(
      supervisor,
      name,
      await ServerThreads.at(join(supervisor.folder, `${name}.machine.rounds`)),
    );
  }

  /** Starts it on a copy of these data; or kills it, and starts it again on what it has written. */
  async start({ now, random }: Moment, source?: string): Promise<AdminSession> {
    const { supervisor, name, threads } = this;
    this.set({ now: now - START_MICROS, random });
    if (this.hasStarted) supervisor.restart(name);
    else supervisor.start(name, () => threads.end(), source);
    this.hasStarted = true;
    try {
      await threads.begin();
      return await AdminSession.open(this);
    } catch (error) {
      throw this.explained(error);
    }
  }

  set({ now, random }: Moment): void {
    this.moment = { now, random };
    this.machine.set(now, random);
  }

  /** How far {@link wait} would advance the clock. */
  get microsUntilDue(): number {
    return Math.max(0, (this.threads.due ?? 0) - this.moment.now);
  }

  /** Lets time pass until the server has something to do. */
  async wait(): Promise<void> {
    const { due } = this.threads;
    if (due === null) throw new Error('the server hangs');
    this.set({ ...this.moment, now: due });
    await this.threads.run();
  }

  /** The error with the last words of the server, if that has ended. */
  explained(error: unknown): unknown {
    if (!this.threads.hasEnded) return error;
    const said = readFileSync(`${this.folder}.log`, 'utf8').trim().split('\n').slice(-20).join('\n');
    return new Error(`the MariaDB server ${this.supervisor.kind.programs} has exited: ${said}`);
  }

  /** Ends it in good order, so that its data can be copied. */
  async shutDown(session: AdminSession): Promise<void> {
    try {
      await session.expect('set global innodb_fast_shutdown = 0');
      await session.send('shutdown');
      for (;;) await this.wait();
    } catch (error) {
      if (!this.threads.hasEnded) throw error;
    }
    this.machine.close();
  }

  /** Ends it at once. */
  end(): void {
    this.threads.end();
    this.machine.close();
    this.supervisor.end(this.name);
  }
}
