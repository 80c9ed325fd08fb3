import { gap } from '../../../../sim/checks/property/claim.ts';
import { formatCount } from '../../../../sim/format/text/number-format.ts';
import type {
  ProcessTypes,
  PropertyWithWorkload,
  Reporter,
  WorldView,
  Micros,
} from '../../../../sim/index.ts';
import { expectKnown } from '../../../../sim/primitives/values/expect-known.ts';
import { poolsOf, socketOf } from '../../node/net/database-pools.ts';
import { growingConnections } from '../connection-growth.ts';
import { formatIdle, openSessions, runningPrograms } from '../running-nodes.ts';
import type { OpenSession } from '../running-nodes.ts';
import { isBehindSilence } from '../silent-connections.ts';
import { DEFAULT_TIMEOUT, QuietPeriod, QuietTimer } from './timing.ts';
import type { DeadlineOptions } from './timing.ts';
import { RecoveryWait } from '../recovery/recovery-wait.ts';
import type { Outstanding } from '../recovery/recovery-wait.ts';
import { sessionsOf } from '../../databases/shared/client-sessions.ts';

type View = WorldView<ProcessTypes>;

/** A leak that was found. It remains one until it is released, even if later requests use its connection. */
interface Leak extends Outstanding {
  readonly lasts: () => boolean;
}

/** The name of the two properties together. */
export const NO_LEAKS = 'no-leaks';

const TRANSACTION = 'no-leaked-transaction';
const CONNECTION = 'no-leaked-connection';

/**
 * Declares that, after the faults and a quiet period, no running client is idle in a database transaction,
 * and every connection is back in its pool. A pool without waiting callers may keep connections for listeners and advisory
 * locks, and one more. That one makes the result incomplete if the pool had none checked out at some request before the faults.
 * Supports the pools of pg, mysql2, knex and Sequelize, and of the ORMs that use them.
 * Whatever has opened them, connections whose number grows from one quiet period to the next make the result incomplete.
 *
 * ```ts
 * properties: [noLeaks()],
 * ```
 *
 * @throws {TypeError} if the options are invalid
 */
export function noLeaks(options: DeadlineOptions = {}): PropertyWithWorkload {
  expectKnown('noLeaks', options, ['recoversWithin']);
  const quiet = new QuietPeriod('noLeaks', options);
  return {
    name: NO_LEAKS,
    properties: [
      {
        id: TRANSACTION,
        sentence: 'Each transaction ends once the system is quiet.',
        requirements: [],
        kind: 'eventually',
      },
      {
        id: CONNECTION,
        sentence: 'Each connection returns to its pool once the system is quiet.',
        requirements: [],
        kind: 'eventually',
      },
    ],
    recovery: quiet.recovery,
    shortRecovery: quiet.shortRecovery,
    monitor(view, report, selected) {
      const time = new QuietTimer(view, report, quiet);
      const waits: RecoveryWait[] = [];
      let checkAt = Infinity;
      /** The connections that were closed but still checked out when the quiet period ended. */
      let closedBefore: ReadonlySet<object> = new Set();

      /** The pools that have had no connection checked out at a request before the first fault, and so keep none from their start. */
      const emptied = new Set<string>();
      let hasFault = false;
      const leaksAmong = (idle: readonly OpenSession[]): readonly Leak[] =>
        leakedConnections(view, report, idle, closedBefore, emptied);

      const check = (id: string, hasInspected: boolean, leaks: readonly Leak[]): void => {
        if (hasInspected) report.exercise(id);
        else report.nothingToCheck?.(id);
        const outstanding = (): Leak | null => {
          const leak = leaks.find(({ lasts }) => lasts());
          // A server's idle timeout of some hours would clean up after the leak.
          return leak === undefined ? null : { ...leak, forbidsJump: true };
        };
        const wait = new RecoveryWait(view, report, { id, quiet, outstanding });
        waits.push(wait);
        if (selected.has(id)) wait.begin();
      };

      const checkAll = (): void => {
        const programs = runningPrograms(view);
        const pools = programs.flatMap(poolsOf);
        const idle = idleSessions(view, quiet.length);
        const hasTransactions = programs.some((each) => sessionsOf(each)?.phases.has('transaction') === true);
        check(TRANSACTION, hasTransactions, leakedTransactions(view, idle));
        // Connections that grow in number earn no tick.
        const hasSessions = programs.some((each) => (sessionsOf(each)?.phases.size ?? 0) > 0);
        const isCounted = pools.length > 0 || (hasSessions && growingConnections(view).length === 0);
        check(CONNECTION, isCounted, leaksAmong(unusedAmong(view, idle)));
      };
      /** Whether the check can still find a leak: by then, a session must have been idle for the whole quiet period. */
      const hasSuspects = (): boolean => {
        const idle = idleSessions(view, quiet.length - (checkAt - view.now));
        return leakedTransactions(view, idle).length + leaksAmong(idle).length > 0;
      };

      return {
        onFault: () => void (hasFault = true),
        onRequest(_node, _id, _body, origin) {
          if (origin >= 0 || time.isOver) return;
          time.restart();
          for (const program of hasFault ? [] : runningPrograms(view))
            for (const [position, { checkedOut }] of poolsOf(program).entries())
              if (checkedOut.length === 0) emptied.add(`${program.kernel.self} ${position}`);
        },
        onWake() {
          for (const wait of waits) wait.onWake();
          if (waits.length > 0 || !time.isOver) return;
          if (checkAt === Infinity) {
            const connections = runningPrograms(view)
              .flatMap(poolsOf)
              .flatMap(({ checkedOut }) => checkedOut);
            closedBefore = new Set(connections.filter((each) => socketOf(each)?.destroyed === true));
            checkAt = view.now + DEFAULT_TIMEOUT;
            report.wakeAt(checkAt);
          }
          if (view.now >= checkAt) checkAll();
        },
        overtime(end) {
          // A short recovery ends before the check.
          if (waits.length === 0 && checkAt < Infinity && view.latestEnd !== undefined) {
            if (hasSuspects()) return checkAt;
            checkAll();
          }
          return Math.max(end, ...waits.map((wait) => wait.overtime(end)));
        },
      };
    },
  };
}

