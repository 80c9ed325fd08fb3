import type { PropertyWithWorkload, ViolationDetail, Duration } from '../../../../sim/index.ts';
import { expectKnown } from '../../runtime/program.ts';
import { isServed } from '../responses.ts';
import { LossWindow } from './loss-window.ts';
import type { LossDescription, Moment } from './loss-window.ts';
import {
  Interruptions,
  formatOperationRequest,
  conflictClue,
  eventsOf,
  formatOperation,
  hangs,
  hasResponse,
  isAcknowledged,
  timeoutHint,
  trackOperations,
  wordsOf,
} from './operations.ts';
import type { Operation } from './operations.ts';
import { RequestTemplate } from './request-template.ts';
import type { Ask } from './request-template.ts';
import { storeWorkload } from './store-workload.ts';
import { DEFAULT_TIMEOUT, QuietPeriod, QuietTimer } from './timing.ts';
import type { QuietOptions } from './timing.ts';
import { RecoveryWait } from '../recovery/recovery-wait.ts';
import type { Outstanding } from '../recovery/recovery-wait.ts';
import { ExpiryProbe } from '../recovery/expiry-probe.ts';
import { defineExcuse, microsOfText } from '../../../../sim/index.ts';
import { unexplainedFirst } from '../silent-connections.ts';

/** Options of {@link confirmedIsKept}. */
export interface ConfirmedIsKeptOptions extends QuietOptions {
  /** The request that stores `{value}` under `{key}`. A string names an exported function `(key, value)`. */
  readonly write: Ask;
  /** The request whose response contains the value of `{key}`. A string names an exported function `(key)`. */
  readonly read: Ask;
  /** Whether overlapping writes of one node must take effect in the order of their calls. Default: false. */
  readonly inOrder?: boolean;
  /**
   * The promise of a store that syncs or saves periodically: a crash may take the writes that were acknowledged within
   * this time before it. Time in which the crashed node had a pause, a disk fault or a sync does not count. Default: none.
   */
  readonly mayLose?: Duration;
}

/** The id of the property. */
export const CONFIRMED_IS_KEPT = 'confirmed-is-kept';

/** The system has declared that a crash may take its latest writes. */
export const WITHIN_MAY_LOSE = defineExcuse({ effect: 'exempt', cause: 'within mayLose' });

/** A write operation and the value that it stores. */
interface Write {
  readonly operation: Operation;
  readonly value: string;
  /** The moment of its acknowledgement; null before that. */
  acknowledged: Moment | null;
}

type Acknowledged = Write & { readonly acknowledged: Moment };

function wasRead(reading: Operation): boolean {
  return hasResponse(reading) && isServed(reading.response) === true;
}

/**
 * Durability: every acknowledged write is still there at the end, unless it was overwritten. Assumes that all target
 * nodes share one store without expiry.
 *
 * ```ts
 * properties: [confirmedIsKept({ write: 'set', read: 'get' })],
 * ```
 *
 * @throws {TypeError} if the options are invalid
 */
