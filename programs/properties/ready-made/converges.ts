import { isDeepStrictEqual } from 'node:util';
import { HiddenState } from '../../../sim/index.ts';
import type { Monitor, ProcessTypes, PropertyWithWorkload, Reporter, WorldView } from '../../../sim/index.ts';
import { expectKnown } from '../../runtime/program.ts';
import { isServed } from '../responses.ts';
import { shorten } from '../../runtime/labels/short-text.ts';
import { contentOf, eventsOf, formatOperation, isAcknowledged, trackOperations } from './operations.ts';
import type { Operation } from './operations.ts';
import { RequestTemplate } from './request-template.ts';
import type { Ask } from './request-template.ts';
import { storeWorkload } from './store-workload.ts';
import type { StoreWorkloadOptions } from './store-workload.ts';
import { QuietPeriod, QuietTimer } from './timing.ts';
import type { QuietOptions } from './timing.ts';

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
  expectKnown('converges', options, ['write', 'read', 'at', 'quiet']);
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
  const quiet = new QuietPeriod('converges', options.quiet);
  const description =
    read === null
      ? "All nodes have the same state in the end, as exposed by the 'state' option of programs."
      : 'All nodes return the same response in the end.';
  return {
    name: ID,
    properties: [{ id: ID, sentence: description, requirements: [], kind: 'eventually' }],
    ...(read !== null && { workload: storeWorkload({ write, read, at, quiet }) }),
    recovery: quiet.recovery,
    monitor: (view, report) =>
      read === null
        ? sameStatesMonitor(view, report, quiet, at)
        : sameResponsesMonitor(view, report, quiet, { write, read }),
  };
}

function divergenceDetails(quiet: QuietPeriod): {
  readonly message: string;
  readonly expected: string;
  readonly remedy: string;
} {
  const expected = `the same at all nodes after ${quiet.label} without faults and writes`;
  return { message: 'Two nodes differ in the end.', expected, remedy: quiet.hint };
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
  /** The first read of each key after the quiet period. */
  const firsts = new Map<string | undefined, Operation>();
  const valueOf = (operation: Operation): unknown => {
    const content = contentOf(operation);
    return content === 'nothing' ? undefined : JSON.parse(content);
  };
  return trackOperations(view, (operation) => {
    const readFields = read.fieldsOf(operation.request);
    if (readFields === null && !time.isOver) time.restart();
    if (readFields === null)
      return () => (isWritten ||= write?.fieldsOf(operation.request) !== null && isAcknowledged(operation));
    if (!time.isOver) return null;
    return () => {
      // Other properties report a node that does not respond.
      if (isServed(operation.response) !== true) return;
      const first = firsts.get(readFields.key) ?? operation;
      firsts.set(readFields.key, first);
      if (first.node === operation.node) return;
      // Two identical rejections, as for a wrong URL, do not exercise the property.
      if (isWritten && (isAcknowledged(first) || isAcknowledged(operation))) report.exercise(ID);
      if (isDeepStrictEqual(valueOf(first), valueOf(operation))) return;
      report.violate(ID, {
        ...divergenceDetails(quiet),
        node: operation.node,
        others: [first.node],
        seen: [first, operation]
          .map((each) => `at ${view.name(each.node)}, ${formatOperation(each)}`)
          .join('; '),
        evidence: eventsOf(first, operation),
      });
    };
  });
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
  return {
    onRequest(_node, _id, _body, origin) {
      if (origin < 0 && !time.isOver) time.restart();
    },
    onWake() {
      if (!time.isOver) return;
      const [first, ...others] = all.filter(
        (node) =>
          (at?.includes(view.name(node)) ?? view.isMember(node)) &&
          view.state(node) !== undefined &&
          !(view.state(node) instanceof HiddenState),
      );
      if (first === undefined || others.length === 0) return;
      report.exercise(ID);
      const other = others.find((node) => !isDeepStrictEqual(view.state(node), view.state(first)));
      if (other === undefined) return;
      const seen = [first, other]
        .map((node) => `${view.name(node)} has ${shorten(JSON.stringify(view.state(node)))}`)
        .join('; ');
      report.violate(ID, { ...divergenceDetails(quiet), node: other, others: [first], seen });
    },
  };
}
