import type { HistoryEvent, ProcessName, Scalar } from '../../../sim/index.ts';
import { HistorySyntaxError } from './history-syntax-error.ts';
import type { HistoryLine } from './history-line.ts';
import { modelWith } from './history-models.ts';
import type { HistoryFunction, HistoryInput, HistoryRules } from './history-models.ts';

/** Jepsen's name for the process that injects faults. It sends no requests to the system. */
const NEMESIS = 'nemesis';

/** The fields whose numbers must be exact, so that two different ones are never read as equal. */
const EXACT_FIELDS = ['process', 'key', 'value'] as const;

const TYPES = ['invoke', 'ok', 'fail', 'info'] as const;

interface Invocation {
  readonly line: number;
  readonly f: HistoryFunction;
  readonly input: HistoryInput;
  /**
   * Whether the invocation's value has the form `[key, value]`, as Jepsen writes it for independent objects.
   * Its response must then have that form too.
   */
  readonly isKeyed: boolean;
}

/** Reads the events of a history in order, and checks each response against its invocation. */
export class HistoryReader {
  readonly events: HistoryEvent<HistoryInput, Scalar>[] = [];
  /** The line number of each event, counted from 1. */
  readonly lines: number[] = [];
  private readonly rules: HistoryRules;
  private readonly missingValue: '' | null;
  private readonly open = new Map<ProcessName, Invocation>();

  /** `missingValue` is what a `get` returns for a missing key. */
  constructor(rules: HistoryRules, missingValue: '' | null = null) {
    this.rules = rules;
    this.missingValue = missingValue;
  }

  /** The initial value of each register or key. */
  get initial(): Scalar {
    const { initial = null, needsKey } = this.rules;
    return initial ?? (needsKey ? this.missingValue : null);
  }

  /**
   * Adds the next event.
   *
   * @throws {HistorySyntaxError} if it is invalid
   */
  take(line: HistoryLine): void {
    const { number } = line;
    if (line.field('process') === NEMESIS) return;
    for (const name of EXACT_FIELDS) line.expectSafeNumbers(name);
    const process = processOf(line);
    const type = line.oneOf('type', TYPES);
    const f = line.oneOf('f', this.rules.functions, otherModel);
    const invocation = this.open.get(process);
    if (type === 'invoke') {
      if (invocation !== undefined) throw secondInvokeError(line, process, invocation);
      const isKeyed = isKeyedValue(line, f);
      const input = this.inputOf(line, f, isKeyed);
      this.open.set(process, { line: number, f, input, isKeyed });
      this.add({ kind: 'invoke', process, input }, number);
      return;
    }
    if (invocation === undefined) {
      const expected = `an "invoke" of process ${shownName(process)} before its "${type}"`;
      throw new HistorySyntaxError(line.positionOf('type'), 'none', expected);
    }
    const where = `, as it was invoked on line ${invocation.line}`;
    if (f !== invocation.f) throw line.fieldError('f', `"${invocation.f}"${where}`);
    if (line.has('key') && line.field('key') !== null && line.field('key') !== invocation.input.key) {
      throw line.fieldError('key', `${JSON.stringify(invocation.input.key ?? null)}${where}`);
    }
    this.open.delete(process);
    if (type === 'ok') {
      const output = outputOf(line, invocation, where) ?? (f === 'get' ? this.missingValue : null);
      this.add({ kind: 'ok', process, output }, number);
    } else this.add({ kind: type, process }, number);
  }

  private add(event: HistoryEvent<HistoryInput, Scalar>, line: number): void {
    this.events.push(event);
    this.lines.push(line);
  }

  private inputOf(line: HistoryLine, f: HistoryFunction, isKeyed: boolean): HistoryInput {
    const key = isKeyed ? keyIn(line) : this.keyOf(line);
    const keyed = key === undefined ? {} : { key };
    const value = valueIn(line, isKeyed);
    switch (f) {
      case 'read':
        return { kind: 'read', ...keyed };
      case 'write':
        return { kind: 'write', ...keyed, value: scalarOf(line, value) };
      case 'cas': {
        const [from, to] = pairOf(line, value);
        return { kind: 'compare-and-set', ...keyed, from, to };
      }
      case 'get':
        return { kind: 'get', key: key ?? '' };
      case 'put':
        return { kind: 'put', key: key ?? '', value: scalarOf(line, value) };
      case 'append': {
        if (typeof value !== 'string') throw line.fieldError('value', 'a string to append');
        return { kind: 'append', key: key ?? '', value };
      }
    }
  }

