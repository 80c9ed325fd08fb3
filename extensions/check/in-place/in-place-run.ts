import { existsSync, readFileSync, rmSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { createServerFolder, openView } from '../../programs/api/sandbox.ts';
import type { View } from '../../programs/api/sandbox.ts';
import { CommandError, messageOf } from '../../../runner/host/command-error.ts';
import type { Host } from '../../../runner/host/host.ts';
import type { TestFileEvent } from '../agent/messages/messages.ts';
import { layerFolderIn, writeAgentFiles } from './command/agent-files.ts';
import { AllowedServers } from './command/allowed-servers.ts';
import { DamagedProcesses } from './command/damaged-processes.ts';
import type { Stall } from './command/damaged-processes.ts';
import { SilenceWatch } from './command/silence-watch.ts';
import { TestCommand } from './command/test-command.ts';
import { Refusal } from './databases/database-server.ts';
import { DatabaseServers } from './databases/database-servers.ts';
import type { DatabaseOptions } from './databases/database-servers.ts';
import type { RequestListener } from './experiments/observation.ts';
import { RequestWatcher } from './experiments/request-watcher.ts';
import { readRefusedServers } from './command/refused-servers.ts';
import { Hub } from './hub/hub.ts';
import type { HubOwner, RequestHandler } from './hub/hub.ts';
import type { Workspace } from './hub/workspace.ts';

const POLL_MS = 100;

/** When a test command is ended, and who learns of its progress. */
export interface RunOptions {
  readonly maxSilenceMs: number;
  /** The hosts, servers and sockets outside the view that the tests may use. */
  readonly allowed: readonly string[];
  /** Whether the command may take any time before its first request. */
  readonly mayStartSlowly: boolean;
  isStopped(this: void): boolean;
  onOutput(this: void, text: string): void;
  /** Reports a damaged process that has just been ended. */
  onStall(this: void, stall: Stall): void;
}

/** The outcome of running a test command. */
export interface RunEnd {
  /** A description of the command's exit, such as `exit code 1`, or null if Lockstep has ended it. */
  readonly exit: string | null;
  /** Whether Lockstep has ended the command after the longest allowed silence, although it had work left. */
  readonly hasTimedOut: boolean;
  /** The end of the output. */
  readonly output: string;
  readonly testFiles: readonly TestFileEvent[];
  readonly hasSeenDatabase: boolean;
  /** One sentence for each database server to which a connection has failed. */
  readonly connectionErrors: readonly string[];
  /** The servers to which every connection was refused. */
  readonly refusedServers: readonly string[];
  /** The local ports of the servers that may hold an original. */
  readonly databasePorts: readonly number[];
  /** The limitations of this check, each as a line for the report. */
  readonly notes: readonly string[];
  /** A {@link Refusal} or an internal error, if one has stopped the run. */
  readonly failure: { readonly error: unknown } | null;
}

/** One run of a test command in a view of its own, with agents in its processes, from the start of the hub to the removal of the copies. */
export class InPlaceRun implements HubOwner {
  readonly databases: DatabaseServers;
  /** What the user must know about their data. It is set when the run has ended. */
  warnings: readonly string[] = [];
  private readonly listener: RequestListener;
  private readonly host: Host;
  private readonly hub: Hub;
  private readonly watchers: RequestWatcher[] = [];
  private readonly notes = new Set<string>();
  /** The first error passed to `failed`. `supervise` sees it at its next poll, and ends the run. */
  private failure: RunEnd['failure'] = null;
  /** The last id given to a request or an experiment. `supervise` takes any change for progress. */
  private lastId = 0;

  constructor(listener: RequestListener, options: DatabaseOptions, host: Host) {
    this.listener = listener;
    this.host = host;
    this.databases = new DatabaseServers(options, host.environment);
    this.hub = new Hub(this);
  }

  handlerFor(workspace: Workspace): RequestHandler {
    const watcher = new RequestWatcher(workspace, {
      listener: this.listener,
      token: this.hub.token,
      nextId: () => (this.lastId += 1),
    });
    this.watchers.push(watcher);
    return watcher;
  }

  note(text: string): void {
    this.notes.add(text);
  }

  failed(error: unknown): void {
    this.failure ??= { error };
  }

  /**
   * Runs a shell command until it ends, has been silent for too long, or `isStopped` returns true. It is
   * called once. The databases are cleaned up only after the experiments in progress, which still restore
   * their data.
   */
  async run(line: string, options: RunOptions): Promise<RunEnd> {
    const { hub, host } = this;
    const folder = createAgentFolder();
    hub.layerFolder = layerFolderIn(folder);
    const { allowed } = options;
    const servers = new AllowedServers([...allowed, ...this.databases.disposableServers(line)]);
    let command: TestCommand | undefined;
    let view: View | undefined;
    try {
      const { sockets, hosts } = servers;
      view = hub.view = await openView({ folder, directory: host.directory, sockets, hosts }).catch(
        asCommandError,
      );
      await servers.forwardInto(view);
      const { settings, environment } = await writeAgentFiles(
        folder,
        {
          ...(await hub.start()),
          token: hub.token,
          isDisposable: this.databases.isDisposable,
          hasView: view.isThrowaway,
          allowed,
        },
        host,
      );
      const { args, env } = await hub.redirectShell({ args: [line], env: environment });
      command = new TestCommand(view, args.join(' '), host.directory, env, (text) => {
        try {
          options.onOutput(text);
        } catch (error) {
          this.failed(error);
        }
      });
      const { exit, hasTimedOut } = await this.supervise(command, settings.refusalFile, options);
      command.kill();
      return {
        exit,
        hasTimedOut,
        output: command.output.tail,
        testFiles: hub.testFiles,
        hasSeenDatabase: hub.hasSeenDatabase,
        connectionErrors: Array.from(
          hub.connectionErrors,
          ([address, reason]) => `A connection to ${address} has failed: ${reason}.`,
        ),
        refusedServers: await readRefusedServers(settings, view),
        databasePorts: this.databases.localPorts(line),
        notes: [...this.notes],
        failure: this.failure,
      };
    } finally {
      command?.kill();
      hub.close();
      await Promise.all([servers.close(), view?.close()]);
      while (this.isExperimenting) await sleep(POLL_MS);
      this.warnings = await this.databases.finish();
      rmSync(folder, { recursive: true, force: true });
    }
  }

  private get isExperimenting(): boolean {
    return this.watchers.some(({ isHolding }) => isHolding);
  }

  private async supervise(
    command: TestCommand,
    refusalFile: string,
    { maxSilenceMs, mayStartSlowly, isStopped, onStall }: RunOptions,
  ): Promise<Pick<RunEnd, 'exit' | 'hasTimedOut'>> {
    const damaged = new DamagedProcesses(command, this.hub.agents, (stall) => {
      // The remaining processes get the whole time to react.
      silence = watchSilence();
      onStall(stall);
    });
    const watchSilence = (): SilenceWatch => new SilenceWatch(command, damaged, maxSilenceMs);
    let seenId = 0;
    let silence = mayStartSlowly ? null : watchSilence();
    for (;;) {
      const exit = await Promise.race([command.ended, sleep(POLL_MS, null)]);
      const [reason = '', ...notes] = existsSync(refusalFile)
        ? readFileSync(refusalFile, 'utf8').split('\n')
        : [];
      if (reason !== '') this.failed(new Refusal(reason, notes));
      if (exit !== null || this.failure !== null || isStopped()) return { exit, hasTimedOut: false };
      damaged.endBlocked();
      if (this.lastId !== seenId || this.isExperimenting) silence = watchSilence();
      seenId = this.lastId;
      const state = (await silence?.inspect([...this.hub.agents])) ?? 'working';
      if (state !== 'working' && this.lastId === seenId)
        return { exit: null, hasTimedOut: state === 'timed out' };
    }
  }
}

/** @throws {CommandError} if this machine has no place for the agent's files */
function createAgentFolder(): string {
  try {
    return createServerFolder('lockstep-in-place-');
  } catch (error) {
    return asCommandError(error);
  }
}

function asCommandError(error: unknown): never {
  throw new CommandError('system', messageOf(error), { cause: error });
}
