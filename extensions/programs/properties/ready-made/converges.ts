import { isDeepStrictEqual } from 'node:util';
import { HiddenState, UnseenState, defineExcuse } from '../../../../sim/index.ts';
import type {
  Monitor,
  ProcessTypes,
  PropertyWithWorkload,
  Reporter,
  ViolationDetail,
  WorldView,
} from '../../../../sim/index.ts';
import { expectKnown } from '../../runtime/program.ts';
import { isServed } from '../responses.ts';
import { shorten } from '../../runtime/labels/short-text.ts';
import { differenceClues } from './differences.ts';
import {
  contentOf,
  eventsOf,
  formatOperation,
  hasResponse,
  isAcknowledged,
  trackOperations,
} from './operations.ts';
import type { Operation } from './operations.ts';
import { RequestTemplate } from './request-template.ts';
import type { Ask } from './request-template.ts';
import { singleServer } from './single-server.ts';
import { storeWorkload } from './store-workload.ts';
import type { StoreWorkloadOptions } from './store-workload.ts';
import { QuietPeriod, QuietTimer } from './timing.ts';
import type { QuietOptions } from './timing.ts';
import { RecoveryWait } from '../recovery/recovery-wait.ts';
import type { Outstanding } from '../recovery/recovery-wait.ts';

/** Options of {@link converges}. */
export interface ConvergesOptions extends QuietOptions {
  /**
   * The request that stores `{value}` under `{key}`. A string names an exported function `(key, value)`. Default: the
   * system's own workload.
   */
  readonly write?: Ask;
  /**
   * The request whose responses are compared. A string names an exported function `(key)`. Default: the nodes' states
   * are compared.
   */
  readonly read?: Ask;
}

const ID = 'converges';

/** A node that has served none of the final reads of a key may have any value for it. */
export const UNREADABLE = defineExcuse({
  effect: 'undecided',
  cause: 'for a node that could not be read',
  remedy: 'To decide it, add the property answersInTheEnd(), or leave the node out with `at`.',
});

/** How often a failed final read is repeated. One may fail legitimately, as on an idle connection that has broken. */
const RETRIES = 2;

/**
 * Eventual consistency: all nodes have the same data at the end. Assumes that they replicate without being prompted,
 * and that the compared data has nothing node-specific, such as a name or a timestamp.
 *
 * ```ts
 * properties: [converges({ write: 'set', read: 'get' })],
 * ```
 *
 * @throws {TypeError} if the options are invalid
 */
export function converges(options: ConvergesOptions = {}): PropertyWithWorkload {
  expectKnown('converges', options, ['write', 'read', 'at', 'recoversWithin']);
  const { at } = options;
  if (options.write !== undefined && options.read === undefined)
    throw new TypeError('converges: write needs a read');
  const write =
    options.write === undefined
      ? null
      : new RequestTemplate('converges: write', options.write, ['key', 'value']).expect('value');
  const read =
    options.read === undefined
      ? null
      : new RequestTemplate('converges: read', options.read, write === null ? [] : ['key']);
  const quiet = new QuietPeriod('converges', options);
  const description =
    read === null
      ? "All nodes have the same state in the end, as exposed by the 'state' option of programs."
      : 'All nodes return the same response in the end.';
  return {
    name: ID,
    properties: [
      {
        id: ID,
        sentence: description,
        precondition:
          read === null
            ? 'two running nodes with a visible state after the quiet period'
            : 'an acknowledged write, and reads of its key at two nodes after the quiet period',
        requirements: [],
        kind: 'eventually',
      },
    ],
    ...(read !== null && { workload: storeWorkload({ write, read, at, quiet }) }),
    recovery: quiet.recovery,
    monitor: (view, report) =>
      read === null
        ? sameStatesMonitor(view, report, quiet, at)
        : sameResponsesMonitor(view, report, quiet, { write, read }),
  };
}

/** Describes two nodes that differ. */
function divergence(detail: Omit<ViolationDetail, 'message' | 'expected'>): Outstanding {
  return {
    subject: ID,
    isOverdue: true,
    violation: (waited) => ({
      ...detail,
      message: 'Two nodes differ in the end.',
      expected: `the same at all nodes after ${waited} without faults and writes`,
    }),
  };
}

