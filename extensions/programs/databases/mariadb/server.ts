import { MACHINE_CLOCK } from '../shared/clock/machine-clock.generated.ts';
import { SERVER_RUNTIME } from '../shared/clock/server-runtime.generated.ts';
import { ServerSupervisor } from '../shared/server-supervisor.ts';
import type { RoundInput, ServerProcess } from '../shared/server/server-process.ts';
import { AdminSession } from './admin-session.ts';

/**
 * Server options that keep the files small, since each run copies them, and avoid asynchronous work in the
 * Linux kernel.
 */
const SETTINGS = [
  'event-scheduler=disabled',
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

/** How far a starting server's clock is set back, in microseconds, because its startup takes virtual time. */
const START_MICROS = 5_000_000;

/**
 * Creates the supervisor that starts and removes servers with the given executable. A server that is not
 * simulated uses the real clock and checks no privileges.
 */
export function supervisorOf(server: string, isSimulated = true): ServerSupervisor {
  const pathOptions = ['datadir="$PWD/$name"', 'tmpdir="$PWD/$name"', 'socket="$PWD/$name.machine.socket"'];
  const user = process.getuid?.() === 0 ? ['user=root'] : [];
  const options = [
    ...pathOptions,
    ...user,
    ...SETTINGS,
    ...(isSimulated ? ['bind-address=0.0.0.0'] : ['skip-networking', 'skip-grant-tables']),
  ].map((option) => `--${option}`);
  return new ServerSupervisor({
    name: 'mariadb',
    programs: server,
    user: null,
    libraries: isSimulated ? [SERVER_RUNTIME, MACHINE_CLOCK] : [],
    prepare:
      'if [ -d "$name" ]; then :; elif [ -n "$source" ]; then cp -r "$source" "$name"; else mkdir "$name"; fi',
    // The template starts without any tables.
    command: `"$programs" --no-defaults ${options.join(' ')} $([ "$name" != template ] || echo --skip-grant-tables)`,
  });
}

/**
 * Starts a server on a copy of `source`, or restarts it on its own data, and advances its clock until it
 * accepts a session.
 */
export async function startServer(
  server: ServerProcess,
  { now, random }: RoundInput,
  source?: string,
): Promise<AdminSession> {
  try {
    await server.start({ now: now - START_MICROS, random }, source);
    return await AdminSession.open(server);
  } catch (error) {
    throw server.explainError(error);
  }
}
