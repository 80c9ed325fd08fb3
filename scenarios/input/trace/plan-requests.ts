import type { ClientOperation } from '../../nodes/raft-cluster/client-state.ts';
import type { ClusterRequest } from '../../nodes/raft-cluster/system.ts';
import { LIES } from '../../nodes/discovery/service-state.ts';
import type { TimedRequest } from '../../../sim/index.ts';

/** The required type of a request's field. A trailing `?` marks it as optional. */
type FieldRule = 'number' | 'number or null' | 'numbers' | 'text' | 'text?' | 'learner?' | 'lie';

type FieldRules = Readonly<Record<string, FieldRule>>;

/**
 * The fields of the client operations that a plan can contain. Membership changes are operator actions
 * instead.
 */
const OPERATIONS: Readonly<
  Record<Exclude<ClientOperation['op'], 'change' | 'transfer' | 'verb'>, FieldRules>
> = {
  put: { key: 'number', value: 'number' },
  cas: { key: 'number', expected: 'number or null', value: 'number' },
  get: { key: 'number' },
};

const ACTIONS: Readonly<Record<Exclude<ClusterRequest['kind'], 'operation'>, FieldRules>> = {
  init: { node: 'text' },
  join: { node: 'text', as: 'learner?', via: 'text?', address: 'text?' },
  apiDown: { node: 'text', for: 'number' },
  remove: { node: 'text', via: 'text?' },
  promote: { node: 'text', via: 'text?' },
  demote: { node: 'text', via: 'text?' },
  transfer: { to: 'text?', via: 'text?' },
  http: { tag: 'number', method: 'text', target: 'text' },
  'list-controllers': { tag: 'number' },
  'list-members': { tag: 'number' },
  lie: { lie: 'lie', nodes: 'numbers', for: 'number' },
};

/**
 * Validates the requests of an untrusted plan. Returns an error message for the first invalid one, or null.
 */
export function validateRequests(requests: readonly TimedRequest[]): string | null {
  for (const [position, { node, body }] of requests.entries()) {
    const path = `plan.requests[${position}]`;
    if (typeof node !== 'string') return `${path}.node: expected the name of a node`;
    const wrong = checkBody(body);
    if (wrong !== null) return `${path}.body: found ${preview(body)}, expected ${wrong}`;
  }
  return null;
}

function checkBody(body: unknown): string | null {
  if (typeof body !== 'object' || body === null) return 'an operation or an action';
  const kind: unknown = Reflect.get(body, 'kind');
  if (kind !== 'operation') return checkFields('kind', kind, ACTIONS, body);
  return checkFields('op', Reflect.get(body, 'op'), OPERATIONS, body);
}

function checkFields(
  key: string,
  kind: unknown,
  table: Readonly<Record<string, FieldRules>>,
  body: object,
): string | null {
  const rules = typeof kind === 'string' && Object.hasOwn(table, kind) ? table[kind] : undefined;
  if (rules === undefined) return `${key}: one of ${Object.keys(table).join(', ')}`;
  const broken = Object.entries(rules).find(([name, rule]) => !meets(Reflect.get(body, name), rule));
  return broken === undefined ? null : `${broken[0]}: ${broken[1].replace('?', ' or nothing')}`;
}

function meets(value: unknown, rule: FieldRule): boolean {
  switch (rule) {
    case 'number':
      return Number.isSafeInteger(value);
    case 'number or null':
      return value === null || Number.isSafeInteger(value);
    case 'numbers':
      return Array.isArray(value) && value.every((each) => Number.isSafeInteger(each));
    case 'lie':
      return LIES.some((lie) => lie === value);
    case 'text':
      return typeof value === 'string';
    case 'text?':
      return value === undefined || typeof value === 'string';
    case 'learner?':
      return value === undefined || value === 'learner';
  }
}

function preview(body: unknown): string {
  return body === undefined ? 'nothing' : JSON.stringify(body).slice(0, 60);
}
