import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { closeSync, mkdirSync, openSync, readSync, writeFileSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import type { Duplex } from 'node:stream';
import { inflateRawSync } from 'node:zlib';
import { START_OF_RUN } from '../../../../../sim/format/text/run-times.ts';
import { watchForIdleness } from './idle-processes.ts';
import { ProgramError } from '../../../../../platform/programs/program-error.ts';
import type { View } from '../../../view/view.ts';
import { MIGRATION_PROCESS } from '../clock/migration-process.generated.ts';

/**
 * The byte offsets of the fields in the file that the simulator shares with sandboxed processes. They must
 * match `clock/migration-process.c`.
 */
const [NOW, PORT, USE_LANDLOCK, CONFINEMENT, REFUSED_PORT, SOCKET, TEMPORARY, RUNS_TESTS, FLAGS] = [
  0, 8, 12, 16, 20, 24, 132, 240, 244,
];
const PORTS = 65_536;
const [ROUTES, SIZE] = [FLAGS + PORTS, FLAGS + 3 * PORTS];
/**
 * The shared file has a byte of flags for each TCP port. `LISTENS` masks the bits that are set if a sandboxed
 * process has listened on the port, and `WAS_REFUSED` is the value if a connection to it was refused.
 */
const [LISTENS, WAS_REFUSED] = [3, 4];
const CONFINEMENTS = [null, 'landlock', 'seccomp', 'library'] as const;

/** A migration's clock starts an hour before the runs, so its timestamps lie in their past. */
const START_MICROS = (START_OF_RUN - 3_600_000) * 1000;
const MAX_OUTPUT_CHARS = 4000;

/**
 * A shell script that runs "$@" only if the preloaded library and a filter of the kernel are active. It kills the process group when
 * standard input closes, which also happens when Lockstep is killed.
 */
const WRAPPER = `
case $(od -An -j${CONFINEMENT} -N1 -tu1 "$LOCKSTEP_MIGRATION") in *[12]) ;; *) exit ;; esac
exec 9<&0 </dev/null
(read -r line <&9; kill -KILL 0) >/dev/null 2>&1 3<&- 4<&- &
exec "$@" 9<&-`;

/** The only addresses that a process in the sandbox reaches. */
export interface GatewayAddress {
  readonly port: number;
  readonly socket: string;
}

/** A process to start in the sandbox. */
export interface SandboxLaunch {
  readonly argv: readonly string[];
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly timeoutMs: number;
  /** Called with an extra pipe to the process, which is its file descriptor 3. Without this callback, there is none. */
  readonly serve?: (channel: Duplex) => void;
  /** Receives the process's standard output and standard error. */
  readonly onOutput?: (text: string) => void;
  /** Ends the command once it has neither printed nor computed anything for this long. Default: never. */
  readonly maxIdleMs?: () => number;
  /** Kills the process when aborted. */
  readonly signal?: AbortSignal;
}

/** The result of a sandboxed process. */
export interface SandboxResult {
  /** A description of the failure, or null if the process succeeded. */
  readonly failure: string | null;
  /** The exit code, or null if a signal ended the process. */
  readonly exitCode: number | null;
  /** Whether it was ended because it was idle, which is no failure. */
  readonly wasIdle: boolean;
  /** The last part of the process's standard output and standard error. */
  readonly output: string;
}

/** Runs real processes in a view, whose connections all go to one gateway, with a repeatable clock and repeatable random numbers. */
export class Sandbox {
  readonly view: View;
  readonly folder: string;
  private readonly file: number;
  private readonly env: Readonly<Record<string, string>>;
  private now = START_MICROS;
  /** Notes that the command which was started last is not idle. */
  touch: () => void = () => {};

  /**
   * Creates a sandbox in the `folder` that its view shares. With `useLandlock` false, it behaves as on a kernel without
   * Landlock.
   */
  constructor(view: View, folder: string, gateway: GatewayAddress, useLandlock = true) {
    const [library, shared, temporary] = ['preloaded.so', 'shared', 'tmp'].map((name) =>
      join(folder, name),
    ) as [string, string, string];
    const compiled = (MIGRATION_PROCESS as Readonly<Record<string, string>>)[process.arch] ?? '';
    writeFileSync(library, inflateRawSync(Buffer.from(compiled, 'base64')));
    mkdirSync(temporary);
    const bytes = Buffer.alloc(SIZE);
    bytes.writeBigInt64LE(BigInt(this.now), NOW);
    bytes.writeInt32LE(gateway.port, PORT);
    bytes.writeInt32LE(Number(useLandlock), USE_LANDLOCK);
    bytes.write(gateway.socket, SOCKET, TEMPORARY - SOCKET - 1);
    bytes.write(`${temporary}/`, TEMPORARY, RUNS_TESTS - TEMPORARY - 1);
    writeFileSync(shared, bytes);
    this.view = view;
    this.folder = folder;
    this.file = openSync(shared, 'r+');
    this.env = { LD_PRELOAD: library, LOCKSTEP_MIGRATION: shared, TMPDIR: temporary };
  }

  /**
   * The mechanism that keeps statically linked programs away from other servers. It is `library` if the
   * kernel offers none, and null before a process has run.
   */
  get confinement(): (typeof CONFINEMENTS)[number] {
    return CONFINEMENTS[this.read(CONFINEMENT)] ?? null;
  }

  /**
   * The port of the last connection that was refused because it is not a database port, or 0 if there was
   * none.
   */
  get refusedPort(): number {
    return this.read(REFUSED_PORT);
  }

  /** Sends the connections to each of these ports to a gateway's port. */
  route(routes: ReadonlyMap<number, number>): void {
    const bytes = Buffer.alloc(SIZE - ROUTES);
    for (const [port, gateway] of routes) bytes.writeUInt16LE(gateway, 2 * port);
    writeSync(this.file, bytes, 0, bytes.length, ROUTES);
  }

  /**
   * Configures the sandbox for a project's tests: the clock and random numbers are real, and its processes
   * can reach each other's servers. `routes` maps the ports that clients use to gateway ports. All other
   * connections are refused.
   */
  routeTests(routes: ReadonlyMap<number, number>): void {
    const bytes = Buffer.alloc(ROUTES - RUNS_TESTS);
    bytes.writeInt32LE(1);
    writeSync(this.file, bytes, 0, bytes.length, RUNS_TESTS);
    this.route(routes);
    // Landlock needs all ports in advance, and tests choose theirs as they run.
    writeSync(this.file, Buffer.alloc(4), 0, 4, USE_LANDLOCK);
  }

  /**
   * Returns the ports on which tests have listened, and those to which a connection was refused, since
   * {@link routeTests}.
   */
  ports(): { readonly listening: readonly number[]; readonly refused: readonly number[] } {
    const flags = Buffer.alloc(PORTS);
    readSync(this.file, flags, 0, PORTS, FLAGS);
    const [listening, refused]: [number[], number[]] = [[], []];
    flags.forEach((flag, port) => {
      if ((flag & LISTENS) !== 0) listening.push(port);
      else if (flag === WAS_REFUSED) refused.push(port);
    });
    return { listening, refused };
  }

  /** Advances the clock of the sandboxed processes by one millisecond. */
  tick(): void {
    this.now += 1000;
    const bytes = Buffer.alloc(8);
    bytes.writeBigInt64LE(BigInt(this.now));
    writeSync(this.file, bytes, 0, bytes.length, NOW);
  }

  /**
   * Runs a process in the sandbox until it exits or times out.
   *
   * @throws {ProgramError} if the library cannot be loaded or the kernel has no seccomp, in which case nothing was run
   */
  async run({
    argv,
    cwd,
    env,
    timeoutMs,
    serve,
    onOutput,
    maxIdleMs = () => Infinity,
    signal: abort,
  }: SandboxLaunch): Promise<SandboxResult> {
    // The library confines the first process that finds this unset.
    writeSync(this.file, Buffer.alloc(4), 0, 4, CONFINEMENT);
    const child = this.view.spawn(['/bin/sh', '-c', WRAPPER, 'lockstep-migrate', ...argv], {
      cwd,
      env: { ...env, ...this.env },
      detached: true,
      stdio: Array.from({ length: serve === undefined ? 3 : 4 }, () => 'pipe' as const),
    }) as ChildProcessWithoutNullStreams;
    let [output, wasIdle] = ['', false];
    const idleness = watchForIdleness(child.pid ?? 0, maxIdleMs, () => {
      wasIdle = true;
      child.stdin.destroy();
    });
    this.touch = idleness.touch;
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding('utf8').on('data', (text: string) => {
        output = (output + text).slice(-MAX_OUTPUT_CHARS);
        idleness.touch();
        onOutput?.(text);
      });
    serve?.(child.stdio[3] as Duplex);
    let failure: string | null = null;
    const timer = setTimeout(() => {
      failure = `no exit within ${timeoutMs / 1000} s`;
      child.stdin.destroy();
    }, timeoutMs);
    abort?.addEventListener('abort', () => child.stdin.destroy());
    child.once('exit', (code, signal) => {
      if (code !== 0 && !wasIdle) failure ??= code === null ? `killed by ${signal}` : `exit code ${code}`;
      child.stdin.destroy();
      // A daemon that has left the process group may hold the pipes open.
      setTimeout(() => child.stdio.forEach((stream) => stream?.destroy()), 1000).unref();
    });
    await new Promise((resolve, reject) => child.once('close', resolve).once('error', reject)).finally(() => {
      clearTimeout(timer);
      idleness.stop();
    });
    if (this.confinement === null)
      throw new ProgramError(
        `the command was not run: the library that keeps it from other databases cannot be loaded from ${this.env['LD_PRELOAD']}. Set TMPDIR to a folder that allows executables. ${output.trim()}`,
        null,
      );
    if (this.confinement === 'library')
      throw new ProgramError(
        "the command was not run: this kernel has no seccomp filters, which keep statically linked tools from other databases. If this is an emulated container, use an image for the machine's own processor.",
        null,
      );
    return { failure, exitCode: child.exitCode, wasIdle, output: output.trim() };
  }

  close(): void {
    closeSync(this.file);
  }

  private read(offset: number): number {
    const bytes = Buffer.alloc(4);
    readSync(this.file, bytes, 0, bytes.length, offset);
    return bytes.readInt32LE();
  }
}
