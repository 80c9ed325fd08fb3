import { find, invalidRequestError } from './errors.ts';
import { optional } from './parameters.ts';
import type { PaymentRequest } from './parameters.ts';

interface ListItem {
  readonly id: string;
  readonly created: number;
}

/** The parameters that every list endpoint accepts. */
export const LIST_PARAMETERS = ['limit', 'starting_after', 'ending_before', 'created'];

const DEFAULT_LIMIT = 10;
const MAX_LIMIT = 100;

const COMPARISONS = new Map<string, (created: number, bound: number) => boolean>([
  ['gt', (created, bound) => created > bound],
  ['gte', (created, bound) => created >= bound],
  ['lt', (created, bound) => created < bound],
  ['lte', (created, bound) => created <= bound],
]);

/**
 * Returns one page of a list, newest first. `filters` names the parameters that select by the field of the
 * same name.
 */
export function pageOf(
  all: readonly ListItem[],
  filters: readonly string[],
  request: PaymentRequest,
): object {
  const limit = Number(optional(request, 'limit') ?? DEFAULT_LIMIT);
  if (!Number.isInteger(limit))
    throw invalidRequestError(
      'parameter_invalid_integer',
      'The parameter limit must be an integer.',
      'limit',
    );
  const size = Math.max(1, Math.min(MAX_LIMIT, limit));
  const [after, before] = [optional(request, 'starting_after'), optional(request, 'ending_before')];
  if (after !== null && before !== null)
    throw invalidRequestError('parameters_exclusive', 'Give only one of starting_after and ending_before.');
  const from = before === null ? 0 : all.indexOf(find(all, before, 'ending_before')) + 1;
  const to = after === null ? all.length : all.indexOf(find(all, after, 'starting_after'));
  const inPeriod = periodOf(request.parameters['created']);
  const given = filters.filter((name) => optional(request, name) !== null);
  const matching = all
    .slice(from, to)
    .filter(
      (each) => inPeriod(each) && given.every((name) => Reflect.get(each, name) === optional(request, name)),
    );
  // A page is adjacent to its cursor.
  const data = (before === null ? matching.slice(-size) : matching.slice(0, size)).reverse();
  return { object: 'list', url: request.path, data, has_more: matching.length > size };
}

function periodOf(period: unknown): (object: ListItem) => boolean {
  if (period === undefined) return () => true;
  const bounds =
    typeof period === 'object'
      ? Object.entries(period ?? {})
      : [
          ['gte', period],
          ['lte', period],
        ];
  const checks = bounds.map(([name, bound]: readonly unknown[]) => {
    const holds = COMPARISONS.get(String(name));
    if (holds === undefined || !Number.isInteger(Number(bound)))
      throw invalidRequestError(
        'parameter_invalid',
        'created is a timestamp, or has gt, gte, lt or lte.',
        'created',
      );
    return ({ created }: ListItem) => holds(created, Number(bound));
  });
  return (object) => checks.every((check) => check(object));
}
