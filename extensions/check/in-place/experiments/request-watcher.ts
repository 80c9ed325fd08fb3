import { noteCredentialsOf } from '../../exchange-credentials.ts';
import { MILLISECOND, SECOND } from '../../../../sim/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import { messageOf } from '../../../../runner/host/command-error.ts';
import { isMeantToRead, isSuccess, statusOf } from '../../experiments/flow/step.ts';
import { Actor } from '../../experiments/lab/actor.ts';
import { routeWithPattern } from '../../experiments/plan/routes.ts';
import { refusalOf } from '../../experiments/probes/refusal.ts';
import type { RemoteAgent } from '../hub/agents.ts';
import type { RequestHandler } from '../hub/hub.ts';
import type { Workspace } from '../hub/workspace.ts';
import type { Exchange, ReportedCrash, RequestLine } from '../../agent/messages/messages.ts';
import { BACKGROUND_SILENCE, InPlaceLab } from './in-place-lab.ts';
import type { Observation, RequestListener, Visit } from './observation.ts';
import { WatchedData } from './watched-data.ts';

/** A request waits this long for its turn. Then it runs unwatched, since the test may need both at once. */
const MAX_TURN_WAIT = 500 * MILLISECOND;
/** A request that has had no response for this long, such as a long poll, loses its turn to the next one. */
const MAX_TURN = 3 * SECOND;
/**
 * A request counts as finished after `AFTER_WRITE` without database traffic. One that has not written yet first gets
 * `BEFORE_WRITE` to do so, and up to `MAX_LATE_WORK` while it has pending work.
 */
const AFTER_WRITE = 3 * MILLISECOND;
const BEFORE_WRITE = 20 * MILLISECOND;
const MAX_LATE_WORK = 300 * MILLISECOND;
const MAX_SETTLE = 2 * SECOND;

const OVERLAPPING = 'another request of the tests was in progress';

/** The objects that all request watchers of a run share. */
export interface RequestWatcherOptions {
  readonly listener: RequestListener;
  readonly token: string;
  nextId(this: void): number;
}

/** The request that is currently being watched, with its database calls and the data before it. */
interface Turn {
  readonly id: number;
  readonly service: RemoteAgent;
  readonly line: RequestLine;
  readonly isRead: boolean;
  readonly findsFiles: boolean;
  readonly actor: Actor;
  readonly data: WatchedData;
  readonly beganAt: Micros;
  isHeld: boolean;
}

/** Watches the requests of one workspace, one at a time, and runs experiments before their responses are released. */
export class RequestWatcher implements RequestHandler {
  private readonly workspace: Workspace;
  private readonly options: RequestWatcherOptions;
  private turn: Turn | null = null;
  private lab: InPlaceLab | null = null;
  /** The requests in progress that may change data but are not being watched, by id. */
  private readonly unwatched = new Map<number, RemoteAgent>();

  constructor(workspace: Workspace, options: RequestWatcherOptions) {
    this.workspace = workspace;
    this.options = options;
  }

  /** Whether the response to a request is being held. */
  get isHolding(): boolean {
    return this.turn?.isHeld === true;
  }

  async begin(service: RemoteAgent, line: RequestLine): ReturnType<RequestHandler['begin']> {
    const { workspace } = this;
    const id = this.options.nextId();
    const isRead = isMeantToRead(line);
    this.options.listener.untested.begin(line);
    const isFree = (): boolean => {
      const { turn } = this;
      return (
        turn === null || (!turn.isHeld && (turn.service.hasEnded || workspace.now > turn.beganAt + MAX_TURN))
      );
    };
    for (let end = workspace.now + MAX_TURN_WAIT; !isFree();) {
      if (this.isHolding) {
        const heldAt = workspace.now;
        void service.call('pause', 'bystander');
        await workspace.waitUntil(() => !this.isHolding, Infinity);
        void service.call('resume', 'bystander');
        end += workspace.now - heldAt;
      } else if (workspace.now < end) await workspace.waitUntil(isFree, end - workspace.now);
      else {
        if (!isRead) {
          this.unwatched.set(id, service);
          this.options.listener.miss(workspace, line, OVERLAPPING);
        }
        return { id, isWatched: false };
      }
    }
    this.abandon(this.turn);
    const data = new WatchedData(workspace.connections);
    const actor = new Actor('A', workspace.now);
    const findsFiles = this.options.listener.wantsFiles(line);
    this.turn = { id, findsFiles, line, service, isRead, actor, data, beganAt: workspace.now, isHeld: false };
    workspace.observer = data;
    workspace.actors.clear();
    workspace.traffic.clear();
    workspace.disconnectIdleCopies();
    await Promise.all(workspace.activeCopies.map((copy) => data.addCopy(copy)));
    // What the process has run before the request is discarded.
    if (findsFiles) await workspace.hideTime(() => service.call('takeRunFiles'));
    workspace.actors.set(id, actor);
    return { id, isWatched: true };
  }

  async end({ id, exchange }: { readonly id: number; readonly exchange: Exchange | null }): Promise<void> {
    const { workspace, turn } = this;
    this.unwatched.delete(id);
    if (exchange !== null) {
      noteCredentialsOf(exchange);
      this.options.listener.untested.end(exchange);
    }
    try {
      if (turn?.id !== id) return;
      if (exchange === null) return this.abandon(turn);
      turn.isHeld = true;
      const duration = workspace.now - turn.beganAt;
      const observation = await this.observe(turn, exchange);
      const { lateWrite, status } = observation;
      if (isSuccess(status)) workspace.onLateWrite.set(id, () => void (lateWrite.isSeen = true));
      const files = turn.findsFiles
        ? await workspace.hideTime(() => turn.service.call('takeRunFiles'))
        : undefined;
      const visit = this.options.listener.observe(workspace, observation, files);
      if (visit === null) return;
      turn.service.heldRequest = `${turn.line.method} ${turn.line.path.replace(/\?.*/s, '')}`;
      await workspace.hideTime(() => this.experiment(turn, exchange, duration, visit), turn.service);
    } finally {
      if (turn?.id === id) {
        turn.service.heldRequest = null;
        this.turn = null;
        workspace.observer = null;
        workspace.actors.clear();
      }
      workspace.notify();
    }
  }

