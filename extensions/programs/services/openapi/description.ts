import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { unescape } from 'node:querystring';
import { positionOfPath, readPlainData } from '../../../../sim/format/yaml/plain-data.ts';
import { ProgramError } from '../../../../platform/programs/program-error.ts';
import { decodeText } from '../../../../platform/source/decode-text.ts';

interface Source {
  readonly file: string;
  readonly text: string;
  readonly value: unknown;
  anchors?: ReadonlyMap<string, readonly string[]>;
}

/** Loads and caches the files of an OpenAPI description: the root file and the files that it references. */
export class OpenApiDescription {
  private readonly sources = new Map<string, Source>();

  /** Whether the keywords beside a schema's `$ref` count, as they do from OpenAPI 3.1 on. */
  hasRefSiblings = false;

  /** A digest of the contents of all files loaded so far. */
  get digest(): string {
    const values = [...this.sources.values()].map(({ value }) => value);
    return createHash('sha256').update(JSON.stringify(values)).digest('hex').slice(0, 16);
  }

  /**
   * Returns the root value of a file. `from` is the reference that points to the file.
   *
   * @throws {ProgramError} if the file cannot be read
   */
  open(file: string, from?: DescriptionNode): DescriptionNode {
    const source = this.sources.getOrInsertComputed(file, () => readSource(file, from));
    return new DescriptionNode(this, source, [], source.value);
  }
}

function readSource(file: string, from?: DescriptionNode): Source {
  let bytes: Buffer;
  try {
    bytes = readFileSync(file);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    const why = code === 'ENOENT' ? 'there is no such file' : `the file cannot be read (${String(code)})`;
    throw from?.programError(`${why}: ${file}`) ?? new ProgramError(why, { file });
  }
  const text = decodeText(bytes, file);
  const data = readPlainData(text);
  if ('value' in data) return { file, text, value: data.value };
  // The excerpt is escaped, because the mistake is often an invisible character.
  const line = (text.split('\n')[data.line - 1] ?? '').slice(Math.max(0, data.column - 20), data.column + 40);
  const excerpt = JSON.stringify(line).replaceAll('\u00a0', '\\u00a0');
  throw new ProgramError(`invalid YAML or JSON, at ${excerpt}: ${data.mistake}`, {
    file,
    line: data.line,
    column: data.column,
  });
}

function anchorsIn(root: unknown): ReadonlyMap<string, readonly string[]> {
  const anchors = new Map<string, readonly string[]>();
  // YAML aliases share objects.
  const visited = new Set<object>();
  const visit = (value: unknown, path: readonly string[]): void => {
    if (typeof value !== 'object' || value === null || visited.has(value)) return;
    visited.add(value);
    for (const [key, field] of Object.entries(value)) {
      const isAnchor = (key === '$anchor' || key === '$dynamicAnchor') && typeof field === 'string';
      if (isAnchor && !anchors.has(field)) anchors.set(field, path);
      else if (typeof field === 'object') visit(field, [...path, key]);
    }
  };
  visit(root, []);
  return anchors;
}

/** A value in an OpenAPI description, with its file and path for error messages. */
export class DescriptionNode {
  readonly value: unknown;
  private readonly description: OpenApiDescription;
  private readonly source: Source;
  private readonly path: readonly string[];

  constructor(description: OpenApiDescription, source: Source, path: readonly string[], value: unknown) {
    this.description = description;
    this.source = source;
    this.path = path;
    this.value = value;
  }

  get isAbsent(): boolean {
    return this.value === undefined;
  }

  /** Returns the field or array item with the given key. The result may be absent. */
  at(key: string): DescriptionNode {
    const { value } = this;
    const has = typeof value === 'object' && value !== null && Object.hasOwn(value, key);
    return new DescriptionNode(
      this.description,
      this.source,
      [...this.path, key],
      has ? Reflect.get(value, key) : undefined,
    );
  }

  /** Returns the fields of an object, or none if the value is absent or null. */
  fields(): readonly (readonly [string, DescriptionNode])[] {
    const value = this.value ?? {};
    if (typeof value !== 'object' || Array.isArray(value)) throw this.expectedError('an object');
    return Object.keys(value).map((key) => [key, this.at(key)]);
  }

  /** Returns the items of an array, or none if the value is absent or null. */
  items(): readonly DescriptionNode[] {
    const value = this.value ?? [];
    if (!Array.isArray(value)) throw this.expectedError('a list');
    return value.map((_, at) => this.at(String(at)));
  }

  text(): string {
    if (typeof this.value !== 'string') throw this.expectedError('a string');
    return this.value;
  }

  /** Follows `$ref` references to their target. A value without `$ref` is returned as it is. */
  dereference(): DescriptionNode {
    return this.referenceChain().at(-1) ?? this;
  }

  /** Returns the schemas whose keywords apply to this one: itself and those that it refers to, the nearest first. */
  schemaLayers(): readonly DescriptionNode[] {
    return this.description.hasRefSiblings ? this.referenceChain() : [this.dereference()];
  }

  /** Returns this value, followed by the target of its reference, the target of that one, and so on. */
  referenceChain(passed: readonly unknown[] = []): readonly DescriptionNode[] {
    const reference = this.at(this.at('$ref').isAbsent ? '$dynamicRef' : '$ref');
    if (reference.isAbsent) return [this];
    const text = reference.text();
    if (passed.includes(this.value)) throw reference.programError(`${text} is a circular reference`);
    if (/^[a-z]+:\/\//i.test(text))
      throw reference.programError(`${text} is not fetched: save it next to this file, and refer to that`);
    const [file = '', pointer = ''] = text.split('#').map((part) => unescape(part));
    const own = this.source.file;
    let target = this.description.open(file === '' ? own : resolve(dirname(own), file), reference);
    const path = /^[^/]/.test(pointer)
      ? target.anchors().get(pointer)
      : pointer
          .split('/')
          .slice(1)
          .map((step) => step.replaceAll('~1', '/').replaceAll('~0', '~'));
    for (const step of path ?? []) target = target.at(step);
    if (path === undefined || target.isAbsent) throw reference.programError(`there is nothing at ${text}`);
    return [this, ...target.referenceChain([...passed, this.value])];
  }

  /** Returns the path of each JSON Schema `$anchor` in this value's file. */
  private anchors(): ReadonlyMap<string, readonly string[]> {
    return (this.source.anchors ??= anchorsIn(this.source.value));
  }

  expectedError(what: string): ProgramError {
    const found = this.isAbsent ? 'is missing' : `is ${JSON.stringify(this.value).slice(0, 40)}`;
    return this.programError(`${this.path.at(-1) ?? 'the file'} must be ${what}, and ${found}`);
  }

  programError(message: string): ProgramError {
    const { file, text } = this.source;
    return new ProgramError(message, { file, ...positionOfPath(text, this.path) });
  }
}
