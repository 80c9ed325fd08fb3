import type { HttpRequest } from './requests.ts';

/** `{id}` in a request stands for that field of an earlier answer, and `{order.id}` for a field within a field. */
const FIELD = /\{([a-z_$][\w$]*(?:\.[\w$]+)*)\}/gi;

/** The fields of earlier answers that a request needs. */
export function fieldsNeededBy({ url, headers, json }: HttpRequest): readonly string[] {
  const text = [url, ...Object.values(headers ?? {}), ...textsIn(json)].join('\n');
  return [...new Set([...text.matchAll(FIELD)].map(([, field = '']) => field))];
}

/** The value of such a field in the body of an answer; undefined if it has none. */
export function fieldOf(body: unknown, field: string): unknown {
  let value = body;
  for (const name of field.split('.')) {
    if (typeof value !== 'object' || value === null || !Object.hasOwn(value, name)) return undefined;
    value = (value as Readonly<Record<string, unknown>>)[name];
  }
  return value ?? undefined;
}

/** By the list of a world's nodes, what each of them was answered: who uses a service remembers it when a machine crashes. */
const worlds = new WeakMap<readonly string[], Map<string, EarlierResponses>>();

/** What a node of a running world was answered. */
export function earlierResponsesOf(nodes: readonly string[], node: string): EarlierResponses {
  const known = worlds.get(nodes) ?? new Map<string, EarlierResponses>();
  worlds.set(nodes, known);
  const found = known.get(node) ?? new EarlierResponses(known);
  known.set(node, found);
  return found;
}

/** Where an answer comes from. */
interface ResponseOrigin extends Pick<HttpRequest, 'as'> {
  readonly given?: ReadonlyMap<string, unknown>;
}

/** How the error of a request begins that was not made, because no answer has had a field that it needs. */
export const NO_RESPONSE = 'no answer has had';

/** What a node was answered, as far as later requests can need it: of each field the latest value. */
export class EarlierResponses {
  private readonly named = new Map<string, unknown>();
  /** The fields of answers without a name. */
  private readonly unnamed = new Map<string, unknown>();
  /** Those of all answers: until one without a name has had a field, any other will do. */
  private readonly fields = new Map<string, unknown>();
  private readonly others: ReadonlyMap<string, EarlierResponses>;

  /** `others`: by node, what it was answered. */
  constructor(others: ReadonlyMap<string, EarlierResponses> = new Map()) {
    this.others = others;
  }

  /** `as`: the name of the answer. `given`: what its request took from earlier ones, by their fields. */
  add(body: unknown, { as: name, given }: ResponseOrigin = {}): void {
    if (name !== undefined) merge(this.named, { [name]: body });
    if (!isRecord(body)) return;
    merge(this.fields, body);
    if (name !== undefined) return;
    // Who pays the order {id} is told the same id. It is still that of the named answer which it came from.
    const news = Object.entries(body).filter(([field, value]) => given?.get(field) !== value);
    merge(this.unnamed, Object.fromEntries(news));
  }

  /** What a request takes from earlier answers, by its fields; undefined: none has had it. */
  valuesFor(request: HttpRequest): ReadonlyMap<string, unknown> {
    return new Map(fieldsNeededBy(request).map((field) => [field, this.valueFor(field)]));
  }

  /**
   * The request with the values of its fields.
   *
   * @throws {Error} if no answer has had one of them
   */
  fill(request: HttpRequest): HttpRequest {
    const values = this.valuesFor(request);
    if (values.size === 0) return request;
    const missing = [...values.keys()].find((field) => values.get(field) === undefined);
    if (missing !== undefined) throw new Error(`${NO_RESPONSE} '${missing}' yet`);
    const filled = (text: string): string =>
      text.replace(FIELD, (_all, field: string) => inText(values.get(field)));
    const inJson = (value: unknown): unknown => {
      if (typeof value === 'string') {
        const [whole, field = ''] = new RegExp(FIELD.source, 'i').exec(value) ?? [];
        return whole === value ? values.get(field) : filled(value);
      }
      if (Array.isArray(value)) return value.map(inJson);
      if (typeof value !== 'object' || value === null) return value;
      return Object.fromEntries(Object.entries(value).map(([name, inner]) => [name, inJson(inner)]));
    };
    const { url, headers, json } = request;
    return {
      ...request,
      // At its beginning stands a whole link, elsewhere a part of a path or a query.
      url: url.replace(FIELD, (_all, field: string, at: number) =>
        (at === 0 ? String : encodeURIComponent)(inText(values.get(field))),
      ),
      ...(headers && {
        headers: Object.fromEntries(Object.entries(headers).map(([name, value]) => [name, filled(value)])),
      }),
      ...(json !== undefined && { json: inJson(json) }),
    };
  }

  /** `{ann.id}` is what ann was answered, unless an answer to this node has a field `ann`. */
  private valueFor(field: string): unknown {
    const { named, unnamed, fields } = this;
    const own = [named, unnamed, fields]
      .map((known) => fieldOf(Object.fromEntries(known), field))
      .find((value) => value !== undefined);
    const [node = '', ...rest] = field.split('.');
    return own ?? (rest.length === 0 ? undefined : this.others.get(node)?.valueFor(rest.join('.')));
  }
}

function merge(known: Map<string, unknown>, news: object): void {
  for (const [name, value] of Object.entries(news)) {
    const before = known.get(name);
    // A refusal has other fields than what was asked for: those that are known from before stay.
    known.set(name, isRecord(before) && isRecord(value) ? { ...before, ...value } : value);
  }
}

function isRecord(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function inText(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}

function textsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(textsIn) : [];
}
