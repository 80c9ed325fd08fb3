import type { SettlingProcess, WorkloadRun } from '../../../../sim/index.ts';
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

/** The name of a placeholder for which a property generates values, such as `key3`, `value17` or `job5`. */
export type Field = 'key' | 'value' | 'job';

/** The values of the fields in one request. */
export type Fields = Readonly<Partial<Record<Field, string>>>;

const LOOPBACK = /^https?:\/\/(?:localhost|127\.0\.0\.1)[:/]/;

const PLACEHOLDER = /\{(key|value|job)\}/g;

/** A request with placeholders. It generates a plan's requests, and recognizes them during a run. */
export class RequestTemplate {
  /** The template as JSON, which identifies templates that generate the same requests. */
  readonly text: string;
  private readonly request: ProgramRequest;
  private readonly option: string;

  /**
   * Creates a template. `option` names the option in error messages. `fields` are the arguments to pass if
   * the request is only a function name.
   *
   * @throws {TypeError} if the value is not a request
   */
  constructor(option: string, requestOption: Ask, fields: readonly Field[]) {
    const request: unknown =
      typeof requestOption === 'string'
        ? { call: requestOption, with: fields.map((field) => `{${field}}`) }
        : requestOption;
    if (!isRecord(request) || typeof (request['call'] ?? request['url']) !== 'string')
      throw new TypeError(`${option} must be the name of an exported function, { call, with } or { url, … }`);
    this.request = request as object as ProgramRequest;
    this.text = JSON.stringify(request);
    this.option = option;
  }

  /** Whether the template has a placeholder for the field. */
  has(field: Field): boolean {
    return this.text.includes(`{${field}}`);
  }

  /**
   * Checks that the template has a placeholder for the field.
   *
   * @throws {TypeError} if it has none
   */
  expect(field: Field): this {
    if (!this.has(field)) throw new TypeError(`${this.option} must have a placeholder '{${field}}'`);
    return this;
  }

  /** The host that its URL names, if any. */
  get host(): string | undefined {
    return 'url' in this.request ? /^\w+:\/\/([^/:?#]+)/.exec(this.request.url)?.[1] : undefined;
  }

  /** Returns the request with its placeholders replaced by the given values. */
  with(fields: Fields): unknown {
    const filled = this.text.replace(
      PLACEHOLDER,
      (placeholder, field: Field) => fields[field] ?? placeholder,
    );
    return { ...(JSON.parse(filled) as object), ...('call' in this.request && { whenLoaded: true }) };
  }

  /** Extracts the field values from a request, or returns null if the request does not match the template. */
  fieldsOf(request: unknown): Fields | null {
    const fields: Partial<Record<Field, string>> = {};
    const method = (each: unknown): unknown =>
      isRecord(each) ? [each['method'], 'json' in each, 'body' in each].join() : null;
    return method(this.request) === method(request) && matches(this.request, request, fields) ? fields : null;
  }

  /**
   * Returns the nodes that get the request: those in `at`, or else all clients if the URL has a host, and all
   * programs otherwise. A call goes only to nodes that export its function. Go programs get a path unless a Node
   * program listens, since they may then be its servers. Without other nodes for it, they also get a URL on `localhost`.
   *
   * @throws {TypeError} if no node qualifies, or `at` names an unknown node
   */
  targetNodes(
    { nodes, habits }: Pick<WorkloadRun, 'nodes' | 'habits'>,
    at: readonly string[] | undefined,
  ): readonly string[] {
    const names = nodes.map(({ name }) => name);
    const unknown = at?.find((name) => !names.includes(name));
    if (unknown !== undefined)
      throw new TypeError(
        `${this.option} targets '${unknown}', which is not a node; available: ${names.join(', ')}`,
      );
    const nodesWith = (mark: 'isClient' | 'takesCalls' | 'takesPaths'): readonly string[] =>
      nodes
        .filter(({ process }) => (process as Partial<SettlingProcess<never>>)[mark] === true)
        .map(({ name }) => name);
    const clients = 'url' in this.request && !isPath(this.request) ? nodesWith('isClient') : [];
    const [inNode, inGo] = [nodesWith('takesCalls'), nodesWith('takesPaths')];
    const onLoopback = 'url' in this.request && LOOPBACK.test(this.request.url) ? inGo : [];
    const candidates = [clients, isPath(this.request) ? inGo : [], inNode, onLoopback];
    const targetNames = at ?? candidates.find(({ length }) => length > 0) ?? [];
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

/**
 * Whether the value matches every property of the template. Adds the values of the placeholders to `fields`.
 */
function matches(template: unknown, value: unknown, fields: Partial<Record<Field, string>>): boolean {
  if (isRecord(template))
    return (
      isRecord(value) && Object.keys(template).every((name) => matches(template[name], value[name], fields))
    );
  if (typeof template !== 'string' || typeof value !== 'string') return template === value;
  // Every second part is the name of a field.
  const parts = template.split(PLACEHOLDER);
  const pattern = parts.map((part, at) => (at % 2 === 0 ? RegExp.escape(part) : '([\\w-]+)')).join('');
  const found = new RegExp(`^${pattern}$`).exec(value);
  for (const [at, text] of found?.slice(1).entries() ?? []) fields[parts[2 * at + 1] as Field] = text;
  return found !== null;
}

function isPath(request: ProgramRequest): boolean {
  return 'url' in request && request.url.startsWith('/');
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}

/**
 * Replaces generated values with their placeholders, such as `key3` with `{key}`, so that reports group such
 * requests.
 */
export function withoutFields(text: string): string {
  return text.replace(/\b(key|value|job)\d+\b/g, '{$1}');
}
