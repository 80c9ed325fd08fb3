import { NOT_MADE } from '../../../../sim/format/text/measure-name.ts';
import { MILLISECOND } from '../../../../sim/index.ts';
import type { PropertyWithWorkload, TimedRequest, ViolationDetail, Workload } from '../../../../sim/index.ts';
import { UniqueWritesWatch } from '../../../../sim/checks/linearizability/unique-writes-watch.ts';
import { expectKnown } from '../../../../sim/primitives/values/expect-known.ts';
import type { HttpResponse } from '../../runtime/requests/request-types.ts';
import { responseKind } from '../responses.ts';
import {
  Interruptions,
  conflictClue,
  eventsOf,
  formatOperation,
  formatOperationRequest,
  hasResponse,
  isAcknowledged,
  trackOperations,
  wordsIn,
  wordsOf,
} from './operations.ts';
import type { Operation } from './operations.ts';
import { RequestTemplate } from './request-template.ts';
import type { Ask } from './request-template.ts';
import { NEVER_WRITTEN, StaleReadCauses } from './stale-read-cause.ts';
import { SEARCH_LIMIT, defineExcuse } from '../../../../sim/index.ts';

/** The response does not show which of its values is the key's. */
export const SEVERAL_VALUES = defineExcuse({
  effect: 'undecided',
  cause: 'for a response with several values',
  remedy: 'To decide it, give the property a `read` that returns only the value of its key.',
});

/** Options of {@link linearizableStore}. */
export interface LinearizableStoreOptions {
  /** The request that stores `{value}` under `{key}`. A string names an exported function `(key, value)`. */
  readonly write: Ask;
  /** The request whose response contains the value of `{key}`. A string names an exported function `(key)`. */
  readonly read: Ask;
  /** The nodes that get the requests. Default: all programs, or all `httpClient()` nodes if the URL has a host. */
  readonly at?: readonly string[];
}

const ID = 'linearizable-store';

/** The mean times between two requests, of which a seed picks one. A stale read may last only for milliseconds. */
const MEAN_GAPS = [5, 25, 100, 500].map((ms) => ms * MILLISECOND);

/** The most requests of a run. Fast clients therefore work only for a part of it. */
const MAX_REQUESTS = 800;

/** The keys of other workloads begin at 1. */
const FIRST_KEY = 1001;

/** The values of a plan's workloads have lower numbers. */
const FIRST_EXTRA_VALUE = 1_000_000;

/** The most keys of a run. */
const MAX_KEYS = 4;

/** The keys that only this property's workload writes. */
const OWN_KEYS = new Set(Array.from({ length: MAX_KEYS }, (_, offset) => `key${FIRST_KEY + offset}`));

/** The form of the values that ready-made workloads write. */
const VALUE = /^value\d+-*$/;

/** The most operations that a violation cites. */
const MAX_EVIDENCE = 3;

const NOT_FOUND = 404;

/**
 * Linearizability: every read returns the latest write, as if there were a single copy of the data. A write that fails or
 * gets no response may take effect at any later time. A read counts if it is acknowledged or gets the status 404. Assumes
 * a store without expiry that is empty at first, and responses that contain at most one value. Without `{key}`, only
 * ready-made workloads may write.
 *
 * ```ts
 * properties: [linearizableStore({ write: 'set', read: 'get' })],
 * ```
 *
 * @throws {TypeError} if the options are invalid
 */
