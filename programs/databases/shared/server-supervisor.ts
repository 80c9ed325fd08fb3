import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { chownSync, mkdtempSync, statSync, writeFileSync } from 'node:fs';
import { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inflateRawSync } from 'node:zlib';

/** A kind of server, as the shell starts and ends it. */
export interface ServerKind {
  /** It stands in the names of temporary folders. */
  readonly name: string;
  /** The folder with its programs: `$programs` below. */
  readonly programs: string;
  /** As whom it runs; null: as the user who runs Lockstep. */
  readonly user: { readonly uid: number; readonly gid: number } | null;
  /** The libraries that it loads before all others, deflated, in Base64, by processor. */
  readonly libraries: readonly Readonly<Record<string, string>>[];
  /** False: `command` sets `LD_PRELOAD` itself, to the files `preloadedN.so`. */
  readonly preloads?: boolean;
  /** What is done before a start: the data are in the folder `$name`, and begin as those of `$source`, if there is any. */
  readonly prepare: string;
  /** What starts it. */
  readonly command: string;
}

/**
 * A shell that starts and ends servers, as it is told in lines. Its input ends with the thread that has started it, however that
 * ends: then nothing is left of them.
 */
const scriptOf = ({ prepare, command }: ServerKind): string => `
programs=$1
folder=$2
cd "$2" || exit
preloaded=$3
end() {
  # It may be about to start.
  until { read -r server <"$1.pid"; } 2>/dev/null; do
    if [ -e "$1.over" ] || [ ! -d "$folder" ]; then return; fi
    sleep 0.01
  done
  if [ "$2" = KILL ]; then
    kill -KILL "$server" 2>/dev/null
    return
  fi
  # What it has started itself is gone before it is. Others would have to clear up after a server that is killed, and in
  # containers nobody does. One that does not hear it is killed after a second.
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
        # Its number: \$\$ is that of the first shell.
        read -r process rest </proc/self/stat
        echo "$process" >"$name.pid"
        export LD_PRELOAD="$preloaded" LOCKSTEP_MACHINE="$PWD/$name.machine"
        exec ${command}
      ) >"$name.log" 2>&1 </dev/null
      if [ ! -e "$name.again" ]; then break; fi
      rm "$name.again" "$name.pid"
      # This is looked for last, and made before all servers are ended.
      if [ -e closed ]; then break; fi
    done
    : >"$name.over"
    case $name in template*) ;; *) rm -rf "$name" "$name.machine" "$name.pid" ;; esac
    echo "$name"
  ) &
done
: >closed
for name in $names; do if [ ! -e "$name.over" ]; then end "$name" QUIT; fi; done
wait
cd /
rm -rf "$2"
`;

/** The usual place, unless only root can use it, and the server runs as another user. */
function temporaryFolder(user: object | null): string {
  const isForAll = (statSync(tmpdir()).mode & 0o3) === 0o3;
  return user === null || isForAll ? tmpdir() : '/tmp';
}

/** Owns a temporary folder, and the servers in it. */
export class ServerSupervisor {
  readonly folder: string;
  readonly kind: ServerKind;
  private readonly shell: ChildProcess;
  private readonly ended = new Set<string>();
  private readonly endings = new Map<string, () => void>();

  constructor(kind: ServerKind) {
    const { name, programs, user } = kind;
    this.kind = kind;
    this.folder = mkdtempSync(join(temporaryFolder(user), `lockstep-${name}-`));
    const libraries = kind.libraries.map((library, at) => {
      const file = join(this.folder, `preloaded${at}.so`);
      writeFileSync(file, inflateRawSync(Buffer.from(library[process.arch] ?? '', 'base64')));
      return file;
    });
    if (user !== null) chownSync(this.folder, user.uid, user.gid);
    // In a session of its own, so that Ctrl-C does not end it before it has cleared up.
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
    this.shell.stdout?.on('data', (names: Buffer) => {
      for (const ended of String(names).split('\n')) {
        this.ended.add(ended);
        this.endings.get(ended)?.();
        this.endings.delete(ended);
      }
    });
    for (const stream of [this.shell.stdin, this.shell.stdout]) {
      // These are sockets: they do not keep Node from ending.
      if (stream instanceof Socket) stream.on('error', () => {}).unref();
    }
  }

  /** Starts a server on the data in this folder, which begin as those in `source`. `ended`: is called when it has ended. */
  start(name: string, ended?: () => void, source = ''): void {
    if (ended !== undefined) this.endings.set(name, ended);
    this.shell.stdin?.write(`start ${name} ${source}\n`);
  }

  /** Kills a server, and starts it again on what it has written. */
  restart(name: string): void {
    this.shell.stdin?.write(`restart ${name}\n`);
  }

  /** Ends a server at once, and removes its data. */
  end(name: string): void {
    this.shell.stdin?.write(`end ${name}\n`);
  }

  /** Ends all its servers, and removes the folder. */
  close(): void {
    this.shell.stdin?.end();
  }

  hasEnded(name: string): boolean {
    return this.ended.has(name);
  }
}
