import { setTimeout as sleep } from 'node:timers/promises';
import { TaskQueue } from '../databases/peer.ts';
import type { Identity } from '../../agent/messages/messages.ts';
import { Workspace } from './workspace.ts';
import type { WorkspaceContext } from './workspace.ts';

/**
 * The number of workspaces is limited, because Redis has only 16 databases by default. Further workers share a
 * workspace, and take turns.
 */
const MAX_WORKER_WORKSPACES = 6;
/**
 * How long to wait for a worker to exit. A runner may start the next worker while the previous one is still exiting.
 */
const EXIT_MS = 200;

/**
 * Gives each worker of the test runner its own copies. All other processes, such as a migration or a global set-up, share
 * the main workspace, from which those of the workers are copied.
 */
export class Workspaces {
  private readonly context: WorkspaceContext;
  private readonly isDisposable: boolean;
  private readonly main: Workspace;
  private readonly byWorker = new Map<string, Workspace>();
  /**
   * The workers' workspaces that a new worker may take over, because their copies are newer than the last use of the
   * main workspace.
   */
  private reusable: Workspace[] = [];
  private readonly assigning = new TaskQueue();

  /** Without copies, all processes see the same data, so they share the main workspace. */
  constructor(context: WorkspaceContext, isDisposable: boolean) {
    this.isDisposable = isDisposable;
    this.context = context;
    this.main = new Workspace(context, null);
  }

  /** The workspace of a process, if it has one yet. */
  find({ worker }: Identity): Workspace | undefined {
    return worker === null ? this.main : this.byWorker.get(worker);
  }

  /** The workspace of a process that is about to use a database, or to serve a request. */
  async assign(identity: Identity): Promise<Workspace> {
    const { worker } = identity;
    if (worker === null) this.reusable = this.reusable.filter(({ members }) => members.length > 0);
    if (worker === null) return this.main;
    return (
      this.byWorker.get(worker) ??
      this.assigning.run(async () => {
        const workspace = this.byWorker.get(worker) ?? (await this.choose());
        this.byWorker.set(worker, workspace);
        return workspace;
      })
    );
  }

  /**
   * Chooses the workspace for a new worker. It takes over that of a worker that has ended, so test files that run in
   * sequence see each other's data.
   */
  private async choose(): Promise<Workspace> {
    const { main } = this;
    if (this.isDisposable) return main;
    // A service outside the workers must see the same data as they do.
    if (main.activeCopies.length > 0 || main.members.some(({ servesHttp }) => servesHttp)) return main;
    const leastUsed = (): Workspace | undefined =>
      this.reusable.toSorted((a, b) => a.members.length - b.members.length)[0];
    if ((leastUsed()?.members.length ?? 0) > 0) await sleep(EXIT_MS);
    const candidate = leastUsed();
    if (
      candidate !== undefined &&
      (candidate.members.length === 0 || this.reusable.length >= MAX_WORKER_WORKSPACES)
    )
      return candidate;
    const workspace = new Workspace(this.context, main);
    this.reusable.push(workspace);
    return workspace;
  }
}