export function linearizableStore(options: LinearizableStoreOptions): PropertyWithWorkload {
  expectKnown('linearizableStore', options, ['write', 'read', 'at']);
  const write = new RequestTemplate('linearizableStore: write', options.write, ['key', 'value']).expect(
    'value',
  );
  const read = new RequestTemplate('linearizableStore: read', options.read, ['key']);
  if (write.has('key') !== read.has('key'))
    throw new TypeError(
      "linearizableStore: write and read must both have the placeholder '{key}', or neither",
    );
  return {
    name: ID,
    properties: [
      {
        id: ID,
        sentence: 'Every read returns the latest write, as if there were a single copy of the data.',
        precondition: 'a read that returns the value of a write',
        requirements: [],
        kind: 'always',
      },
    ],
    workload: steadyWorkload(write, read, options.at),
    monitor(view, report) {
      const watch = new UniqueWritesWatch();
      const interruptions = new Interruptions(view);
      /** The operations by their id in `watch`. */
      const operations = new Map<number, Operation>();
      /** The words of all requests that are not this property's. */
      const foreign = new Set<string>();
      const written = new Set<string>();

      /** The written values, each after its key. */
      const pairs = new Set<string>();
      const causes = new StaleReadCauses(view);
      /** The causes that have been accepted in this run. Their further reads need no report. */
      const accepted = new Set<string>();

      const violationBy = (
        reading: Operation,
        key: string,
        values: readonly string[],
        window: typeof watch.window,
      ): ViolationDetail => {
        const others = (window?.operations ?? [])
          .flatMap(({ invokedAt }) => operations.get(invokedAt) ?? [])
          .filter((each) => each !== reading && hasResponse(each))
          .sort((a, b) => a.responseEvent - b.responseEvent)
          .slice(-MAX_EVIDENCE);
        // A late acknowledgement of the value that was read shows nothing newer.
        const last = others.findLast(
          ({ request, responseEvent }) =>
            responseEvent < reading.requestEvent && !values.includes(write.fieldsOf(request)?.value ?? ''),
        );
        const source = [...operations.values()].filter(({ request }) => {
          const fields = write.fieldsOf(request);
          return (fields?.key ?? '') === key && values.includes(fields?.value ?? '');
        });
        const earlier =
          last && (write.fieldsOf(last.request) === null ? formatOperation : formatOperationRequest)(last);
        return {
          node: reading.node,
          others: [...new Set(others.map(({ node }) => node))].filter((node) => node !== reading.node),
          message: 'A read does not return the latest write.',
          expected:
            earlier === undefined ? 'a value that a single copy could have' : `nothing older than ${earlier}`,
          seen: formatOperation(reading),
          clues: [conflictClue(view, [...source, last ?? others.slice(-2), reading].flat())],
          subject: [key, ...values, (last && write.fieldsOf(last.request)?.value) ?? []].flat(),
          evidence: [
            ...eventsOf(...others, reading),
            ...(last === undefined ? [] : interruptions.since(last)),
          ],
        };
      };
      const onRead = (reading: Operation, id: number, key: string): void => {
        const isAnswered =
          isAcknowledged(reading) || (reading.response as HttpResponse | null)?.status === NOT_FOUND;
        const values = isAnswered ? [...wordsOf(reading)].filter((word) => VALUE.test(word)) : [];
        if (values.length > 1) report.excuse?.(ID, SEVERAL_VALUES, formatOperation(reading));
        // Another workload may have written the value with a request of its own.
        const isForeign =
          values.some((value) => !written.has(value) && (key !== '' || foreign.has(value))) &&
          !OWN_KEYS.has(key);
        // The system's own requests may have written a value of another form.
        const isOpaque = values.length === 0 && key !== '' && !OWN_KEYS.has(key);
        if (!isAnswered || values.length > 1 || isForeign || isOpaque) return void watch.fail(id);
        if (values.length > 0) report.exercise(ID);
        const [value = null] = values;
        const isStale = watch.contradicts(id, value);
        if (!isStale && watch.verdict === 'not-linearizable') return;
        if (!isStale && watch.ok(id, value) !== 'not-linearizable')
          return causes.onResult(reading, key, value);
        const cause =
          value !== null && !pairs.has(`${key} ${value}`)
            ? NEVER_WRITTEN
            : causes.causeOf(reading, key, (other) => watch.precedes(key, value, other));
        if (!accepted.has(cause))
          report.violate(ID, {
            ...violationBy(reading, key, values, isStale ? watch.windowWith(id, value) : watch.window),
            cause,
            isCauseOptional: true,
            onAccepted: () => void accepted.add(cause),
          });
        // The history continues without this read, so that an accepted failure hides no other.
        if (isStale) watch.fail(id);
      };

      return {
        parts: [interruptions],
        ...trackOperations(view, (operation) => {
          const { key = '', value } =
            write.fieldsOf(operation.request) ?? read.fieldsOf(operation.request) ?? {};
          if (value === undefined && read.fieldsOf(operation.request) === null) {
            for (const word of wordsIn(JSON.stringify(operation.request) ?? '')) foreign.add(word);
            return null;
          }
          const id = watch.invoke(
            view.name(operation.node),
            value === undefined ? { kind: 'get', key } : { kind: 'put', key, value },
          );
          operations.set(id, operation);
          causes.onRequest(operation);
          if (value === undefined) return () => onRead(operation, id, key);
          written.add(value);
          pairs.add(`${key} ${value}`);
          return () => {
            if (responseKind(operation.response) === NOT_MADE) watch.fail(id);
            else if (isAcknowledged(operation)) {
              watch.ok(id, null);
              causes.onResult(operation, key, value);
            }
          };
        }),
        onEnd() {
          if (watch.verdict === 'unknown') report.excuse?.(ID, SEARCH_LIMIT);
        },
      };
    },
  };
}

/** Returns a workload of reads and unique writes of a few keys, at a rate that the seed picks. */
function steadyWorkload(
  write: RequestTemplate,
  read: RequestTemplate,
  at: readonly string[] | undefined,
): Workload {
  return {
    key: JSON.stringify([ID, write.text, read.text, at]),
    requests(random, run) {
      const [writers, readers] = [write.targetNodes(run, at), read.targetNodes(run, at)];
      const [gap, keys, writeChance] = [
        random.pick(MEAN_GAPS),
        random.pick([1, 2, MAX_KEYS]),
        random.pick([0.2, 0.5]),
      ];
      const requests: TimedRequest[] = [];
      let time = random.int(0, Math.max(0, run.chaos - gap * MAX_REQUESTS));
      for (; time < run.chaos && requests.length < MAX_REQUESTS; time += random.int(0, 2 * gap)) {
        const key = `key${FIRST_KEY + random.int(0, keys - 1)}`;
        const value = `value${run.planned.length + requests.length + 1}`;
        const [template, nodes] = random.chance(writeChance) ? [write, writers] : [read, readers];
        requests.push({ at: time, node: random.pick(nodes), body: template.with({ key, value }) });
      }
      return requests;
    },
    writesAt(receivers, nodes) {
      const writers = write.targetNodes({ nodes, habits: { delays: [], syncing: [] } }, at);
      if (!receivers.every((name) => writers.includes(name))) return undefined;
      return (serial) => write.with({ key: `key${FIRST_KEY}`, value: `value${FIRST_EXTRA_VALUE + serial}` });
    },
  };
}
