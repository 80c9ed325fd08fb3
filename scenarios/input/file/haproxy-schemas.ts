import { HOUR, MILLISECOND } from '../../../sim/index.ts';
import { closestMatch } from '../../../sim/primitives/values/closest-match.ts';
import { writtenText } from '../../../sim/format/yaml/yaml-location.ts';
import { durationRange } from '../../../sim/format/yaml/quantity.ts';
import type { Range } from '../../../sim/format/yaml/quantity.ts';
import { mapSchema, UNREADABLE } from '../../../sim/format/yaml/schema.ts';
import type { Schema } from '../../../sim/format/yaml/schema.ts';
import { oneOf } from '../../../sim/format/yaml/scalars.ts';
import { BALANCE_ALGORITHMS, BALANCER_CHECKS, drawsOf } from '../../nodes/balancer/balancer-settings.ts';
import type { BalanceAlgorithm } from '../../nodes/balancer/balancer-settings.ts';

/**
 * The schema of a balancer's time with an explicit unit, from 1 ms to 1 h. Shorter intervals would flood a
 * run with health checks.
 */
const withUnit = durationRange(MILLISECOND, HOUR);

/** The schema of a time in HAProxy's notation, in which a number without a unit is in milliseconds. */
export const haproxyTime: Schema<Range> = {
  expected: `${withUnit.expected}; a single number counts milliseconds, as in HAProxy`,
  read(node, location) {
    const text = writtenText(node) ?? '';
    const time = /^\d{1,7}$/.test(text) ? Number(text) * MILLISECOND : 0;
    return time >= MILLISECOND && time <= HOUR ? [time, time] : withUnit.read(node, location);
  },
  print: (time) => withUnit.print(time),
  jsonSchema: () => ({
    anyOf: [{ type: 'integer', minimum: 1, maximum: HOUR / MILLISECOND }, withUnit.jsonSchema()],
  }),
};

/** HAProxy's names for the kinds of check. `option tcp-check` without rules is a plain check. */
const CHECK_OPTIONS = { httpchk: 'http', 'tcp-check': 'tcp' } as const;

/** The schema of the balancer's `check` key. */
export const checkKindSchema = mapSchema(
  oneOf([...BALANCER_CHECKS, 'httpchk', 'tcp-check']),
  (name) => (name === 'http' || name === 'tcp' ? name : CHECK_OPTIONS[name]),
  (check) => check,
);

/** Matches the algorithms that depend on request content, which simulated clients do not send. */
const BY_CONTENT = /^(?:uri|url_param|hdr|rdp-cookie|hash)\b/;

/** The schema of the balancer's `balance` key. */
export const balanceSchema: Schema<BalanceAlgorithm> = {
  expected: `one of ${BALANCE_ALGORITHMS.join(', ')}, random(1) to random(99)`,
  read(node, location) {
    const text = writtenText(node) ?? '';
    const name = BALANCE_ALGORITHMS.find((each) => each === text);
    if (name !== undefined) return name;
    const draws = drawsOf(text);
    if (draws !== null) return `random(${draws})`;
    const problem = BY_CONTENT.test(text)
      ? {
          expected: `${this.expected}: requests of simulated clients have no URI, headers or cookies to choose by, and source keeps each client with one server, too`,
          nearest: 'source',
        }
      : { expected: this.expected, nearest: closestMatch(text, BALANCE_ALGORITHMS) };
    location.report(node, problem);
    return UNREADABLE;
  },
  print: (name) => name,
  jsonSchema: () => ({
    anyOf: [
      { enum: BALANCE_ALGORITHMS },
      { type: 'string', pattern: '^random\\([1-9]\\d?\\)$', examples: ['random(3)'] },
    ],
  }),
};