function idleSessions(view: View, minAge: Micros): readonly OpenSession[] {
  return openSessions(view).filter(
    ({ session, age, isOrphaned }) => session.activity === 'idle' && age >= minAge && !isOrphaned,
  );
}

function unusedAmong(view: View, idle: readonly OpenSession[]): readonly OpenSession[] {
  return idle.filter((open) => !awaitsResponse(view, open) && !open.session.hasSessionState);
}

function leakedTransactions(view: View, idle: readonly OpenSession[]): readonly Leak[] {
  return idle
    .filter(({ session }) => session.isInTransaction)
    .map((open): Leak => {
      const { session, database } = open;
      const seen = `a session of ${view.name(session.client)} is ${formatIdle(open)}`;
      const evidence = [session.respondedIn];
      return {
        subject: session,
        isOverdue: !awaitsResponse(view, open),
        lasts: () => session.isInTransaction && openSessions(view).some((each) => each.session === session),
        violation: (waited) => ({
          node: session.client,
          others: [database],
          message: 'A transaction is neither committed nor rolled back.',
          expected: `no open transaction after ${waited} without faults and requests`,
          seen,
          evidence,
        }),
      };
    })
    .sort((a, b) => Number(b.isOverdue) - Number(a.isOverdue));
}

function leakedConnections(
  view: View,
  report: Reporter,
  idle: readonly OpenSession[],
  closedBefore: ReadonlySet<object>,
  emptied: ReadonlySet<string>,
): readonly Leak[] {
  return runningPrograms(view).flatMap((program) =>
    poolsOf(program).flatMap(({ name, checkedOut, waiting }, position): Leak | [] => {
      const node = program.kernel.self;
      const sessionOf = (connection: object): OpenSession | undefined =>
        idle.find(
          ({ session }) => session.client === node && session.clientPort === socketOf(connection)?.localPort,
        );
      const closed = checkedOut.filter((each) => closedBefore.has(each));
      const unused = checkedOut.filter((each) => sessionOf(each) !== undefined);
      // A program may keep one connection for itself. If it has not done so from its start, only its author knows whether it does.
      const isDoubtful =
        unused.length === 1 &&
        waiting + closed.length === 0 &&
        emptied.has(`${node} ${position}`) &&
        !isBehindSilence(view, node);
      let allowed = waiting > 0 || isDoubtful ? 0 : 1;
      const [first] = unused.length > allowed ? unused.map(sessionOf) : [];
      if (closed.length === 0 && first === undefined) return [];
      const what =
        first === undefined
          ? `${formatCount(closed.length, 'closed connection')} checked out`
          : `${formatCount(unused.length, 'connection')} checked out, one ${formatIdle(first)}`;
      const stillOut = (connections: readonly object[]): number =>
        connections.filter((each) => poolsOf(program)[position]?.checkedOut.includes(each)).length;
      return {
        subject: checkedOut,
        isOverdue: true,
        ...(isDoubtful && {
          suspect: () =>
            report.claim?.({
              ...gap(
                `the ${name} pool of ${view.name(node)}`,
                'from which one connection was taken and never released, like a leak',
                'Release it on every path. If the program is meant to keep it, take it at the start.',
              ),
              property: CONNECTION,
            }),
          setAside: () => void (allowed = 1),
        }),
        lasts: () => !program.hasTerminated && (stillOut(closed) > 0 || stillOut(unused) > allowed),
        violation: (waited) => ({
          node,
          message: 'A connection is never released to its pool.',
          expected: `all released after ${waited} without faults and requests`,
          seen: `the ${name} pool of ${view.name(node)} has ${what}`,
          ...(first !== undefined && { evidence: [first.session.respondedIn] }),
          remedy: 'Release the connection on every path, also if BEGIN or ROLLBACK fails.',
        }),
      };
    }),
  );
}

/**
 * Whether a session's client is still awaiting a response. TCP retransmits for minutes after a long partition, so a
 * statement may still be in flight.
 */
function awaitsResponse(view: View, { session }: OpenSession): boolean {
  const ends =
    runningPrograms(view).find(({ kernel }) => kernel.self === session.client)?.kernel.ports.established ??
    [];
  return ends.some((end) => end.sender === session.clientPort && end.awaitsResponse);
}