  private keyOf(line: HistoryLine): string | number | undefined {
    const key = line.field('key');
    if (typeof key === 'string' || typeof key === 'number') return key;
    if (!this.rules.needsKey && (key === undefined || key === null)) return undefined;
    throw line.fieldError('key', 'a string or a number');
  }
}

/** Returns the output of a completed operation, or null for an operation that has none. */
function outputOf(line: HistoryLine, { f, input, isKeyed }: Invocation, where: string): Scalar {
  if (isKeyed && line.has('value') && line.field('value') !== null && keyIn(line) !== input.key) {
    throw line.fieldError('value', `a list [${JSON.stringify(input.key)}, value]${where}`);
  }
  const value = valueIn(line, isKeyed);
  switch (input.kind) {
    case 'read':
    case 'get': {
      const expected = `the value that the ${f} returned, null for none`;
      if (isScalar(value)) return value;
      throw line.fieldError('value', expected);
    }
    case 'write':
    case 'put':
    case 'append':
      if (value !== undefined && value !== null && value !== input.value) {
        throw line.fieldError('value', `${JSON.stringify(input.value)}${where}`);
      }
      return null;
    case 'compare-and-set': {
      if (value !== undefined && value !== null) {
        const [from, to] = pairOf(line, value);
        if (from !== input.from || to !== input.to) {
          throw line.fieldError('value', `${JSON.stringify([input.from, input.to])}${where}`);
        }
      }
      const result = line.has('result') ? line.field('result') : true;
      if (typeof result !== 'boolean')
        throw line.fieldError('result', 'true or false: whether the cas matched');
      return result;
    }
  }
}

function otherModel(f: unknown): string | undefined {
  const model = modelWith(f);
  return model === undefined ? undefined : `; the model ${model} has it: use --model ${model}`;
}

function processOf(line: HistoryLine): ProcessName {
  const process = line.field('process');
  // One name can be written with combining accents or without.
  if (typeof process === 'string') return process.normalize();
  if (typeof process === 'number') return process;
  throw line.fieldError('process', 'a number or a string');
}

function secondInvokeError(
  line: HistoryLine,
  process: ProcessName,
  invocation: Invocation,
): HistorySyntaxError {
  const found = `a second "invoke" of process ${shownName(process)}`;
  const expected = `the outcome of its ${invocation.f} on line ${invocation.line} first: ok, fail or info`;
  return new HistorySyntaxError(line.positionOf('type'), found, expected);
}

function shownName(process: ProcessName): string {
  return JSON.stringify(process);
}

/**
 * Whether the value is a list of a key and the value itself, as Jepsen writes it for independent objects: `[key, 3]`, and
 * `[key, [old, new]]` for a cas.
 */
function isKeyedValue(line: HistoryLine, f: HistoryFunction): boolean {
  const value = line.field('value');
  if (!Array.isArray(value) || value.length !== 2 || keyIn(line) === undefined) return false;
  if (line.has('key') && line.field('key') !== null) return false;
  return f === 'cas' ? Array.isArray(value[1]) : isScalar(value[1]);
}

/** Returns the key from a `[key, value]` list. */
function keyIn(line: HistoryLine): string | number | undefined {
  const value = line.field('value');
  const key: unknown = Array.isArray(value) ? value[0] : undefined;
  return typeof key === 'string' || typeof key === 'number' ? key : undefined;
}

/** Returns an operation's value without its key, or undefined if it has none. */
function valueIn(line: HistoryLine, isKeyed: boolean): unknown {
  const value = line.field('value');
  return isKeyed && Array.isArray(value) ? (value[1] as unknown) : value;
}

function pairOf(line: HistoryLine, value: unknown): readonly [Scalar, Scalar] {
  if (Array.isArray(value) && value.length === 2) {
    const [from, to] = value as readonly unknown[];
    if (isScalar(from) && isScalar(to)) return [from, to];
  }
  throw line.fieldError('value', 'a list [old, new]');
}

function scalarOf(line: HistoryLine, value: unknown): Scalar {
  if (isScalar(value)) return value;
  throw line.fieldError('value', 'a string, a number, true, false or null');
}

function isScalar(value: unknown): value is Scalar {
  return (
    value === null || typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean'
  );
}
