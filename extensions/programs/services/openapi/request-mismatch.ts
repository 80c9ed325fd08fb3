import { ProgramError } from '../../../../platform/programs/program-error.ts';
import type { ServiceRequest } from '../routes.ts';
import type { DescriptionNode } from './description.ts';
import { isRecord } from '../../../../sim/primitives/values/is-record.ts';

/** OpenAPI ignores parameters that describe these headers. */
const IGNORED_HEADERS = new Set(['accept', 'content-type', 'authorization']);

/** A query has no key for an empty array, and an object is sent as its fields. */
const SCALAR_TYPES = new Set(['string', 'number', 'integer', 'boolean']);

/**
 * Returns a clause that says how a request contradicts its operation, or undefined. It checks the required parameters,
 * and the required fields, types, enumerations and bounds of a JSON body. It claims nothing about alternatives, such as
 * those of `oneOf`, or about a value whose schema cannot be read completely.
 */
export function requestMismatch(
  { query, headers, body, bytes }: Pick<ServiceRequest, 'query' | 'headers' | 'body' | 'bytes'>,
  parameters: readonly DescriptionNode[],
  requestBody: DescriptionNode,
): string | undefined {
  // An operation's parameter replaces that of its path.
  const latest = new Map(
    parameters.map((each) => [`${String(each.at('in').value)} ${String(each.at('name').value)}`, each]),
  );
  for (const parameter of latest.values()) {
    if (parameter.at('required').value !== true) continue;
    const [place, name] = [parameter.at('in').value, String(parameter.at('name').value)];
    const header = name.toLowerCase();
    if (place === 'header' && !IGNORED_HEADERS.has(header) && headers[header] === undefined)
      return `it lacks the header ${name}`;
    if (place !== 'query' || Object.hasOwn(query, name)) continue;
    if (conjunction([parameter.at('schema')]).some((each) => SCALAR_TYPES.has(String(each.at('type').value))))
      return `it lacks the parameter ${name}`;
  }
  const described = unlessUnreadable(() => [requestBody.dereference()])[0];
  if (described === undefined) return undefined;
  if (bytes.length === 0) return described.at('required').value === true ? 'it lacks a body' : undefined;
  const [type = ''] = (headers['content-type'] ?? '').split(/\s*;/);
  if (!/[/+]json$/.test(type) || headers['content-encoding'] !== undefined) return undefined;
  return valueMismatch(body, [described.at('content').at(type).at('schema')], 'body');
}

/** Visits each part of the value once, with all the schemas that it must match. */
function valueMismatch(value: unknown, given: readonly DescriptionNode[], path: string): string | undefined {
  const schemas = conjunction(given);
  // Many files do not say which values may be null.
  if (value === null || schemas.length === 0) return undefined;
  const isFound = (each: string | undefined): boolean => each !== undefined;
  const own = schemas.map((schema) => ownMismatch(value, schema, path)).find(isFound);
  if (own !== undefined) return own;
  if (Array.isArray(value)) {
    const itemAt = (at: number) =>
      schemas.map((schema) => listIn(schema, 'prefixItems')[at] ?? schema.at('items'));
    return value.map((item, at) => valueMismatch(item, itemAt(at), `${path}[${at}]`)).find(isFound);
  }
  if (!isRecord(value)) return undefined;
  const field = (name: string) => schemas.map((schema) => schema.at('properties').at(name));
  const missing = schemas
    .flatMap((schema) => listIn(schema, 'required').map((each) => String(each.value)))
    .find((name) => !Object.hasOwn(value, name) && !mayBeReadOnly(field(name)));
  if (missing !== undefined) return `it lacks ${path}.${missing}`;
  return Object.entries(value)
    .map(([name, part]) => valueMismatch(part, field(name), `${path}.${name}`))
    .find(isFound);
}

/** Checks the keywords that contain no other schema. */
function ownMismatch(value: unknown, schema: DescriptionNode, path: string): string | undefined {
  const types = [schema.at('type').value ?? []].flat().map(String);
  const own = Array.isArray(value) ? ['array'] : [typeof value, Number.isInteger(value) ? 'integer' : ''];
  if (types.length > 0 && !types.some((type) => own.includes(type)))
    return `${path} is no ${types.join(' or ')}`;
  const allowed = listIn(schema, 'enum').map((each) => JSON.stringify(each.value));
  if (allowed.length > 0 && typeof value !== 'object' && !allowed.includes(JSON.stringify(value)))
    return `${path} is none of ${allowed.join(', ')}`;
  const [suffix, size] =
    typeof value === 'number'
      ? ['imum', value]
      : typeof value === 'string'
        ? ['Length', Array.from(value).length]
        : ['Items', Array.isArray(value) ? value.length : NaN];
  if (size < Number(schema.at(`min${suffix}`).value ?? NaN)) return `${path} is below its min${suffix}`;
  if (size > Number(schema.at(`max${suffix}`).value ?? NaN)) return `${path} is above its max${suffix}`;
  return undefined;
}

/** The server sets a read-only field. Files often put that keyword beside a `$ref`, where OpenAPI 3.0 would ignore it. */
function mayBeReadOnly(given: readonly DescriptionNode[]): boolean {
  const schemas = conjunction(given);
  const isUnreadable = schemas.length === 0 && given.some(({ value }) => isRecord(value));
  return isUnreadable || [...given, ...schemas].some((each) => each.at('readOnly').value === true);
}

/** Returns the given schemas, and those that they include by `$ref` and `allOf`, each once; none if one is unreadable. */
function conjunction(given: readonly DescriptionNode[]): readonly DescriptionNode[] {
  return unlessUnreadable(() => {
    const found = new Map<unknown, DescriptionNode>();
    const pending = [...given];
    for (const next of pending)
      for (const layer of next.schemaLayers()) {
        if (!isRecord(layer.value) || found.has(layer.value)) continue;
        found.set(layer.value, layer);
        pending.push(...listIn(layer, 'allOf'));
      }
    return [...found.values()];
  });
}

/** A mock can respond without the schemas of requests, so a remote or broken reference in one is no error. */
function unlessUnreadable(read: () => readonly DescriptionNode[]): readonly DescriptionNode[] {
  try {
    return read();
  } catch (error) {
    if (error instanceof ProgramError) return [];
    throw error;
  }
}

/** Returns the items of a keyword. Files often have a wrong form, such as `required: true`, which counts as empty. */
function listIn(schema: DescriptionNode, keyword: string): readonly DescriptionNode[] {
  return Array.isArray(schema.at(keyword).value) ? schema.at(keyword).items() : [];
}
