import type { ServiceRequest } from '../routes.ts';
import type { DescriptionNode } from './description.ts';
import { isRecord } from './example.ts';

/** OpenAPI ignores parameters that describe these headers. */
const IGNORED_HEADERS = new Set(['accept', 'content-type', 'authorization']);

/** Limits the nesting of schemas, because one may contain itself without describing a part of the value. */
const MAX_DEPTH = 32;

/**
 * Returns a clause that says how a request contradicts its operation, or undefined. It checks the required parameters,
 * and the required fields, types, enumerations and bounds of a JSON body.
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
    // An object is sent as its fields, and a list may have brackets after its name.
    const isObject = parameter.at('schema').dereference().at('type').value === 'object';
    if (
      place === 'query' &&
      !isObject &&
      !Object.keys(query).some((key) => key.split('[')[0] === name.split('[')[0])
    )
      return `it lacks the parameter ${name}`;
  }
  if (bytes.length === 0) return requestBody.at('required').value === true ? 'it lacks a body' : undefined;
  const [type = ''] = (headers['content-type'] ?? '').split(';');
  if (!type.includes('json')) return undefined;
  return valueMismatch(body, requestBody.at('content').at(type.trim()).at('schema'), 'body', 0);
}

function valueMismatch(
  value: unknown,
  schema: DescriptionNode,
  path: string,
  depth: number,
): string | undefined {
  // Many files do not say which values may be null.
  if (value === null || depth > MAX_DEPTH) return undefined;
  const check = (part: unknown, against: DescriptionNode, at = path): string | undefined =>
    valueMismatch(part, against, at, depth + 1);
  const found = schema.schemaLayers().flatMap((layer) => {
    const alternatives = ['oneOf', 'anyOf'].map((key) =>
      listIn(layer, key).map((each) => check(value, each)),
    );
    return [
      ownMismatch(value, layer, path),
      ...listIn(layer, 'allOf').map((each) => check(value, each)),
      ...alternatives.map((all) => (all.includes(undefined) ? undefined : all[0])),
      ...(Array.isArray(value)
        ? value.map((item, at) => check(item, layer.at('items'), `${path}[${at}]`))
        : []),
      ...Object.entries(isRecord(value) ? value : {})
        .filter(([name]) => !layer.at('properties').at(name).isAbsent)
        .map(([name, field]) => check(field, layer.at('properties').at(name), `${path}.${name}`)),
    ];
  });
  return found.find((each) => each !== undefined);
}

/** Checks the keywords that contain no other schema. */
function ownMismatch(value: unknown, schema: DescriptionNode, path: string): string | undefined {
  const types = [schema.at('type').value ?? []].flat().map(String);
  const own = Array.isArray(value) ? ['array'] : [typeof value, Number.isInteger(value) ? 'integer' : ''];
  if (types.length > 0 && !types.some((type) => own.includes(type)))
    return `${path} is no ${types.join(' or ')}`;
  const allowed = listIn(schema, 'enum').map((each) => JSON.stringify(each.value));
  if (allowed.length > 0 && !allowed.includes(JSON.stringify(value)))
    return `${path} is none of ${allowed.join(', ')}`;
  const [suffix, size] =
    typeof value === 'number'
      ? ['imum', value]
      : typeof value === 'string'
        ? ['Length', Array.from(value).length]
        : ['Items', Array.isArray(value) ? value.length : NaN];
  if (size < Number(schema.at(`min${suffix}`).value ?? NaN)) return `${path} is below its min${suffix}`;
  if (size > Number(schema.at(`max${suffix}`).value ?? NaN)) return `${path} is above its max${suffix}`;
  if (!isRecord(value)) return undefined;
  // The server sets a read-only field.
  const isReadOnly = (name: string): boolean =>
    schema
      .at('properties')
      .at(name)
      .referenceChain()
      .some((each) => each.at('readOnly').value === true);
  const missing = listIn(schema, 'required')
    .map((each) => String(each.value))
    .find((name) => !Object.hasOwn(value, name) && !isReadOnly(name));
  return missing === undefined ? undefined : `it lacks ${path}.${missing}`;
}

/** Returns the items of a keyword. Files often have a wrong form, such as `required: true`, which counts as empty. */
function listIn(schema: DescriptionNode, keyword: string): readonly DescriptionNode[] {
  return Array.isArray(schema.at(keyword).value) ? schema.at(keyword).items() : [];
}
