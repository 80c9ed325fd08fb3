import { compareAndSetRegister, streams } from '../../sim/index.ts';
import type { CompareAndSetInput, History, HistoryEvent, Scalar } from '../../sim/index.ts';

/**
 * The parameters of a Jepsen-style history of reads, writes and compare-and-set operations on small integers.
 */
export interface HistoryLoad {
  readonly name: string;
  readonly operations: number;
  readonly clients: number;
  readonly keys: number;
  /** The number of distinct values. With fewer values, the checker must consider more orders. */
  readonly values: number;
  /** The percentage of operations with an unknown outcome. */
  readonly unknown: number;
  /** Whether the last read returns a value that was never written. */
  readonly broken: boolean;
}

/** Generates the history of clients that share a linearizable register for each key. */
export function historyOf(load: HistoryLoad, seed: number): History<CompareAndSetInput, Scalar> {
  const stream = streams(seed).stream('history');
  const events: HistoryEvent<CompareAndSetInput, Scalar>[] = [];
  const values = new Map<number, Scalar>();
  const clients = Array.from({ length: load.clients }, (_, process) => {
    return { process, input: null as CompareAndSetInput | null, output: undefined as Scalar | undefined };
  });
  const input = (): CompareAndSetInput => {
    const key = stream.int(0, load.keys - 1);
    const value = (): number => stream.int(0, load.values - 1);
    switch (stream.int(0, 2)) {
      case 0:
        return { kind: 'read', key };
      case 1:
        return { kind: 'write', key, value: value() };
      default:
        return { kind: 'compare-and-set', key, from: value(), to: value() };
    }
  };
  const effect = (operation: CompareAndSetInput): Scalar => {
    const key = Number(operation.key);
    const before = values.get(key) ?? null;
    if (operation.kind === 'read') return before;
    const matches = operation.kind === 'write' || operation.from === before;
    if (matches) values.set(key, operation.kind === 'write' ? operation.value : operation.to);
    return operation.kind === 'write' ? null : matches;
  };
  let next = load.clients;
  for (let left = load.operations; left > 0 || clients.some((client) => client.input !== null);) {
    const client = stream.pick(clients);
    if (client.input === null) {
      if (left === 0) continue;
      left -= 1;
      client.input = input();
      client.output = undefined;
      events.push({ kind: 'invoke', process: client.process, input: client.input });
    } else if (client.output !== undefined) {
      events.push({ kind: 'ok', process: client.process, output: client.output });
      client.input = null;
    } else if (stream.chance(load.unknown / 100)) {
      events.push({ kind: 'info', process: client.process });
      if (stream.chance(0.5)) effect(client.input);
      client.process = next++;
      client.input = null;
    } else client.output = effect(client.input);
  }
  if (load.broken) {
    events.push({ kind: 'invoke', process: 'late', input: { kind: 'read', key: 0 } });
    events.push({ kind: 'ok', process: 'late', output: 'never written' });
  }
  return events;
}

/** The sequential model against which the generated histories are checked. */
export const HISTORY_MODEL = compareAndSetRegister;