  crashed(crash: ReportedCrash): void {
    this.options.listener.crashed(crash);
    if (crash.request === undefined) this.lab?.crashed(crash);
  }

  blocked(description: string): void {
    this.lab?.blocked.add(description);
  }

  /** Reports a request as unchecked if it has written data and its complete response has not been seen. */
  private abandon(turn: Turn | null): void {
    if (turn?.actor.calls.some(({ writes }) => writes.length > 0) === true)
      this.options.listener.miss(this.workspace, turn.line, 'its response is a stream, or has not ended');
  }

  /** Finds out what a request has changed, and whether anything rules out experiments with it. */
  private async observe(turn: Turn, exchange: Exchange): Promise<Observation> {
    const { actor, data, isRead } = turn;
    const { request, foreignServer } = exchange;
    data.leaveEndedTransaction(actor.calls);
    const status = statusOf(exchange.status, exchange.body, exchange.responseHeaders['location']);
    const hasWritten = actor.calls.some((call) => data.stores.resolve(call).writes.length > 0);
    const reads = actor.calls.flatMap((call) => data.stores.resolve(call).reads);
    const writes = actor.calls.filter((call) => data.stores.resolve(call).writes.length > 0);
    // All routes that only read, while a middleware saves their session, count as one.
    const isMiddleware = isRead && hasWritten && writes.every(({ isOfMiddleware }) => isOfMiddleware);
    const pattern = isMiddleware ? '(middleware)' : exchange.pattern;
    const step = {
      request,
      status,
      before: data.before,
      reads,
      refusal: refusalOf(
        status,
        actor.calls.map((call) => data.stores.resolve(call)),
      ),
      changed: [],
      obstacle: null,
      declaredRoute: pattern === null ? undefined : routeWithPattern(request, pattern),
      sharesTransaction: data.shared !== null,
      lateWrite: { isSeen: false },
      writeShapes: writes.map(({ shape }) => shape),
    };
    actor.status = status;
    if (!isSuccess(status) || (isRead && !hasWritten)) return step;
    const obstacle = data.obstacleOf(actor.calls);
    if (obstacle !== null) return hasWritten ? { ...step, obstacle } : step;
    if (!hasWritten) await this.waitForLateWrite(turn);
    await this.workspace.waitUntilQuiet(
      AFTER_WRITE,
      data.earlierTransactions.size > 0 ? BEFORE_WRITE : MAX_LATE_WORK,
    );
    const changed = await data.changedTables().catch(messageOf);
    if (typeof changed === 'string') return { ...step, obstacle: `the data cannot be read: ${changed}` };
    const usesForeignServer = foreignServer !== null && changed.length > 0;
    return {
      ...step,
      changed,
      obstacle: usesForeignServer
        ? `it uses the server at ${foreignServer}, which must not get its copies`
        : null,
    };
  }

  /** Waits for the first write of a request that has already responded, as long as one may still come. */
  private async waitForLateWrite({ id, service, actor }: Turn): Promise<void> {
    const { workspace } = this;
    const hasWritten = (): boolean => actor.calls.some(({ writes }) => writes.length > 0);
    let end = workspace.now + MAX_LATE_WORK;
    await workspace.waitUntil(() => false, BEFORE_WRITE);
    while (!hasWritten()) {
      // A login can take seconds, because the first one waits for the copy of its database.
      if (workspace.logins > 0) end = workspace.now + MAX_LATE_WORK;
      else {
        const { movedAt, now } = workspace;
        const query = { requests: [id], since: id, withinMs: (end - now) / MILLISECOND };
        if (now >= end || ((await service.isIdle(query)) && workspace.movedAt === movedAt)) return;
      }
      await workspace.waitUntil(hasWritten, AFTER_WRITE);
    }
  }

  private async experiment(
    { service, data, actor }: Turn,
    { copyPort }: Exchange,
    duration: Micros,
    visit: Visit,
  ): Promise<void> {
    const { workspace } = this;
    const isAlone = (): boolean => [...this.unwatched.values()].every(({ hasEnded }) => hasEnded);
    if (!(await workspace.waitUntil(isAlone, MAX_SETTLE))) return visit.skip(OVERLAPPING);
    await workspace.freeze(service, async () => {
      if (!(await workspace.waitUntilQuiet(BACKGROUND_SILENCE, MAX_LATE_WORK)))
        workspace.setIdleTransactionsAside(actor);
      if (!(await workspace.waitUntilQuiet(BACKGROUND_SILENCE, MAX_SETTLE)))
        return visit.skip('it leaves a transaction open, or a statement of the tests keeps running');
      try {
        await data.saveCheckpoint();
      } catch (error) {
        return visit.skip(`the data cannot be read: ${messageOf(error)}`);
      }
      const lab = new InPlaceLab({
        ...this.options,
        traits: visit.traits,
        workspace,
        data,
        service,
        copyPort,
        duration,
      });
      this.lab = lab;
      try {
        await visit.run(lab);
      } finally {
        await lab.finish();
        this.lab = null;
        const failure = await data.restoreCheckpoint().then((tables) => tables.join(', '), messageOf);
        if (failure !== '' && !service.hasEnded)
          workspace.note(
            `some tests may have failed, because their data were not restored after the experiments: ${failure}`,
          );
      }
    });
  }
}
