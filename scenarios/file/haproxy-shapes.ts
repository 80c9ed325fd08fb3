import { HOUR, MILLISECOND } from '../../sim/index.ts';
import { nearestWord } from '../../sim/format/yaml/nearest-word.ts';
import { writtenText } from '../../sim/format/yaml/place.ts';
import { durationRange } from '../../sim/format/yaml/quantity.ts';
import type { Range } from '../../sim/format/yaml/quantity.ts';
import { mapSchema, UNREADABLE } from '../../sim/format/yaml/shape.ts';
import type { Schema } from '../../sim/format/yaml/shape.ts';
import { oneOf } from '../../sim/format/yaml/scalars.ts';
import { BALANCE_WORDS, BALANCER_CHECKS, drawsOf } from '../balancer/balancer-settings.ts';
import type { BalanceWord } from '../balancer/balancer-settings.ts';

/** Shorter ones make no sense, and would flood a run with checks. */
const withUnit = durationRange(MILLISECOND, HOUR);

/** A time as HAProxy has it: a number without a unit counts milliseconds. */
export const haproxyTime: Schema<Range> = {
  expected: `${withUnit.expected}; a single number counts milliseconds, as in HAProxy`,
  read(node, place) {
    const text = writtenText(node) ?? '';
    const time = /^\d{1,7}$/.test(text) ? Number(text) * MILLISECOND : 0;
    return time >= MILLISECOND && time <= HOUR ? [time, time] : withUnit.read(node, place);
  },
  print: (time) => withUnit.print(time),
  jsonSchema: () => ({
    anyOf: [{ type: 'integer', minimum: 1, maximum: HOUR / MILLISECOND }, withUnit.jsonSchema()],
  }),
};

/** What HAProxy calls them: `option httpchk`, and `option tcp-check` without rules, which is a plain check. */
const CHECK_OPTIONS = { httpchk: 'http', 'tcp-check': 'tcp' } as const;

/** `check:` */
export const checkWord = mapSchema(
  oneOf([...BALANCER_CHECKS, 'httpchk', 'tcp-check']),
  (word) => (word === 'http' || word === 'tcp' ? word : CHECK_OPTIONS[word]),
  (check) => check,
);

/** What HAProxy can look at in a request, and simulated clients do not send. */
const BY_CONTENT = /^(?:uri|url_param|hdr|rdp-cookie|hash)\b/;

/** `balance:` */
export const balanceWord: Schema<BalanceWord> = {
  expected: `one of ${BALANCE_WORDS.join(', ')}, random(1) to random(99)`,
  read(node, place) {
    const text = writtenText(node) ?? '';
    const word = BALANCE_WORDS.find((each) => each === text);
    if (word !== undefined) return word;
    const draws = drawsOf(text);
    if (draws !== null) return `random(${draws})`;
    const problem = BY_CONTENT.test(text)
      ? {
          expected: `${this.expected}: requests of simulated clients have no URI, headers or cookies to choose by, and source keeps each client with one server, too`,
          nearest: 'source',
        }
      : { expected: this.expected, nearest: nearestWord(text, BALANCE_WORDS) };
    place.report(node, problem);
    return UNREADABLE;
  },
  print: (word) => word,
  jsonSchema: () => ({
    anyOf: [
      { enum: BALANCE_WORDS },
      { type: 'string', pattern: '^random\\([1-9]\\d?\\)$', examples: ['random(3)'] },
    ],
  }),
};
