import { AsyncResource, createHook } from 'node:async_hooks';
import type { Socket } from 'node:net';
import { setImmediate as realSetImmediate } from 'node:timers';
import type { IdleQuery } from './messages/messages.ts';
import { now } from './clock.ts';
import { contexts, liveContext } from './context.ts';

/** The function is saved at startup, because tests may replace it with a fake. */
const defer = realSetImmediate;

/** These resources have all run before the agent handles its next message, or only wait for other work. */
const NO_WORK = new Set(['PROMISE', 'TickObject', 'Microtask']);

/** An asynchronous resource that a request has created. */
interface Work {
  readonly request: number;
  readonly type: string;
  readonly resource: object;
  /** When it was created or, for a timer, has last fired. The unit is the milliseconds of `now()`. */
  startedAt: number;
}

/** Tracks what can still make a request continue: its timers, its jobs in the thread pool, and the replies that it awaits. */
export class PendingWork {
  /** The resources by their async id. */
  private readonly resources = new Map<number, Work>();
  /** The request that has written to each socket since it last received data. */
  private readonly awaited = new Map<Socket, number>();
  /**
   * The sockets to which any code has written since they last received data. Unlike `resources` and
   * `awaited`, it is also kept while tracking is stopped.
   */
  private readonly unanswered = new Set<Socket>();
  /** The calls of `start` without a `stop`: one for a watched request, and one while copies are served. */
  private users = 0;
  private readonly hook = createHook({
    init: (id, type, _trigger, resource: object) => {
      if (NO_WORK.has(type) || resource instanceof AsyncResource) return;
      const context = liveContext();
      if (context !== undefined)
        this.resources.set(id, { request: context.id, type, resource, startedAt: now() });
    },
    after: (id) => {
      const work = this.resources.get(id);
      if (work?.type === 'Timeout') work.startedAt = now();
      else this.resources.delete(id);
    },
  });

  /** Whether any code of the process waits for a server. */
  get awaitsReply(): boolean {
    return [...this.unanswered].some(({ destroyed }) => !destroyed);
  }

  /** Tracks work until `stop` has been called as often. Tracking slows the process down. */
  start(): void {
    this.users += 1;
    this.hook.enable();
  }

  stop(): void {
    this.users -= 1;
    if (this.users > 0) return;
    this.hook.disable();
    this.resources.clear();
    this.awaited.clear();
  }

  /** Records that the running code has written to a socket. */
  sent(socket: Socket): void {
    this.unanswered.add(socket);
    const context = liveContext();
    if (context !== undefined && this.users > 0) this.awaited.set(socket, context.id);
  }

  /** Records that a socket has received data, or has closed. */
  received(socket: Socket): void {
    this.awaited.delete(socket);
    this.unanswered.delete(socket);
  }

  /** Whether these requests have nothing in progress, and no timer that is due in time. */
  async isIdle({ requests, since, withinMs }: IdleQuery): Promise<boolean> {
    // Replies that have arrived together with the query are handled first.
    await new Promise((resolve) => contexts.run(undefined, () => defer(resolve)));
    for (const [id, { request }] of this.resources) if (request < since) this.resources.delete(id);
    const deadline = now() + withinMs;
    return (
      ![...this.awaited.values()].some((request) => requests.includes(request)) &&
      ![...this.resources.values()].some((work) => requests.includes(work.request) && isDue(work, deadline))
    );
  }
}

/** Whether a resource may call back before a deadline. Node has no public interface for the state of a timer. */
function isDue({ type, resource, startedAt }: Work, deadline: number): boolean {
  if (type === 'Timeout' || type === 'Immediate')
    return (
      Reflect.get(resource, '_destroyed') !== true &&
      startedAt + Number(Reflect.get(resource, '_idleTimeout') ?? 0) <= deadline
    );
  // Node's own types are in capitals. The others are jobs of addons, such as the hashing of a password.
  if (type !== type.toUpperCase() || type === 'FSREQPROMISE' || type === 'ZLIB') return true;
  // Handles such as sockets, and jobs that have run synchronously, have neither callback.
  return 'oncomplete' in resource || 'ondone' in resource;
}
