import { existsSync, readFileSync, rmSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { createServerFolder } from '../../programs/databases/shared/server-folder.ts';
import type { Host } from '../../runner/host/host.ts';
import { writeAgentFiles } from './command/agent-files.ts';
import { TestCommand } from './command/test-command.ts';
import { Refusal } from './databases/database-server.ts';
import { DatabaseServers } from './databases/database-servers.ts';
import type { Explorer } from './experiments/explorer.ts';
import { RequestWatcher } from './experiments/request-watcher.ts';
import { Hub } from './hub/hub.ts';
import type { HubOwner, RequestHandler } from './hub/hub.ts';
import type { Workspace } from './hub/workspace.ts';

const POLL_MS = 100;
/**
 * A test command that has sent requests, and then sends and prints nothing for this long, is assumed to have finished
 * without exiting.
 */
const MAX_SILENCE_MS = 30_000;

/** The outcome of running a test command. */
export interface RunEnd {
  /** A description of the command's exit, such as `exit code 1`, or null if Lockstep has ended it. */
  readonly exit: string | null;
  readonly output: string;
  readonly hasSeenDatabase: boolean;
  /** One sentence for each database server to which a connection has failed. */
  readonly connectionErrors: readonly string[];
  /** The limitations of this check, each as a line for the report. */
  readonly notes: readonly string[];
  /** A {@link Refusal} or an internal error, if one has stopped the run. */
  readonly failure: { readonly error: unknown } | null;
}

/** One run of a test command with agents in its processes, from the start of the hub to the removal of the copies. */
export class InPlaceRun implements HubOwner {
  readonly databases: DatabaseServers;
  private readonly explorer: Explorer;
  private readonly host: Host;
  private readonly hub = new Hub(this);
  private readonly watchers: RequestWatcher[] = [];
  private readonly notes = new Set<string>();
  private failure: RunEnd['failure'] = null;
  private lastId = 0;

  constructor(explorer: Explorer, allowedHosts: readonly string[], host: Host) {
    this.explorer = explorer;
    this.host = host;
    this.databases = new DatabaseServers(allowedHosts, host.environment);
  }

  handlerFor(workspace: Workspace): RequestHandler {
    const watcher = new RequestWatcher(workspace, {
      explorer: this.explorer,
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

  /** Runs a shell command until it ends, or until `isStopped` returns true. */
  async run(line: string, isStopped: () => boolean): Promise<RunEnd> {
    const { hub, host } = this;
    const folder = createServerFolder('lockstep-in-place-');
    let command: TestCommand | undefined;
    try {
      const { settings, environment } = await writeAgentFiles(
        folder,
        { ...(await hub.start()), token: hub.token },
        host,
      );
      command = new TestCommand(line, host.directory, environment);
      const exit = await this.supervise(command, settings.refusalFile, isStopped);
      return {
        exit,
        output: command.output,
        hasSeenDatabase: hub.hasSeenDatabase,
        connectionErrors: Array.from(
          hub.connectionErrors,
          ([address, reason]) => `A connection to ${address} has failed: ${reason}.`,
        ),
        notes: [...this.notes],
        failure: this.failure,
      };
    } finally {
      command?.kill();
      hub.close();
      while (this.isExperimenting) await sleep(POLL_MS);
      await this.databases.removeCopies();
      rmSync(folder, { recursive: true, force: true });
    }
  }

  private get isExperimenting(): boolean {
    return this.watchers.some(({ isHolding }) => isHolding);
  }

  private async supervise(
    command: TestCommand,
    refusalFile: string,
    isStopped: () => boolean,
  ): Promise<string | null> {
    let activity = { id: 0, at: Infinity };
    for (;;) {
      const exit = await Promise.race([command.ended, sleep(POLL_MS, null)]);
      const reason = existsSync(refusalFile) ? readFileSync(refusalFile, 'utf8') : '';
      if (reason !== '') this.failed(new Refusal(reason));
      if (exit !== null || this.failure !== null || isStopped()) return exit;
      if (this.lastId !== activity.id || this.isExperimenting)
        activity = { id: this.lastId, at: performance.now() };
      if (performance.now() - Math.max(activity.at, command.wroteAt) < MAX_SILENCE_MS) continue;
      this.note(
        `any tests that would have followed a silence of ${MAX_SILENCE_MS / 1000} s, after which the command was ended`,
      );
      return null;
    }
  }
}
