import { dirname, join } from 'node:path';
import type { DatabaseContents } from '../../programs/api/sandbox.ts';
import { CommandError } from '../../../runner/host/command-error.ts';
import { MAX_LINES_BYTES, UnreadableFile, readInputFile } from '../../../runner/files/input-file.ts';
import { linesOf } from '../../../runner/files/input-lines.ts';
import { OutputFile, writeFileWhole } from '../../../runner/files/output-file.ts';
import type { RecordedRequest, RecordedState, TestRecording } from './test-recording.ts';

/*
 * JSON Lines: a header, then states and requests. A state holds only what differs from the state before it, and a request names its
 * states by their number.
 */
const FORMAT = 'lockstep-test-recording';
/** Version 1 differs only in the values of PostgreSQL's rows, which are still restored. */
const VERSION = 2;

type Header = Omit<TestRecording, 'requests'> & {
  readonly format: string;
  readonly version: number;
  readonly requests: number;
};

/** The new rows of each changed table. Null means that the table was dropped. */
type TableChanges = Readonly<Record<string, string | null>>;
type Change = Partial<Omit<DatabaseContents, 'tables'>> & { readonly tables: TableChanges };
type StoredRequest = Omit<RecordedRequest, 'before' | 'after'> & {
  readonly before: number | null;
  readonly after: number | null;
};

/** Returns the path of the recording that belongs to a system's module. */
export function recordingPathOf(systemFile: string): string {
  return join(dirname(systemFile), 'recorded', 'requests.jsonl');
}

/** Makes git ignore the folder of a file, because requests, rows and the output of tests contain tokens. */
export function ignoreFolderOf(path: string): void {
  writeFileWhole(join(dirname(path), '.gitignore'), '*\n');
}

/** Writes a recording, and a `.gitignore` for its folder. */
export function writeTestRecording(path: string, { requests, ...rest }: TestRecording): void {
  ignoreFolderOf(path);
  const file = new OutputFile(path, 'private');
  const line = (value: object): void => file.write(`${JSON.stringify(value)}\n`);
  const numbers = new Map<RecordedState, number>();
  let last: RecordedState = {};
  const numberOf = (state: RecordedState | null): number | null => {
    if (state === null) return null;
    if (!numbers.has(state)) {
      const changes = Object.entries(state).map(
        ([node, now]) => [node, changeOf(own(last, node), now)] as const,
      );
      line({ state: Object.fromEntries(changes) });
      numbers.set(state, numbers.size);
      last = state;
    }
    return numbers.get(state) ?? null;
  };
  try {
    line({ format: FORMAT, version: VERSION, ...rest, requests: requests.length } satisfies Header);
    for (const request of requests)
      line({ request: { ...request, before: numberOf(request.before), after: numberOf(request.after) } });
    file.finish();
  } catch (error) {
    file.abandon();
    throw error;
  }
}

function own<T>(record: Readonly<Record<string, T>>, key: string): T | undefined {
  return Object.hasOwn(record, key) ? record[key] : undefined;
}

function changeOf(before: DatabaseContents | undefined, now: DatabaseContents): Change {
  if (before === undefined) return now;
  const { schema, tables, ...rest } = now;
  const changed = Object.keys({ ...before.tables, ...tables })
    .filter((name) => own(before.tables, name) !== own(tables, name))
    .map((name) => [name, own(tables, name) ?? null] as const);
  return { ...rest, ...(schema !== before.schema && { schema }), tables: Object.fromEntries(changed) };
}

/**
 * Reads a recording. States share the text of unchanged tables.
 *
 * @throws {CommandError} if the file is missing, damaged or of another version
 */
export function readTestRecording(path: string): TestRecording {
  const fault = (message: string, line?: number): CommandError =>
    new CommandError('usage', message, {
      position: { file: path, ...(line !== undefined && { line }) },
      notes: ['Record the tests with: lockstep check -- TEST COMMAND'],
    });
  let lines: ReturnType<typeof linesOf>;
  try {
    lines = linesOf(readInputFile(path, MAX_LINES_BYTES));
  } catch (error) {
    throw error instanceof UnreadableFile ? fault(error.message) : error;
  }
  const { format, version, requests: count, ...header } = objectIn(lines.line(0)) as Header;
  if (format !== FORMAT || !Array.isArray(header.command) || !Array.isArray(header.notes))
    throw fault('it is not a recording of tests');
  if (version !== 1 && version !== VERSION)
    throw fault(`the recording has format version ${version}, and this Lockstep reads 1 and ${VERSION}`);
  const states: RecordedState[] = [];
  const requests: RecordedRequest[] = [];
  for (let index = 1; index < lines.lineCount; index += 1) {
    const text = lines.line(index);
    if (text.trim() === '') continue;
    const entry = objectIn(text) as { readonly state?: unknown; readonly request?: unknown };
    const state = stateOf(entry.state, states.at(-1) ?? {});
    const request = requestOf(entry.request, states);
    if (state !== null) states.push(state);
    else if (request !== null) requests.push(request);
    else throw fault('the recording is damaged', index + 1);
  }
  if (requests.length !== count) throw fault(`the recording has ${requests.length} of ${count} requests`);
  return { ...header, requests };
}

function objectIn(text: string): object {
  try {
    return Object(JSON.parse(text)) as object;
  } catch {
    return {};
  }
}

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;
const isText = (value: unknown): boolean => typeof value === 'string';

function stateOf(changes: unknown, last: RecordedState): RecordedState | null {
  if (!isObject(changes)) return null;
  const nodes: (readonly [string, DatabaseContents])[] = [];
  for (const [node, change] of Object.entries(changes as Readonly<Record<string, Change>>)) {
    if (!isObject(change) || !isObject(change.tables)) return null;
    const before = own(last, node);
    const tables = Object.entries({ ...before?.tables, ...change.tables }).filter(
      ([, rows]) => rows !== null,
    );
    const contents = { ...before, ...change, tables: Object.fromEntries(tables) } as DatabaseContents;
    const texts = [contents.kind, contents.database, contents.schema, ...Object.values(contents.tables)];
    if (!texts.every(isText) || !isObject(contents.sequences)) return null;
    nodes.push([node, contents]);
  }
  return Object.fromEntries(nodes);
}

function requestOf(stored: unknown, states: readonly RecordedState[]): RecordedRequest | null {
  if (!isObject(stored)) return null;
  const request = stored as StoredRequest;
  const { time, method, path, headers, body, response } = request;
  const [before, after] = [request.before, request.after].map((at) =>
    at === null ? null : Number.isInteger(at) ? states[at] : undefined,
  );
  const isValid =
    [headers, response, response?.headers].every(isObject) &&
    [method, path, body, response.body].every(isText) &&
    [time, response.status].every(Number.isFinite);
  return isValid && before !== undefined && after !== undefined ? { ...request, before, after } : null;
}