export function confirmedIsKept(options: ConfirmedIsKeptOptions): PropertyWithWorkload {
  expectKnown('confirmedIsKept', options, ['write', 'read', 'at', 'recoversWithin', 'inOrder', 'mayLose']);
  const mayLose =
    options.mayLose === undefined ? null : microsOfText('confirmedIsKept: mayLose', options.mayLose);
  const write = new RequestTemplate('confirmedIsKept: write', options.write, ['key', 'value']).expect(
    'value',
  );
  const read = new RequestTemplate('confirmedIsKept: read', options.read, ['key']);
  const quiet = new QuietPeriod('confirmedIsKept', options);
  /** Whether `first`, if it took effect at all, certainly did so before `second`. */
  const precedes = (first: Operation, second: Operation): boolean =>
    (first.responseEvent < second.requestEvent && isAcknowledged(first)) ||
    (options.inOrder === true && first.node === second.node && first.requestEvent < second.requestEvent);
  return {
    name: CONFIRMED_IS_KEPT,
    properties: [
      {
        id: CONFIRMED_IS_KEPT,
        sentence: 'An acknowledged write is still there at the end, unless a later one has replaced it.',
        precondition: 'an acknowledged write, and a read of its key after the quiet period',
        requirements: [],
        kind: 'eventually',
      },
    ],
    workload: storeWorkload({ write, read, at: options.at, quiet }),
    recovery: quiet.recovery,
    monitor(view, report) {
      const time = new QuietTimer(view, report, quiet);
      const interruptions = new Interruptions(view);
      /** The writes of each key, in the order in which they were requested. */
      const writes = new Map<string, Write[]>();
      const unanswered = new Map<Operation, string | undefined>();
      const window = new LossWindow(view, mayLose);

      /** The first failure of each final read that has not succeeded since, by node and key. */
      const failed = new Map<string, Outstanding & { readonly subject: Operation }>();
      /** The entries of `failed` whose repeated write is missing too, so that the store hides its data, and has not lost them. */
      const hidden = new Set<string>();
      const wait = new RecoveryWait(view, report, {
        id: CONFIRMED_IS_KEPT,
        quiet,
        outstanding: () => unexplainedFirst(view, failed.values(), ({ subject }) => subject.node)[0] ?? null,
      });
      const probe = new ExpiryProbe(view, report, CONFIRMED_IS_KEPT);
      const retry = (): void => {
        for (const { subject } of failed.values()) report.probe?.(subject.node, subject.request);
      };

      const checkKey = (
        reading: Operation,
        all: readonly Write[],
        earlier: Outstanding | undefined,
      ): ViolationDetail | null => {
        const acknowledgedWrites = all.filter(
          (each): each is Acknowledged =>
            each.acknowledged !== null && each.operation.responseEvent < reading.requestEvent,
        );
        const required = acknowledgedWrites.filter(
          ({ operation, acknowledged }) => !window.mayLose({ ...operation, acknowledged }),
        );
        const isRead = wasRead(reading);
        const words = wordsOf(reading);
        const found = isRead ? all.filter(({ value }) => words.has(value)) : [];
        /** Returns the write among some that the read contradicts, if any. */
        const lostAmong = (some: readonly Acknowledged[]): Acknowledged | undefined => {
          const replacing = ({ operation }: Write): Acknowledged | undefined =>
            some.findLast((later) => precedes(operation, later.operation));
          if (found.some((each) => replacing(each) === undefined)) return undefined;
          return (found[0] && replacing(found[0])) ?? some.at(-1);
        };
        if (required.length > 0) report.exercise(CONFIRMED_IS_KEPT);
        // A value that was not missing before a jump of the clocks may have expired through it.
        const mayHaveExpired =
          wait.hasJumped && earlier?.needsExpiry !== true && isRead && found.length === 0;
        if (mayHaveExpired && (earlier === undefined || required.length === 0)) return null;
        const lost = lostAmong(required);
        if (lost === undefined) {
          if (isRead && lostAmong(acknowledgedWrites) !== undefined)
            report.excuse?.(CONFIRMED_IS_KEPT, WITHIN_MAY_LOSE);
          return null;
        }
        const failedLater = found.length === 0 ? failedWriteAfter(lost, all, reading) : [];
        const described = window.describe({ ...lost.operation, acknowledged: lost.acknowledged });
        const { when, cause, remedy: hint } = blamingFailedWrite(described, failedLater[0]);
        const remedy = timeoutHint(view, reading) ?? hint;
        const value = lost.value.replace(/-+$/, '');
        const violation = {
          node: reading.node,
          others: lost.operation.node === reading.node ? [] : [lost.operation.node],
          message: isRead ? 'An acknowledged write is lost.' : 'An acknowledged write cannot be read.',
          expected: `${value}, since ${formatOperationRequest(lost.operation)} was acknowledged${when}`,
          seen: formatOperation(reading),
          clues: [conflictClue(view, [found[0]?.operation ?? [], lost.operation, reading].flat())],
          subject: [write.fieldsOf(lost.operation.request)?.key ?? [], value].flat(),
          evidence: [
            ...eventsOf(...found.slice(0, 1).map(({ operation }) => operation), lost.operation, reading),
            ...eventsOf(...failedLater),
            ...interruptions.since(lost.operation),
          ],
          ...(cause !== undefined && { cause }),
          ...(remedy !== undefined && { remedy }),
        };
        if (!mayHaveExpired) return violation;
        probe.begin({ value: lost.value, write: lost.operation, read: reading, violation });
        return null;
      };
      /** Checks a final read. A read without a key is checked against all keys. */
      const checkRead = (reading: Operation, key: string | undefined): void => {
        unanswered.delete(reading);
        const keys = key === undefined || !write.has('key') ? [...writes.values()] : [writes.get(key) ?? []];
        const name = `${reading.node} ${key}`;
        const earlier = failed.get(name);
        const [violation] = keys.flatMap((all) => checkKey(reading, all, earlier) ?? []);
        // Another property may have repeated the write since, which does not bring the lost one back.
        const repeated = keys
          .flat()
          .filter(
            ({ operation }) =>
              earlier?.needsExpiry === true && operation.requestEvent > earlier.subject.requestEvent,
          );
        if (violation === undefined) {
          if (repeated.length === 0 || hidden.has(name)) failed.delete(name);
          return;
        }
        const needsExpiry = wasRead(reading);
        const isOld = ({ acknowledged }: Write): boolean =>
          (acknowledged?.now ?? Infinity) <= reading.requestedAt - DEFAULT_TIMEOUT;
        if (needsExpiry && repeated.some(isOld)) hidden.add(name);
        if (earlier === undefined || (needsExpiry && earlier.needsExpiry !== true))
          failed.set(name, {
            subject: reading,
            isOverdue: true,
            needsExpiry,
            forbidsJump: hangs(view, reading),
            violation: () => violation,
            retry,
          });
        wait.begin();
      };

      return {
        parts: [interruptions, window],
        ...trackOperations(view, (operation) => {
          const ofProbe = probe.track(operation);
          if (ofProbe !== null) return ofProbe;
          const written = write.fieldsOf(operation.request);
          if (written !== null) {
            const { key = '', value = '' } = written;
            const tracked: Write = { operation, value, acknowledged: null };
            writes.set(key, [...(writes.get(key) ?? []), tracked]);
            if (!wait.isWaiting) time.restart();
            return () => {
              if (isAcknowledged(operation)) tracked.acknowledged = window.mark();
            };
          }
          const readFields = time.isOver || wait.isWaiting ? read.fieldsOf(operation.request) : null;
          if (readFields === null) return null;
          unanswered.set(operation, readFields.key);
          report.wakeAt(view.now + DEFAULT_TIMEOUT);
          return () => checkRead(operation, readFields.key);
        }),
        overtime: (end) => probe.overtime(wait.overtime(end)),
        onWake() {
          wait.onWake();
          probe.onWake();
          for (const [reading, key] of unanswered)
            if (view.now >= reading.requestedAt + DEFAULT_TIMEOUT) checkRead(reading, key);
        },
      };
    },
  };
}

/** The last write of a key that has failed between a lost one and the read, if any. */
function failedWriteAfter(lost: Write, all: readonly Write[], reading: Operation): readonly Operation[] {
  return all
    .map(({ operation }) => operation)
    .filter(
      (each) => each.requestEvent > lost.operation.responseEvent && each.responseEvent < reading.requestEvent,
    )
    .filter((each) => !isAcknowledged(each))
    .slice(-1);
}

/** A crash does not explain the loss of data that was long written back, but a failed rewrite does. */
function blamingFailedWrite(described: LossDescription, failed: Operation | undefined): LossDescription {
  if (failed === undefined || (described.remedy !== undefined && described.cause === undefined))
    return described;
  const remedy = `A later write may have destroyed the value: ${formatOperation(failed)}`;
  return { ...described, when: '', remedy };
}
