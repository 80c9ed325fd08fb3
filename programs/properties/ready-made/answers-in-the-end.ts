import { MINUTE, SECOND } from '../../../sim/index.ts';
import type { PropertyWithWorkload, Workload } from '../../../sim/index.ts';
import { expectKnown } from '../../runtime/expect-known.ts';
import { formatTarget } from '../../runtime/requests/requests.ts';
import { runsAfter } from '../../runtime/termination.ts';
import { PROGRESS_WINDOW, nodesWithBacklog } from '../backlog.ts';
import { isServed } from '../responses.ts';
import { runningPrograms } from '../running-nodes.ts';
import { halfOpenConnections } from '../waits.ts';
import {
  eventsOf,
  formatOperation,
  formatOperationRequest,
  hasSucceeded,
  timeoutHint,
  trackOperations,
} from './operations.ts';
import type { Operation } from './operations.ts';
import { repeatedRequest } from './repeated-request.ts';
import { RequestTemplate } from './request-template.ts';
import type { Ask } from './request-template.ts';
import { DEFAULT_TIMEOUT, QuietPeriod, QuietTimer, REQUEST_WINDOW } from './timing.ts';
import type { QuietOptions } from './timing.ts';

/** Options of {@link answersInTheEnd}. */
export interface AnswersOptions extends QuietOptions {
  /** A request to send in addition to the requests of the system and of other properties. Default: none. */
  readonly ask?: Ask;
}

const ID = 'answers-in-the-end';

/**
 * How often each kind of request is sent after recovery. A single attempt may fail legitimately, for example
 * on an idle connection that has broken.
 */
const TRIES = 3;

/** The longest delay of TCP keep-alive that counts as a way to recover. The default of Linux, two hours, does not. */
const MAX_KEEP_ALIVE_IDLE = 10 * MINUTE;

/** Returns the kind of a request. Requests that differ only in their arguments or body have the same kind. */
function kindOf(request: unknown): string {
  return formatTarget(request) ?? JSON.stringify(request);
}

/**
 * Liveness: every call returns, and every kind of request that was served once is served again after the faults end.
 * Assumes that no call waits for another request, and that only a broken system responds to every request of a kind
 * with an error, `false` or a status of 500 or more.
 *
 * ```ts
 * properties: [answersInTheEnd()],
 * ```
 *
 * @throws {TypeError} if the options are invalid
 */
