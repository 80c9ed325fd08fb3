import type { HistoryEvent, ProcessName, Scalar } from '../../../sim/index.ts';
import { HistoryFault } from './history-fault.ts';
import type { HistoryLine } from './history-line.ts';
import { modelWith } from './history-models.ts';
import type { HistoryFunction, HistoryInput, HistoryRules } from './history-models.ts';

/** What Jepsen calls the process that makes faults: it asks nothing of the system. */
const NEMESIS = 'nemesis';

/** The fields in which two numbers that are not the same must not be read as one. */
const EXACT_FIELDS = ['process', 'key', 'value'] as const;

const TYPES = ['invoke', 'ok', 'fail', 'info'] as const;

interface Asked {
  readonly line: number;
  readonly f: HistoryFunction;
  readonly input: HistoryInput;
  /** Its value is a list of key and value, and so is that of its answer. */
  readonly isKeyed: boolean;
}

/** Takes the lines of a history one after the other, and holds what each says against what was said before. */
export class HistoryReader {
  readonly events: HistoryEvent<HistoryInput, Scalar>[] = [];
  /** By event, the line that it stands on, counted from 1. */
  readonly lines: number[] = [];
  private readonly rules: HistoryRules;
  private readonly nothing: '' | null;
  private readonly open = new Map<ProcessName, Asked>();

  /** `nothing`: what a `get` answers where there is no value. */
  constructor(rules: HistoryRules, nothing: '' | null = null) {
    this.rules = rules;
    this.nothing = nothing;
  }

  /** What each register or key has to begin with. */
  get initial(): Scalar {
    const { initial = null, needsKey } = this.rules;
    return initial ?? (needsKey ? this.nothing : null);
  }

  /**
   * Takes the next line.
   *
   * @throws {HistoryFault}
   */
  take(line: HistoryLine): void {
    const { number } = line;
    if (line.field('process') === NEMESIS) return;
    for (const name of EXACT_FIELDS) line.exact(name);
    const process = processOf(line);
    const type = line.word('type', TYPES);
    const f = line.word('f', this.rules.functions, otherModel);
    const asked = this.open.get(process);
    if (type === 'invoke') {
      if (asked !== undefined) throw asksAgain(line, process, asked);
      const isKeyed = isKeyedValue(line, f);
      const input = this.inputOf(line, f, isKeyed);
      this.open.set(process, { line: number, f, input, isKeyed });
      this.add({ kind: 'invoke', process, input }, number);
      return;
    }
    if (asked === undefined) {
      const expected = `an "invoke" of process ${shownName(process)} before its "${type}"`;
      throw new HistoryFault(line.placeOf('type'), 'none', expected);
    }
    const where = `, as it was invoked on line ${asked.line}`;
    if (f !== asked.f) throw line.fault('f', `"${asked.f}"${where}`);
    if (line.has('key') && line.field('key') !== null && line.field('key') !== asked.input.key) {
      throw line.fault('key', `${JSON.stringify(asked.input.key ?? null)}${where}`);
    }
    this.open.delete(process);
    if (type === 'ok') {
      const output = outputOf(line, asked, where) ?? (f === 'get' ? this.nothing : null);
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
        if (typeof value !== 'string') throw line.fault('value', 'a string to append');
        return { kind: 'append', key: key ?? '', value };
      }
    }
  }

  private keyOf(line: HistoryLine): string | number | undefined {
    const key = line.field('key');
    if (typeof key === 'string' || typeof key === 'number') return key;
    if (!this.rules.needsKey && (key === undefined || key === null)) return undefined;
    throw line.fault('key', 'a string or a number');
  }
}

/** What was answered; of what answers nothing, null. */
function outputOf(line: HistoryLine, { f, input, isKeyed }: Asked, where: string): Scalar {
  if (isKeyed && line.has('value') && line.field('value') !== null && keyIn(line) !== input.key) {
    throw line.fault('value', `a list [${JSON.stringify(input.key)}, value]${where}`);
  }
  const value = valueIn(line, isKeyed);
  switch (input.kind) {
    case 'read':
    case 'get': {
      const expected = `the value that the ${f} returned, null for none`;
      if (isScalar(value)) return value;
      throw line.fault('value', expected);
    }
    case 'write':
    case 'put':
    case 'append':
      if (value !== undefined && value !== null && value !== input.value) {
        throw line.fault('value', `${JSON.stringify(input.value)}${where}`);
      }
      return null;
    case 'compare-and-set': {
      if (value !== undefined && value !== null) {
        const [from, to] = pairOf(line, value);
        if (from !== input.from || to !== input.to) {
          throw line.fault('value', `${JSON.stringify([input.from, input.to])}${where}`);
        }
      }
      const result = line.has('result') ? line.field('result') : true;
      if (typeof result !== 'boolean') throw line.fault('result', 'true or false: whether the cas matched');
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
  throw line.fault('process', 'a number or a string');
}

function asksAgain(line: HistoryLine, process: ProcessName, asked: Asked): HistoryFault {
  const found = `a second "invoke" of process ${shownName(process)}`;
  const expected = `the outcome of its ${asked.f} on line ${asked.line} first: ok, fail or info`;
  return new HistoryFault(line.placeOf('type'), found, expected);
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

/** The key in such a value. */
function keyIn(line: HistoryLine): string | number | undefined {
  const value = line.field('value');
  const key: unknown = Array.isArray(value) ? value[0] : undefined;
  return typeof key === 'string' || typeof key === 'number' ? key : undefined;
}

/** The value itself; undefined if there is none. */
function valueIn(line: HistoryLine, isKeyed: boolean): unknown {
  const value = line.field('value');
  return isKeyed && Array.isArray(value) ? (value[1] as unknown) : value;
}

function pairOf(line: HistoryLine, value: unknown): readonly [Scalar, Scalar] {
  if (Array.isArray(value) && value.length === 2) {
    const [from, to] = value as readonly unknown[];
    if (isScalar(from) && isScalar(to)) return [from, to];
  }
  throw line.fault('value', 'a list [old, new]');
}

function scalarOf(line: HistoryLine, value: unknown): Scalar {
  if (isScalar(value)) return value;
  throw line.fault('value', 'a string, a number, true, false or null');
}

function isScalar(value: unknown): value is Scalar {
  return (
    value === null || typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean'
  );
}
