import { formatCount } from '../../../sim/format/text/number-format.ts';
import type { PropertyWithWorkload } from '../../../sim/index.ts';
import { expectKnown } from '../../runtime/expect-known.ts';
import { poolsOf, socketOf } from '../../node/net/database-pools.ts';
import { formatIdle, openSessions, runningPrograms } from '../running-nodes.ts';
import type { OpenSession } from '../running-nodes.ts';
import { DEFAULT_TIMEOUT, QuietPeriod, QuietTimer } from './timing.ts';
import type { QuietOptions } from './timing.ts';

const TRANSACTION = 'no-leaked-transaction';
const CONNECTION = 'no-leaked-connection';

/**
 * Declares that, after the faults and a quiet period, no running client is idle in a database transaction,
 * and every connection is back in its pool. Supports the pools of pg, mysql2, knex and Sequelize, and of the
 * ORMs that use them.
 *
 * ```ts
 * properties: [noLeaks()],
 * ```
 *
 * @throws {TypeError} if the options are invalid
 */
export function noLeaks(options: Pick<QuietOptions, 'quiet'> = {}): PropertyWithWorkload {
  expectKnown('noLeaks', options, ['quiet']);
  const quiet = new QuietPeriod('noLeaks', options.quiet);
  return {
    name: 'no-leaks',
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
    monitor(view, report) {
      const time = new QuietTimer(view, report, quiet);
      let checkAt = Infinity;
      /** The connections that were closed but still checked out when the quiet period ended. */
      let closedBefore: ReadonlySet<object> = new Set();
      const isClosed = (connection: object): boolean => socketOf(connection)?.destroyed === true;

      const checkTransactions = (idle: readonly OpenSession[]): void => {
        report.exercise(TRANSACTION);
        const open = idle.find(({ session }) => session.isInTransaction);
        if (open === undefined) return;
        report.violate(TRANSACTION, {
          node: open.session.client,
          others: [open.database],
          message: 'A transaction is neither committed nor rolled back.',
          expected: `no open transaction after ${quiet.label} without faults and requests`,
          seen: `a session of ${view.name(open.session.client)} is ${formatIdle(open)}`,
          evidence: [open.session.respondedIn],
        });
      };

      const checkPools = (idle: readonly OpenSession[]): void => {
        report.exercise(CONNECTION);
        for (const program of runningPrograms(view)) {
          const node = program.kernel.self;
          for (const { name, checkedOut, waiting } of poolsOf(program)) {
            const closed = checkedOut.filter((each) => closedBefore.has(each));
            const ports = checkedOut.map((each) => socketOf(each)?.localPort);
            const unused = idle.filter(
              ({ session }) =>
                session.client === node && ports.includes(session.clientPort) && !session.hasSessionState,
            );
            const [first] = unused;
            // A program may keep one connection for itself.
            const isLeak = first !== undefined && (unused.length > 1 || waiting > 0);
            if (closed.length === 0 && !isLeak) continue;
            const what =
              first !== undefined && isLeak
                ? `${formatCount(unused.length, 'connection')} checked out, one ${formatIdle(first)}`
                : `${formatCount(closed.length, 'closed connection')} checked out`;
            report.violate(CONNECTION, {
              node,
              message: 'A connection is never released to its pool.',
              expected: `all released after ${quiet.label} without faults and requests`,
              seen: `the ${name} pool of ${view.name(node)} has ${what}`,
              ...(isLeak && { evidence: [first.session.respondedIn] }),
              remedy: 'Release the connection on every path, also if BEGIN or ROLLBACK fails.',
            });
          }
        }
      };

      return {
        onRequest(_node, _id, _body, origin) {
          if (origin < 0 && !time.isOver) time.restart();
        },
        onWake() {
          if (time.isOver && checkAt === Infinity) {
            closedBefore = new Set(
              runningPrograms(view)
                .flatMap(poolsOf)
                .flatMap(({ checkedOut }) => checkedOut.filter(isClosed)),
            );
            checkAt = view.now + DEFAULT_TIMEOUT;
            report.wakeAt(checkAt);
          }
          if (view.now !== checkAt) return;
          const idle = openSessions(view).filter(
            ({ session, age, isOrphaned }) =>
              session.activity === 'idle' &&
              age >= quiet.length &&
              !isOrphaned &&
              !awaitsResponse(session.client, session.clientPort),
          );
          checkTransactions(idle);
          checkPools(idle);
        },
      };

      /**
       * Whether a client connection is still awaiting a response. TCP retransmits for minutes after a long
       * partition, so a statement may still be in flight.
       */
      function awaitsResponse(client: number, port: number): boolean {
        const ends =
          runningPrograms(view).find(({ kernel }) => kernel.self === client)?.kernel.ports.established ?? [];
        return ends.some((end) => end.sender === port && end.awaitsResponse);
      }
    },
  };
}
