import { expect, it } from 'vitest';
import { parseInSlices, parseTrace } from './trace-parser.ts';

const plan = { faults: [{ at: 0, fault: {} }], requests: [{ at: 0, node: 'a' }] };
const HEADER = {
  schema: 1,
  lockstep: '1',
  scenario: 's',
  seed: 0,
  plan,
  configuration: null,
  codeDigest: '',
};
const FOOTER = { verdict: 'passed', events: 0, hash: '', measures: {}, violation: null, headerDigest: '' };
const textOf = (...lines: unknown[]) => lines.map((line) => JSON.stringify(line)).join('\n');
const late = { why: 'late', what: plan.faults[0] };
const skipping = (item: unknown) => ({ ...plan, skipped: [late, item] });
const share = { n: 1, right: 1, share: 1 };

it.each<[string, unknown, unknown[]]>([
  ['schema', 1, [2]],
  ['lockstep', '2', [undefined, 1]],
  ['substitute', 'x', [1]],
  ['seed', 'x', [-1, 0.5, null]],
  ['plan', plan, [null, { faults: [] }, { requests: [] }, { ...plan, skipped: 1 }]],
  [
    'plan',
    plan,
    [null, { at: 0 }, { at: '0', fault: {} }].map((item) => ({ ...plan, faults: [...plan.faults, item] })),
  ],
  [
    'plan',
    skipping({ why: 'absent', what: plan.requests[0] }),
    [null, { ...late, why: 'x' }, { ...late, what: {} }].map(skipping),
  ],
  ['verdict', 'violated', ['x']],
  ['events', 1, [-1, 0.5, '1']],
  ['measures', { share }, [[], null, 1, { share, x: null }, { x: { ...share, n: '1' } }]],
  ['violation', { property: '', message: '' }, [undefined, { property: '' }, { message: '' }]],
])('validates the field %s (%#)', (name, valid, invalid) => {
  const lines = (value: unknown) =>
    name in FOOTER ? [HEADER, { ...FOOTER, [name]: value }] : [{ ...HEADER, [name]: value }, FOOTER];
  const { header, footer } = parseTrace(`${textOf(...lines(valid))}\n \n`);
  const [validHeader, validFooter] = lines(valid);
  expect(header).toEqual(validHeader);
  expect(footer).toEqual(validFooter);
  for (const value of invalid)
    expect(() => parseTrace(textOf(...lines(value)))).toThrow(`expected "${name}" to be`);
});

it.each([
  ['{"n":1, "t" :"x"}', /column 9: .*found "x"$/],
  ['{}', /column 1: .*found no such field$/],
  ['{"n":{"$":"undefined"}}', /found nothing$/],
  [`{"n":"${'x'.repeat(38)}"}`, /found "x{38}"$/],
  [`{"n":"${'x'.repeat(39)}"}`, /found "x{39}…$/],
  ['1'.repeat(30), /found 1{20}$/],
  ['{"$":"NaN","padding":1}', /^line 2, column 1: expected a JSON object, found .{20}$/],
  ['{"$":"x"}', /can hold, found .* not a known marker$/],
  ['{', /^line 2, column 2: expected a JSON object:/],
])('describes the invalid event %s', (line, message) => {
  expect(() => parseTrace([textOf(HEADER), line, textOf(FOOTER)].join('\n'))).toThrow(message);
});

it.each(['null', '1', '[]', ' \n'])('rejects %j as a header', (text) => {
  expect(() => parseTrace(text)).toThrow('expected the header of a trace');
});

it('pauses once in 4,096 lines', () => {
  const events = Array.from({ length: 4095 }, (_, n) => ({ n, t: 0, e: '' }));
  expect([...parseInSlices(textOf(HEADER, ...events, FOOTER))]).toHaveLength(1);
});
