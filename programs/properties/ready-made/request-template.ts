import type { SettlingProcess, WorkloadRun } from '../../../sim/index.ts';
import type { ProgramRequest } from '../../runtime/requests/request-types.ts';

/**
 * A request of a ready-made property: the name of an exported function, or a request with the placeholders `{key}`,
 * `{value}` or `{job}`.
 *
 * ```ts
 * const write: Ask = { url: 'http://store:8080/items/{key}', method: 'PUT', json: { value: '{value}' } };
 * ```
 */
export type Ask = string | ProgramRequest;

/** What a property makes up for its requests: `key3`, `value17`, `job5`. */
export type Field = 'key' | 'value' | 'job';

/** The values of the fields in one request. */
export type Fields = Readonly<Partial<Record<Field, string>>>;

const PLACEHOLDER = /\{(key|value|job)\}/g;

/** A request with places for fields. It makes the requests of a plan, and recognises them in a run. */
export class RequestTemplate {
  /** The same for templates that make the same requests. */
  readonly text: string;
  private readonly request: ProgramRequest;
  private readonly option: string;

  /**
   * `option`: what it was given as, for messages. `fields`: the arguments of a function that is only named.
   *
   * @throws {TypeError} if it is no request
   */
  constructor(option: string, ask: Ask, fields: readonly Field[]) {
    const request: unknown =
      typeof ask === 'string' ? { call: ask, with: fields.map((field) => `{${field}}`) } : ask;
    if (!isRecord(request) || typeof (request['call'] ?? request['url']) !== 'string')
      throw new TypeError(`${option} must be the name of an exported function, { call, with } or { url, … }`);
    this.request = request as object as ProgramRequest;
    this.text = JSON.stringify(request);
    this.option = option;
  }

  /** Whether the field has a place in it. */
  has(field: Field): boolean {
    return this.text.includes(`{${field}}`);
  }

  /** @throws {TypeError} unless the field has a place in it */
  expect(field: Field): this {
    if (!this.has(field)) throw new TypeError(`${this.option} must have a placeholder '{${field}}'`);
    return this;
  }

  /** The request with these values. */
  with(fields: Fields): unknown {
    const filled = this.text.replace(
      PLACEHOLDER,
      (placeholder, field: Field) => fields[field] ?? placeholder,
    );
    return { ...(JSON.parse(filled) as object), ...('call' in this.request && { whenLoaded: true }) };
  }

  /** The values with which it makes this request; null if it makes no such request. */
  fieldsOf(request: unknown): Fields | null {
    const fields: Partial<Record<Field, string>> = {};
    const method = (each: unknown): unknown =>
      isRecord(each) ? [each['method'], 'json' in each, 'body' in each].join() : null;
    return method(this.request) === method(request) && matches(this.request, request, fields) ? fields : null;
  }

  /**
   * The nodes that are asked: those of `at`, or else all clients where a URL names its host, and all programs otherwise. A call
   * goes to those of them that export its function.
   *
   * @throws {TypeError} if there are none, or one of `at` is no node
   */
  targetNodes({ nodes, habits }: WorkloadRun, at: readonly string[] | undefined): readonly string[] {
    const names = nodes.map(({ name }) => name);
    const unknown = at?.find((name) => !names.includes(name));
    if (unknown !== undefined)
      throw new TypeError(
        `${this.option} targets '${unknown}', which is not a node; available: ${names.join(', ')}`,
      );
    const nodesWith = (mark: 'isClient' | 'takesCalls'): readonly string[] =>
      nodes
        .filter(({ process }) => (process as Partial<SettlingProcess<never>>)[mark] === true)
        .map(({ name }) => name);
    const clients = 'url' in this.request && !this.request.url.startsWith('/') ? nodesWith('isClient') : [];
    const targetNames = at ?? (clients.length > 0 ? clients : nodesWith('takesCalls'));
    if (targetNames.length === 0)
      throw new TypeError(`${this.option} needs a program() or an httpClient() to send it`);
    if (!('call' in this.request)) return targetNames;
    const { call } = this.request;
    const exporting = targetNames.filter((name) => habits.functions?.get(name)?.includes(call) ?? true);
    if (exporting.length > 0) return exporting;
    const others = targetNames.map(
      (name) => `${name} exports ${habits.functions?.get(name)?.join(', ') || 'no function'}`,
    );
    throw new TypeError(`${this.option} calls '${call}', which no program exports: ${others.join('; ')}`);
  }
}

/** Whether the value has all that the template has. The values of its fields are added to `fields`. */
function matches(template: unknown, value: unknown, fields: Partial<Record<Field, string>>): boolean {
  if (isRecord(template))
    return (
      isRecord(value) && Object.keys(template).every((name) => matches(template[name], value[name], fields))
    );
  if (typeof template !== 'string' || typeof value !== 'string') return template === value;
  // Every second part is the name of a field.
  const parts = template.split(PLACEHOLDER);
  const pattern = parts.map((part, at) => (at % 2 === 0 ? escapeRegExp(part) : '([\\w-]+)')).join('');
  const found = new RegExp(`^${pattern}$`).exec(value);
  for (const [at, text] of found?.slice(1).entries() ?? []) fields[parts[2 * at + 1] as Field] = text;
  return found !== null;
}

function escapeRegExp(text: string): string {
  return text.replace(/[^\w\s]/g, '\\$&');
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}

/** The text with `{key}` in the place of `key3`, and so on: reports count such requests as one kind. */
export function withoutFields(text: string): string {
  return text.replace(/\b(key|value|job)\d+\b/g, '{$1}');
}