function sameResponsesMonitor(
  view: WorldView<ProcessTypes>,
  report: Reporter,
  quiet: QuietPeriod,
  { write, read }: Pick<StoreWorkloadOptions, 'write' | 'read'>,
): Monitor<ProcessTypes> {
  /** Whether a write has been acknowledged. Without one, the nodes agree vacuously. */
  let isWritten = write === null;
  const time = new QuietTimer(view, report, quiet);
  /** The last served read after the quiet period, by key and node. */
  const reads = new Map<string | undefined, Map<number, Operation>>();
  /** The keys that were written while they differed. Their later reads say nothing about that difference. */
  const rewritten = new Set<string | undefined>();
  /** The final reads, by node and key. */
  const finalReads = new Map<string, Operation[]>();
  const isUnread = (all: readonly Operation[]): boolean =>
    all.every((each) => !hasResponse(each) || isServed(each.response) === false);
  const valueOf = (operation: Operation): unknown => {
    const content = contentOf(operation);
    return content === 'nothing' ? undefined : JSON.parse(content);
  };
  const differences = () =>
    [...reads].flatMap(([key, byNode]) => {
      const [first, ...others] = byNode.values();
      const other = first && others.find((each) => !isDeepStrictEqual(valueOf(each), valueOf(first)));
      return first === undefined || other === undefined ? [] : { key, first, other, all: [first, ...others] };
    });
  const wait = new RecoveryWait(view, report, {
    id: ID,
    quiet,
    outstanding() {
      const found = differences();
      if (found[0] === undefined) return null;
      const { first, other } = found[0];
      const seen = [first, other]
        .map((each) => `at ${view.name(each.node)}, ${formatOperation(each)}`)
        .join('; ');
      const clues = differenceClues(
        [view.name(first.node), valueOf(first)],
        [view.name(other.node), valueOf(other)],
      );
      return {
        ...divergence({
          node: other.node,
          others: [first.node],
          seen,
          clues,
          evidence: eventsOf(first, other),
        }),
        retry() {
          for (const { node, request } of found.flatMap(({ all }) => all)) report.probe?.(node, request);
        },
      };
    },
  });
  const onRead = (operation: Operation, key: string | undefined): void => {
    const tries = finalReads.get(`${operation.node} ${key}`) ?? [];
    if (view.latestEnd !== undefined && tries.length <= RETRIES && isUnread(tries))
      report.probe?.(operation.node, operation.request);
    if (isServed(operation.response) !== true || rewritten.has(key)) return;
    const byNode = reads.get(key) ?? new Map<number, Operation>();
    const isFirstReader = [...byNode.keys()][0] === operation.node;
    // Outside a wait, all reads are compared with the very first.
    if (isFirstReader && !wait.isWaiting) return;
    reads.set(key, byNode.set(operation.node, operation));
    if (byNode.size < 2) return;
    // Two identical rejections, as for a wrong URL, do not exercise the property.
    if (isWritten && [...byNode.values()].some(isAcknowledged)) report.exercise(ID);
    if (new Set([...byNode.values()].map(contentOf)).size > 1) wait.begin();
  };
  return {
    parts: read.host === undefined ? [] : [singleServer(view, report, ID, read.host)],
    ...trackOperations(view, (operation) => {
      const readFields = read.fieldsOf(operation.request);
      if (readFields !== null) {
        if (!time.isOver) return null;
        const name = `${operation.node} ${readFields.key}`;
        finalReads.set(name, [...(finalReads.get(name) ?? []), operation]);
        return () => onRead(operation, readFields.key);
      }
      const written = write?.fieldsOf(operation.request);
      if (!time.isOver) time.restart();
      else if (written !== null)
        for (const { key } of differences())
          if (key === undefined || key === written?.key) rewritten.add(key);
      return () => (isWritten ||= written !== null && isAcknowledged(operation));
    }),
    onWake: () => wait.onWake(),
    onEnd() {
      for (const [first] of [...finalReads.values()].filter(isUnread))
        if (first !== undefined)
          report.excuse?.(ID, UNREADABLE, `at ${view.name(first.node)}, ${formatOperation(first)}`);
    },
    overtime: (end) => wait.overtime(end),
  };
}

function sameStatesMonitor(
  view: WorldView<ProcessTypes>,
  report: Reporter,
  quiet: QuietPeriod,
  at: readonly string[] | undefined,
): Monitor<ProcessTypes> {
  const time = new QuietTimer(view, report, quiet);
  const all = Array.from({ length: view.nodeCount }, (_, node) => node);
  const unknown = at?.find((name) => !all.some((node) => view.name(node) === name));
  if (unknown !== undefined) throw new TypeError(`converges: at names '${unknown}', which is not a node`);
  const wait = new RecoveryWait(view, report, {
    id: ID,
    quiet,
    outstanding() {
      const [first, ...others] = all.filter(
        (node) =>
          (at?.includes(view.name(node)) ?? view.isMember(node)) &&
          view.state(node) !== undefined &&
          !(view.state(node) instanceof HiddenState),
      );
      if (first === undefined || others.length === 0) return null;
      if (!(view.state(first) instanceof UnseenState)) report.exercise(ID);
      const other = others.find((node) => !isDeepStrictEqual(view.state(node), view.state(first)));
      if (other === undefined) return null;
      const seen = [first, other]
        .map((node) => `${view.name(node)} has ${shorten(JSON.stringify(view.state(node)))}`)
        .join('; ');
      const clues = differenceClues(
        [view.name(first), view.state(first)],
        [view.name(other), view.state(other)],
      );
      return divergence({ node: other, others: [first], seen, clues });
    },
  });
  return {
    onRequest(_node, _id, _body, origin) {
      if (origin < 0 && !time.isOver) time.restart();
    },
    onWake() {
      if (wait.isWaiting) wait.onWake();
      else if (time.isOver) wait.begin();
    },
    overtime: (end) => wait.overtime(end),
  };
}
