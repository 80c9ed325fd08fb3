import type { RunningProgram } from '../../runtime/running-program.ts';
import { withCode } from '../internal/argument-errors.ts';
import type { MessagePort } from './message-ports.ts';

/** A posted message, as the receiving thread gets it. */
export interface Message {
  readonly data: unknown;
  /** The ports that were transferred with the message. */
  readonly ports: readonly MessagePort[];
}

/**
 * The set of all simulated ports. It replaces `instanceof MessagePort`, which would need a circular import.
 */
export const simulatedPorts = new WeakSet<object>();

function isPort(value: unknown): value is MessagePort {
  return typeof value === 'object' && value !== null && simulatedPorts.has(value);
}

/** The items of an iterable object. @throws Node's error for anything else */
function itemsOf(given: unknown, name: string): readonly unknown[] {
  const iterator =
    typeof given === 'object' && (given as Partial<Iterable<unknown>> | null)?.[Symbol.iterator]?.();
  if (iterator && typeof iterator.next === 'function') return Iterator.from(iterator).toArray();
  throw withCode(new TypeError(`Optional ${name} argument must be an iterable`), 'ERR_INVALID_ARG_TYPE');
}

/** Parses a transfer list that is given as an iterable or as `{ transfer }`. @throws if it is neither */
export function transferListOf(given: unknown): readonly unknown[] {
  if (given === undefined || given === null) return [];
  if (typeof given !== 'object' || Symbol.iterator in given) return itemsOf(given, 'transferList');
  const { transfer = [] } = given as { readonly transfer?: unknown };
  return itemsOf(transfer, 'options.transfer');
}

const dataCloneError = (why: string): DOMException => new DOMException(why, 'DataCloneError');

/**
 * Clones a value for another thread. `from` is the sending port.
 *
 * Node's `structuredClone` copies simulated ports as empty objects, which are then replaced with new ports for the
 * receiver.
 */
export function cloneMessage(
  value: unknown,
  transfer: readonly unknown[],
  to: RunningProgram,
  from?: MessagePort,
): Message {
  const ports = transfer.filter(isPort);
  const others = transfer.filter((each) => !isPort(each)) as ArrayBuffer[];
  if (from !== undefined && ports.includes(from)) throw dataCloneError('Transfer list contains source port');
  if (new Set(ports).size < ports.length)
    throw dataCloneError('Transfer list contains duplicate MessagePort');
  if (ports.some((port) => !port.isOpen))
    throw dataCloneError('MessagePort in transfer list is already detached');
  const sent = portsIn(value);
  if (sent.some((port) => !ports.includes(port))) throwUnlistedPort();
  const data: unknown = structuredClone(value, { transfer: others });
  const moved = new Map(ports.map((port) => [port, port.detachAndRecreate()]));
  for (const port of moved.values()) port.moveTo(to);
  return { data: sent.length === 0 ? data : withPorts(value, data, moved), ports: [...moved.values()] };
}

/** Throws Node's error for a port that is missing from the transfer list. */
function throwUnlistedPort(): void {
  const { port1 } = new globalThis.MessageChannel();
  try {
    structuredClone(port1);
  } finally {
    port1.close();
  }
}

/** The child values of a container; null for a value that cannot contain ports. */
function partsOf(value: unknown): readonly unknown[] | null {
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return null;
  if (value instanceof Map) return [...(value as Map<unknown, unknown>)].flat();
  if (value instanceof Set) return [...(value as Set<unknown>)];
  return Object.values(value) as unknown[];
}

function portsIn(value: unknown, known = new Set<unknown>()): MessagePort[] {
  if (isPort(value)) return [value];
  const parts = partsOf(value);
  if (parts === null || known.has(value)) return [];
  known.add(value);
  return parts.flatMap((part) => portsIn(part, known));
}

/**
 * Replaces the placeholders in `copy`, the clone of `value`, with the transferred ports. `moved` maps each
 * original port to its replacement.
 */
function withPorts(
  value: unknown,
  copy: unknown,
  moved: ReadonlyMap<MessagePort, MessagePort>,
  known = new Set<unknown>(),
): unknown {
  if (isPort(value)) return moved.get(value);
  const parts = partsOf(value);
  const copies = partsOf(copy);
  if (parts === null || copies === null || known.has(value)) return copy;
  known.add(value);
  const replaced = copies.map((each, at) => withPorts(parts[at], each, moved, known));
  if (copy instanceof Map) {
    copy.clear();
    for (let at = 0; at < replaced.length; at += 2) copy.set(replaced[at], replaced[at + 1]);
  } else if (copy instanceof Set) {
    copy.clear();
    for (const each of replaced) copy.add(each);
  } else
    for (const [at, name] of Object.keys(copy as object).entries())
      Reflect.set(copy as object, name, replaced[at]);
  return copy;
}

function hasTransferList(options: unknown): options is { readonly transfer: Iterable<unknown> } {
  if (typeof options !== 'object' || options === null) return false;
  const { transfer } = options as { readonly transfer?: unknown };
  return typeof transfer === 'object' && transfer !== null && Symbol.iterator in transfer;
}

/** Returns a version of `structuredClone` that can transfer simulated ports. */
export function simulatedClone(to: () => RunningProgram): typeof structuredClone {
  function clone(...given: unknown[]): unknown {
    // Node cannot clone the proxy that implements a program's `process.env`.
    if (given.length > 0 && given[0] === to().process.env) given[0] = { ...to().process.env };
    const [value, options] = given;
    // Without ports, Node's own function does the work, and validates the arguments.
    const isPlain = !hasTransferList(options) && portsIn(value).length === 0;
    if (given.length === 0 || isPlain) return Reflect.apply(structuredClone, undefined, given) as unknown;
    return cloneMessage(value, hasTransferList(options) ? [...options.transfer] : [], to()).data;
  }
  return clone as typeof structuredClone;
}