export function answersInTheEnd(options: AnswersOptions = {}): PropertyWithWorkload {
  expectKnown('answersInTheEnd', options, ['ask', 'at', 'quiet']);
  const { ask, at } = options;
  const quiet = new QuietPeriod('answersInTheEnd', options.quiet);
  const own = ask === undefined ? null : repeatedRequest('answersInTheEnd: ask', ask, at);
  const template = ask === undefined ? null : new RequestTemplate('answersInTheEnd: ask', ask, []);
  const workload: Workload = {
    key: ID,
    repeats: true,
    requests(random, run) {
      const isPlanned = run.planned.some(({ body }) => template?.fieldsOf(body) !== null);
      const added = own === null || isPlanned ? [] : own.requests(random, run);
      const before = [...run.planned, ...added].filter(
        ({ at: time, node }) => time < run.chaos && (at?.includes(node) ?? true),
      );
      const kinds = new Map(before.map(({ node, body }) => [`${node} ${kindOf(body)}`, { node, body }]));
      const last = Array.from({ length: TRIES }, () => [...kinds.values()]).flat();
      // Wait for the final reads of other properties: a repeated write could hide a lost one, or fall between
      // two reads that are compared.
      const wait = run.planned.some(({ at: time }) => time >= run.chaos) ? REQUEST_WINDOW : 0;
      return [
        ...added,
        ...quiet.scheduleAfter(run, last).map((request) => ({ ...request, at: request.at + wait })),
      ];
    },
  };
  return {
    name: ID,
    properties: [
      {
        id: ID,
        sentence: 'Each call returns, and a request that succeeded once succeeds again after recovery.',
        requirements: [],
        kind: 'eventually',
      },
    ],
    workload,
    recovery: quiet.recovery + REQUEST_WINDOW,
    monitor(view, report) {
      const time = new QuietTimer(view, report, quiet);
      /** The pending operations whose program is still running. */
      const open = new Set<Operation>();
      /** The last successful operation of each kind. */
      const served = new Map<string, Operation>();
      /** The operations sent after the quiet period, keyed by node and kind. */
      const last = new Map<string, Operation[]>();
      const ended = new Set<number>();
      let checkAt = Infinity;
      /**
       * Whether a server was still processing old requests, or TCP had yet to retransmit them or to probe a
       * half-open connection, when the quiet period ended.
       */
      let hadBacklog: boolean | undefined;
      /** The time at which a request sent before the end of the quiet period last succeeded. */
      let progressAt = -Infinity;
      const forget = (node: number): void => {
        for (const operation of open) if (operation.node === node) open.delete(operation);
      };
      const violate = (
        message: string,
        expected: string,
        failed: Operation,
        ...others: readonly Operation[]
      ): void =>
        report.violate(ID, {
          node: failed.node,
          message,
          expected,
          seen: formatOperation(failed),
          evidence: eventsOf(...others, failed),
          remedy: [timeoutHint(failed), quiet.hint].filter((hint) => hint !== null).join(' '),
        });
      const scheduleCheck = (): void => {
        hadBacklog ??=
          nodesWithBacklog(view).length > 0 ||
          runningPrograms(view).some(
            (program) =>
              program.kernel.ports.isBackingOff ||
              halfOpenConnections(view, program).some(
                ({ keepAliveIdle }) => keepAliveIdle <= MAX_KEEP_ALIVE_IDLE,
              ),
          );
        checkAt = view.now + DEFAULT_TIMEOUT;
        report.wakeAt(checkAt);
      };
      return {
        ...trackOperations(view, (operation) => {
          if (at?.includes(view.name(operation.node)) === false) return null;
          const kind = kindOf(operation.request);
          if (!ended.has(operation.node)) open.add(operation);
          if (time.isOver) {
            last.set(`${operation.node} ${kind}`, [
              ...(last.get(`${operation.node} ${kind}`) ?? []),
              operation,
            ]);
            scheduleCheck();
          } else time.restart();
          const isOld = !time.isOver;
          return () => {
            open.delete(operation);
            if (!hasSucceeded(operation)) return;
            served.set(kind, operation);
            if (isOld) progressAt = view.now;
          };
        }),
        onNote(node, note) {
          const runs = runsAfter(note);
          if (runs === true) ended.delete(node);
          if (runs !== false) return;
          ended.add(node);
          forget(node);
        },
        onStart: (node) => void ended.delete(node),
        onStop: forget,
        onWake() {
          if (time.isOver && checkAt === Infinity) scheduleCheck();
          if (view.now < checkAt) return;
          // The check is inconclusive while a backlog is still shrinking.
          if (hadBacklog === true || view.now - progressAt < PROGRESS_WINDOW) return;
          const [hanging] = open;
          if (hanging !== undefined) {
            report.exercise(ID);
            const waited = Math.floor((view.now - hanging.requestedAt) / SECOND);
            violate('A request never gets a response.', `a response within ${waited} s`, hanging);
          }
          for (const tries of last.values()) {
            const failed = tries.at(-1);
            const earlier = failed && served.get(kindOf(failed.request));
            if (failed === undefined || earlier === undefined) continue;
            report.exercise(ID);
            if (tries.some((each) => hasSucceeded(each) || isServed(each.response) === null)) continue;
            const expected = `${formatOperationRequest(failed)} is served as before, after ${quiet.label} without faults and requests`;
            violate('A request that succeeded before no longer succeeds.', expected, failed, earlier);
          }
        },
      };
    },
  };
}
