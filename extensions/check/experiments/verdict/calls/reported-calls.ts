import { relative } from 'node:path';
import { abbreviateGenerated } from '../../../../../platform/secrets/positions.ts';
import { maskWhole } from '../../../../../platform/secrets/secrets.ts';
import { shortenStatements } from '../../../../programs/databases/shared/short-statement.ts';
import type { Call, FaultKind } from '../../lab/actor.ts';
import { resourceOf } from '../../probes/footprint.ts';
import { MAX_DESCRIBED } from '../differences.ts';
import type { Difference } from '../differences.ts';
import type { CheckFinding, ReportedCall } from '../finding.ts';
import { linesOf } from './call-lines.ts';
import { keyCalls } from './key-calls.ts';

const FAULTS: Readonly<Record<FaultKind, string>> = {
  'break-before': 'the connection breaks before this',
  'break-after': 'the connection breaks before the reply',
  'kill-after': 'then the service is killed',
};

const MAX_SHOWN_CALLS = 10;
const MAX_ERROR_LENGTH = 100;

/** What else is known about a finding whose calls are selected. */
interface CallContext {
  /** Further calls of the same code. */
  readonly others?: readonly Call[];
  readonly remarks?: ReadonlyMap<Call, string>;
  /** The description of the data that are wrong. */
  readonly state?: string;
  /** The differences that `state` describes. */
  readonly differences?: readonly Pick<Difference, 'table' | 'data'>[];
}

/** The calls that explain a finding: the wanted ones, those that are remarkable, and the ends of transactions. */
export function selectReportedCalls(
  calls: readonly Call[],
  isWanted: (call: Call) => boolean,
  { others = [], remarks, state = '', differences = [] }: CallContext = {},
): readonly ReportedCall[] {
  const { transactions, outside } = transactionsIn(calls);
  const remarkOn = (call: Call): string => {
    const { fault, wasBlocked, isError, result } = call;
    if (fault !== null) return FAULTS[fault];
    if (isError)
      return `fails with ${abbreviateGenerated(maskWhole(result ?? '')).slice(0, MAX_ERROR_LENGTH)}`;
    if (outside.has(call)) return 'commits at once, outside the transaction that its request has open';
    return wasBlocked ? 'waits for a lock' : (remarks?.get(call) ?? '');
  };
  const isRemarkable = (call: Call): boolean => remarkOn(call) !== '';
  const relevant = calls.filter((call) => isWanted(call) || isRemarkable(call) || call.ends !== undefined);
  // If there are too many calls, the reads after a request's first write are left out, and then repeated
  // reads of a table.
  const without = (
    list: readonly Call[],
    isEarlier: (earlier: Call, read: Call) => boolean,
  ): readonly Call[] =>
    list.length <= MAX_SHOWN_CALLS
      ? list
      : list.filter(
          (call, at) =>
            call.writes.length > 0 ||
            call.reads.length === 0 ||
            isRemarkable(call) ||
            !list.slice(0, at).some((earlier) => earlier.by === call.by && isEarlier(earlier, call)),
        );
  const fewer = without(
    without(relevant, ({ writes }) => writes.length > 0),
    (earlier, { reads }) => earlier.reads.some((table) => reads.includes(table)),
  );
  const differing = differences
    .slice(0, MAX_DESCRIBED)
    .map(({ table, data }) => resourceOf({ table, kind: data }));
  const key = keyCalls(fewer, isRemarkable, state, differing);
  const all = [...calls, ...others];
  const numberOf = (call: Call, keyOf: (each: Call) => object | undefined): number | null =>
    [...new Set(fewer.flatMap((each) => keyOf(each) ?? []))].findIndex((each) => each === keyOf(call)) + 1 ||
    null;
  return fewer.map((call) => ({
    by: call.by,
    connection: numberOf(call, ({ server, connection }) =>
      server === 'http' || server === 'smtp' ? undefined : connection,
    ),
    transaction: numberOf(call, (each) => transactions.get(each)),
    text: shortenStatements([compact(maskWhole(call.text))]),
    ...linesOf(call, all),
    isKey: key.has(call),
    event: call.event,
    remark: remarkOn(call),
  }));
}

/** Maps each call in a transaction to the first call of that, and finds the writes that bypass their request's transaction. */
function transactionsIn(calls: readonly Call[]): {
  readonly transactions: ReadonlyMap<Call, Call>;
  readonly outside: ReadonlySet<Call>;
} {
  const [open, transactions, outside] = [new Map<object, Call>(), new Map<Call, Call>(), new Set<Call>()];
  for (const call of calls) {
    const { connection, isInTransaction, ends, fault } = call;
    const first = open.get(connection) ?? (isInTransaction ? call : undefined);
    if (first !== undefined && (isInTransaction || ends !== undefined || fault !== null)) {
      transactions.set(call, first);
      if (isInTransaction) open.set(connection, first);
      else open.delete(connection);
    } else if (
      call.writes.length > 0 &&
      [...open.values()].some(({ by, server }) => by === call.by && server === call.server)
    )
      outside.add(call);
  }
  return { transactions, outside };
}

/**
 * Shortens a statement of an ORM: it drops the table name before each column if there is no join, and
 * abbreviates UUIDs and other generated values.
 */
function compact(text: string): string {
  const short = abbreviateGenerated(
    text.replace(/\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{8}([\da-f]{4})\b/gi, '…$1'),
  );
  const qualifier = /\bjoin\b/i.test(text) ? /"\w+"\.(?="\w+"\."\w+")/g : /(?:"\w+"\.)+(?=")/g;
  return short.replace(qualifier, '');
}

/** Returns a finding whose source lines are relative to a folder. */
export function withRelativeLines(finding: CheckFinding, directory: string): CheckFinding {
  const calls = finding.calls.map((call) => ({
    ...call,
    source: call.source && relative(directory, call.source),
    handler: call.handler && relative(directory, call.handler),
  }));
  return { ...finding, calls };
}
