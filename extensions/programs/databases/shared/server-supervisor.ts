import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { chownSync, writeFileSync } from 'node:fs';
import { Socket } from 'node:net';
import { join } from 'node:path';
import { inflateRawSync } from 'node:zlib';
import { ProgramError } from '../../../../platform/programs/program-error.ts';
import { Deadline, lastLines } from './deadline.ts';
import type { MachineFile } from './machine-file.ts';
import { createServerFolder } from './server-folder.ts';
import type { ServerUser } from './server-folder.ts';

/** Describes how the supervisor's shell script launches one kind of server. */
export interface ServerKind {
  /** The name of the kind, which is used in the names of temporary folders. */
  readonly name: string;
  /** The path of the server's executable or of its folder, available to the commands as `$programs`. */
  readonly programs: string;
  /** The user that the server runs as, or null for the user who runs Lockstep. */
  readonly user: ServerUser | null;
  /** The libraries to preload, each deflated, in Base64 and keyed by CPU architecture. */
  readonly libraries: readonly Readonly<Record<string, string>>[];
  /**
   * Whether the supervisor sets `LD_PRELOAD`. If false, `command` must set it to the files `preloadedN.so`.
   * Default: true.
   */
  readonly preloads?: boolean;
  /**
   * The shell commands that run before each start. The data belongs in the folder `$name`, and is initially
   * copied from `$source`, if there is one.
   */
  readonly prepare: string;
  /** The shell command that starts the server. */
  readonly command: string;
}

/**
 * Returns the shell script that starts and stops servers, reading one command per line. Its input closes when
 * the thread that started it ends, for whatever reason, and it then removes all servers and their files.
 *
 * The commands are `start NAME SOURCE`, `restart NAME` and `end NAME`. Each server is run by a background
 * subshell, which prints the server's name once it has exited for good. The main loop and these subshells
 * communicate through files in the temporary folder:
 *
 * - `NAME.pid` holds the pid of the server's current process. It is absent while the server is about to start.
 * - `NAME.again` requests a restart: when the process exits, the subshell starts it again on the same data.
 * - `NAME.over` records that the server has exited and will not be restarted.
 * - `closed` records that the script's input has closed, so that no server may be restarted any more.
 *
 * The folder `NAME` holds the server's data, `NAME.log` its output, and `NAME.machine` the clock and random seed
 * that it shares with the simulator. The data is deleted when the server has exited for good, unless its name
 * begins with `template`. Such a server only builds the data from which other servers are copied, so its data
 * stays until the whole temporary folder is removed.
 */
const scriptOf = ({ prepare, command }: ServerKind): string => `
programs=$1
folder=$2
cd "$2" || exit
preloaded=$3
# Stops the server named by the first argument. The second argument is KILL or QUIT.
end() {
  # A starting server has no pid file yet. Wait for that file, unless the server or the folder is already gone.
  until { read -r server <"$1.pid"; } 2>/dev/null; do
    if [ -e "$1.over" ] || [ ! -d "$folder" ]; then return; fi
    sleep 0.01
  done
  if [ "$2" = KILL ]; then
    kill -KILL "$server" 2>/dev/null
    return
  fi
  # SIGQUIT lets the server end and reap its child processes before it exits. After SIGKILL, the init process would have
  # to reap them, and in many containers it does not. A server that is still running after a second is killed.
  kill -QUIT "$server" 2>/dev/null
  (
    for left in 9 8 7 6 5 4 3 2 1 0; do
      if [ -e "$1.over" ]; then exit; fi
      sleep 0.1
    done
    kill -KILL "$server" 2>/dev/null
  ) &
}
names=
while read -r order name source; do
  case $order in
    restart)
      # The marker must exist before the server exits, which is when its subshell checks for it.
      : >"$name.again"
      end "$name" KILL
      continue
      ;;
    end)
      end "$name" QUIT
      continue
      ;;
  esac
  names="$names $name"
  (
    while :; do
      ${prepare}
      (
        # Read the pid of this subshell, which exec passes on to the server. \$\$ would be the pid of the main shell.
        read -r process rest </proc/self/stat
        echo "$process" >"$name.pid"
        export LD_PRELOAD="$preloaded" LOCKSTEP_MACHINE="$PWD/$name.machine"
        exec ${command}
      ) >"$name.log" 2>&1 </dev/null
      if [ ! -e "$name.again" ]; then break; fi
      rm "$name.again" "$name.pid"
      # The main shell creates the file closed before it ends all servers, and it is checked here after the old pid file
      # is gone. So either this loop stops, or the main shell waits for the new pid and ends the restarted server.
      if [ -e closed ]; then break; fi
    done
    : >"$name.over"
    # The data of a template outlives its server, because other servers start from copies of it.
    case $name in template*) ;; *) rm -rf "$name" "$name.machine" "$name.pid" ;; esac
    echo "$name"
  ) &
done
# The input has closed: prevent restarts, end the remaining servers, and remove the folder.
: >closed
for name in $names; do if [ ! -e "$name.over" ]; then end "$name" QUIT; fi; done
wait
cd /
rm -rf "$2"
`;

