import type { RefuseParameter } from '../not-simulated.ts';
import { invalidRequestError } from './errors.ts';
import type { PaymentRequest } from './parameters.ts';
import type { PaymentState } from './payment-objects.ts';

/** Maps each expandable field to the state collection that holds the objects it refers to. */
const REFERENCES = new Map<string, keyof PaymentState>([
  ['customer', 'customers'],
  ['payment_intent', 'paymentIntents'],
  ['latest_charge', 'charges'],
  ['charge', 'charges'],
]);
const MAX_EXPANSION_DEPTH = 4;

type Json = Readonly<Record<string, unknown>>;

/** Validates the `expand` parameter and returns its paths. Called before the request has any effect. */
export function expansionsOf(
  { parameters }: PaymentRequest,
  refuse: RefuseParameter,
): readonly (readonly string[])[] {
  const { expand = [] } = parameters;
  if (!Array.isArray(expand))
    throw invalidRequestError('parameter_invalid', 'expand must be an array.', 'expand');
  return expand.flatMap((each) => {
    const path = String(each).split('.');
    if (path.length > MAX_EXPANSION_DEPTH)
      throw invalidRequestError(
        'parameter_invalid',
        `expand has at most ${MAX_EXPANSION_DEPTH} levels.`,
        'expand',
      );
    if (path.every((field, at) => REFERENCES.has(field) || (field === 'data' && at === 0))) return [path];
    refuse('expand', String(each));
    return [];
  });
}

/**
 * Converts an object or list from the state to its API representation, replacing the ids in `expansions` with
 * the objects that they refer to.
 */
export function render(
  object: object,
  state: PaymentState,
  expansions: readonly (readonly string[])[] = [],
): Json {
  const json: Record<string, unknown> = { ...object };
  const below = (field: string): readonly (readonly string[])[] =>
    expansions.filter(([first]) => first === field).map((path) => path.slice(1));
  if (json['object'] === 'payment_intent' && json['next_action'] !== null) json['status'] = 'requires_action';
  if (json['object'] === 'list')
    json['data'] = (json['data'] as readonly object[]).map((each) => render(each, state, below('data')));
  for (const [field, kind] of REFERENCES) {
    const paths = below(field);
    const target = paths.length === 0 ? undefined : state[kind].find(({ id }) => id === json[field]);
    if (target !== undefined) json[field] = render(target, state, paths);
  }
  return json;
}

/** Sends the webhook of an event. */
export function emit({ webhook, id, now, state }: PaymentRequest, type: string, object: object): void {
  const created = Math.floor(now / 1000);
  webhook({ id: id('evt_'), type, object: 'event', created, data: { object: render(object, state) } });
}
