import type { PropertyWithWorkload, ViolationDetail } from '../../../sim/index.ts';
import { expectKnown } from '../../runtime/program.ts';
import { isServed } from '../responses.ts';
import {
  Interruptions,
  formatOperationRequest,
  contentOf,
  eventsOf,
  formatOperation,
  hasResponse,
  isAcknowledged,
  timeoutHint,
  trackOperations,
} from './operations.ts';
import type { Operation } from './operations.ts';
import { RequestTemplate } from './request-template.ts';
import type { Ask } from './request-template.ts';
import { storeWorkload } from './store-workload.ts';
import { DEFAULT_TIMEOUT, QuietPeriod, QuietTimer } from './timing.ts';
import type { QuietOptions } from './timing.ts';
import { RecoveryWait } from '../recovery/recovery-wait.ts';
import type { Outstanding } from '../recovery/recovery-wait.ts';

/** Options of {@link confirmedIsKept}. */
export interface ConfirmedIsKeptOptions extends QuietOptions {
  /** The request that stores `{value}` under `{key}`. A string names an exported function `(key, value)`. */
  readonly write: Ask;
  /** The request whose response contains the value of `{key}`. A string names an exported function `(key)`. */
  readonly read: Ask;
  /** Whether overlapping writes of one node must take effect in the order of their calls. Default: false. */
  readonly inOrder?: boolean;
}

const ID = 'confirmed-is-kept';

const POWER_LOSS_HINT =
  "If the program promises nothing about power loss, kill only its process: faults: ['kill'].";

/** A write operation and the value that it stores. */
interface Write {
  readonly operation: Operation;
  readonly value: string;
}

function wasRead(reading: Operation): boolean {
  return hasResponse(reading) && isServed(reading.response) === true;
}

/**
 * Durability: every acknowledged write is still there at the end, unless it was overwritten. Assumes that all target
 * nodes share one store without expiry. A program that never syncs a file may lose writes in a power loss.
 *
 * ```ts
 * properties: [confirmedIsKept({ write: 'set', read: 'get' })],
 * ```
 *
 * @throws {TypeError} if the options are invalid
 */
export function confirmedIsKept(options: ConfirmedIsKeptOptions): PropertyWithWorkload {
  expectKnown('confirmedIsKept', options, ['write', 'read', 'at', 'quiet', 'inOrder']);
  const write = new RequestTemplate('confirmedIsKept: write', options.write, ['key', 'value']).expect(
    'value',
  );
  const read = new RequestTemplate('confirmedIsKept: read', options.read, ['key']);
  const quiet = new QuietPeriod('confirmedIsKept', options.quiet);
  /** Whether `first`, if it took effect at all, certainly did so before `second`. */
  const precedes = (first: Operation, second: Operation): boolean =>
    (first.responseEvent < second.requestEvent && isAcknowledged(first)) ||
    (options.inOrder === true && first.node === second.node && first.requestEvent < second.requestEvent);
  return {
    name: ID,
    properties: [
      {
        id: ID,
        sentence: 'An acknowledged write is still there at the end, unless a later one has replaced it.',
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
      let syncs = false;
      /**
       * The number of the last event at which a power loss discarded file changes before any program had
       * synced a file. Writes requested up to that event may be lost without a violation.
       */
      let excusedUpTo = -1;
      let hasLostPower = false;

      /** The first failure of each final read that has not succeeded since, by node and key. */
      const failed = new Map<string, Outstanding & { readonly subject: Operation }>();
      const wait = new RecoveryWait(view, report, {
        id: ID,
        quiet,
        outstanding: () => [...failed.values()][0] ?? null,
      });
      const retry = (): void => {
        for (const { subject } of failed.values()) report.probe?.(subject.node, subject.request);
      };

      const checkKey = (reading: Operation, all: readonly Write[]): ViolationDetail | null => {
        const acknowledgedWrites = all.filter(
          ({ operation }) =>
            isAcknowledged(operation) &&
            operation.requestEvent > excusedUpTo &&
            operation.responseEvent < reading.requestEvent,
        );
        const last = acknowledgedWrites.at(-1);
        if (last === undefined) return null;
        report.exercise(ID);
        const isRead = wasRead(reading);
        const tokens = new Set(isRead ? contentOf(reading).split(/[^\w-]+/) : []);
        const found = all.filter(({ value }) => tokens.has(value));
        const replacing = ({ operation }: Write): Write | undefined =>
          acknowledgedWrites.findLast((later) => precedes(operation, later.operation));
        if (found.some((each) => replacing(each) === undefined)) return null;
        const lost = (found[0] && replacing(found[0])) ?? last;
        const remedy = timeoutHint(reading) ?? (hasLostPower ? POWER_LOSS_HINT : null);
        return {
          node: reading.node,
          others: lost.operation.node === reading.node ? [] : [lost.operation.node],
          message: isRead ? 'An acknowledged write is lost.' : 'An acknowledged write cannot be read.',
          expected: `${lost.value.replace(/-+$/, '')}, since ${formatOperationRequest(lost.operation)} was acknowledged`,
          seen: formatOperation(reading),
          evidence: [
            ...eventsOf(...found.slice(0, 1).map(({ operation }) => operation), lost.operation, reading),
            ...interruptions.since(lost.operation),
          ],
          ...(remedy !== null && { remedy }),
        };
      };
      /** Checks a final read. A read without a key is checked against all keys. */
      const checkRead = (reading: Operation, key: string | undefined): void => {
        unanswered.delete(reading);
        const keys = key === undefined || !write.has('key') ? [...writes.values()] : [writes.get(key) ?? []];
        const [violation] = keys.flatMap((all) => checkKey(reading, all) ?? []);
        const name = `${reading.node} ${key}`;
        const earlier = failed.get(name);
        if (violation === undefined) {
          // Another property may have repeated the write since, which does not bring the lost one back.
          const isRewritten =
            earlier?.needsExpiry === true &&
            keys.flat().some(({ operation }) => operation.requestEvent > earlier.subject.requestEvent);
          if (!isRewritten) failed.delete(name);
          return;
        }
        const needsExpiry = wasRead(reading);
        if (earlier === undefined || (needsExpiry && earlier.needsExpiry !== true))
          failed.set(name, {
            subject: reading,
            isOverdue: true,
            needsExpiry,
            violation: () => violation,
            retry,
          });
        wait.begin();
      };

      return {
        parts: [interruptions],
        ...trackOperations(view, (operation) => {
          const written = write.fieldsOf(operation.request);
          if (written !== null) {
            const { key = '', value = '' } = written;
            writes.set(key, [...(writes.get(key) ?? []), { operation, value }]);
            if (!wait.isWaiting) time.restart();
            return null;
          }
          const readFields = time.isOver || wait.isWaiting ? read.fieldsOf(operation.request) : null;
          if (readFields === null) return null;
          unanswered.set(operation, readFields.key);
          report.wakeAt(view.now + DEFAULT_TIMEOUT);
          return () => checkRead(operation, readFields.key);
        }),
        onNote(_node, note) {
          const kind = (note as { readonly kind?: unknown } | null)?.kind;
          if (kind === 'fsync' || kind === 'fsync-done') syncs = true;
          if (kind !== 'lost') return;
          if (syncs) hasLostPower = true;
          else excusedUpTo = view.events;
        },
        overtime: (end) => wait.overtime(end),
        onWake() {
          wait.onWake();
          for (const [reading, key] of unanswered)
            if (view.now >= reading.requestedAt + DEFAULT_TIMEOUT) checkRead(reading, key);
        },
      };
    },
  };
}