/** The interval at which a starting server is checked for its preloaded libraries, in milliseconds. */
const PRELOAD_CHECK_MS = 200;

/** Owns a temporary folder, and starts and stops the servers in it. */
export class ServerSupervisor {
  readonly folder: string;
  readonly kind: ServerKind;
  private readonly shell: ChildProcess;
  /** The reason for which the shell could not be started, or null. */
  private failure: string | null = null;
  /** The names of the servers that have exited for good. */
  private readonly ended = new Set<string>();
  /** For each server that has not exited yet, the callback that was passed to {@link start}, if any. */
  private readonly endings = new Map<string, () => void>();

  constructor(kind: ServerKind) {
    const { name, programs, user } = kind;
    this.kind = kind;
    this.folder = createServerFolder(`lockstep-${name}-`, user);
    const libraries = kind.libraries.map((library, at) => {
      const file = join(this.folder, `preloaded${at}.so`);
      writeFileSync(file, inflateRawSync(Buffer.from(library[process.arch] ?? '', 'base64')));
      return file;
    });
    if (user !== null) chownSync(this.folder, user.uid, user.gid);
    // The shell runs in its own session, so that Ctrl-C does not end it before it has cleaned up.
    const values = [
      `lockstep-${name}`,
      programs,
      this.folder,
      kind.preloads === false ? '' : libraries.join(':'),
    ];
    this.shell = spawn('/bin/sh', ['-c', scriptOf(kind), ...values], {
      ...user,
      cwd: '/',
      detached: true,
      env: { PATH: process.env['PATH'], TZ: 'UTC', LC_ALL: 'C' },
      stdio: ['pipe', 'pipe', 'ignore'],
    });
    this.shell.unref();
    this.shell.on('error', (error) => {
      this.failure = error.message;
      for (const ended of this.endings.values()) ended();
    });
    this.shell.stdout?.on('data', (names: Buffer) => {
      for (const ended of String(names).split('\n')) {
        this.ended.add(ended);
        this.endings.get(ended)?.();
        this.endings.delete(ended);
      }
    });
    for (const stream of [this.shell.stdin, this.shell.stdout]) {
      // These streams are sockets, and must not keep Node from exiting.
      if (stream instanceof Socket) stream.on('error', () => {}).unref();
    }
  }

  /**
   * Starts the server `name`, with its data initially copied from `source`. `ended` is called when it has
   * exited.
   */
  start(name: string, ended?: () => void, source = ''): void {
    if (ended !== undefined) this.endings.set(name, ended);
    if (this.failure !== null) ended?.();
    this.shell.stdin?.write(`start ${name} ${source}\n`);
  }

  /** Kills a server, and restarts it on the data that it has written. */
  restart(name: string): void {
    this.shell.stdin?.write(`restart ${name}\n`);
  }

  /** Stops a server immediately, and removes its data unless its name begins with `template`. */
  end(name: string): void {
    this.shell.stdin?.write(`end ${name}\n`);
  }

  /** Stops all servers, and removes the temporary folder. */
  close(): void {
    this.shell.stdin?.end();
  }

  hasEnded(name: string): boolean {
    return this.ended.has(name) || this.failure !== null;
  }

  /** Returns the path of the file that holds a server's output. */
  logOf(name: string): string {
    return join(this.folder, `${name}.log`);
  }

  /** Returns the last lines of a server's output, or the reason for which no server can be started. */
  outputOf(name: string): readonly string[] {
    return this.failure === null ? lastLines(this.logOf(name)) : [this.failure];
  }

  /** Starts the time limit of a wait for a server. `failure` completes its message: `has not started`. */
  deadline(name: string, failure: string, factor?: number): Deadline {
    return new Deadline(`the ${this.kind.name} server ${failure}`, this.logOf(name), factor);
  }

  /**
   * Waits until a simulated server has `started`, and verifies that it has loaded the preloaded libraries. Without them,
   * it would run on the real clock, and never report to the simulator.
   *
   * @throws {ProgramError} if it runs without them
   */
  async expectPreloaded<T>(name: string, machine: MachineFile, started: Promise<T>): Promise<T> {
    const notLoaded = (): ProgramError =>
      new ProgramError(
        `the ${this.kind.name} server in ${this.kind.programs} has not loaded Lockstep's libraries from ${this.folder}. It must be linked dynamically, and must not be setuid, have file capabilities or be confined by a snap or AppArmor. Its log:\n${this.outputOf(name).join('\n')}`,
        null,
      );
    let timer: NodeJS.Timeout | undefined;
    const watched = new Promise<never>((_resolve, reject) => {
      // The libraries are loaded before the server can write anything.
      timer = setInterval(() => {
        if (this.outputOf(name).length > 0 && !machine.isLoaded) reject(notLoaded());
      }, PRELOAD_CHECK_MS).unref();
    });
    try {
      const result = await Promise.race([started, watched]);
      if (!machine.isLoaded && !this.hasEnded(name)) throw notLoaded();
      return result;
    } finally {
      clearInterval(timer);
    }
  }
}
