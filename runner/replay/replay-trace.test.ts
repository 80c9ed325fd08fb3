import { expect, it } from 'vitest';
import { FakeBackend, resultOf } from '../../cli/testing/fake-backend.ts';
import { SpecError } from '../../sim/index.ts';
import { UNKNOWN_CODE } from '../host/host.ts';
import { CommandError } from '../host/command-error.ts';
import { temporarySandbox } from '../testing/scripted-campaign.ts';
import { replayTrace } from './replay-trace.ts';

const DIVERGENCE = { line: 5, event: 4, expected: 'a', seen: 'b' };

/** Replays a passing run. Unless stated, the trace and the host have the code digest `same`. */
function replayed(divergence: object | null, trace: object = {}, codeDigest = 'same') {
  const opened = {
    prepared: {},
    codeDigest: 'same',
    replay: () => Promise.resolve({ divergence, result: { violation: null } }),
    ...trace,
  };
  const backend = { openTrace: () => Promise.resolve(opened as never), mutants: () => [] };
  const host = { ...temporarySandbox().host(), codeDigest };
  return replayTrace({ file: 'a.jsonl', mutant: null, out: 'out' }, host, backend);
}

it.each([
  [null, {}, 'same', /^Reproduced/],
  [null, {}, UNKNOWN_CODE, /^Reproduced/],
  [null, { codeDigest: UNKNOWN_CODE }, 'same', /^Reproduced/],
  [null, {}, 'new', /digest same; this is new\)\. Every event still matches/],
  [null, { changed: 'a.ts' }, 'same', /: a\.ts or a file .* still matches/],
  [DIVERGENCE, { changed: 'a.ts' }, 'same', /line 5 of the trace, event 4\./],
  [{ ...DIVERGENCE, event: null }, {}, 'new', /line 5 of the trace\./],
  [
    { ...DIVERGENCE, event: null, expected: '"measures": {}' },
    {},
    'new',
    /still matches the trace, but the result differs in "measures"/,
  ],
  [
    DIVERGENCE,
    { codeDigest: UNKNOWN_CODE },
    UNKNOWN_CODE,
    /^The code has changed since the trace was written\. Its plan/,
  ],
])(
  'describes the divergence %j from a trace with %j under the code %s',
  async (divergence, trace, code, expected) => {
    expect((await replayed(divergence, trace, code)).comparison).toMatch(expected);
  },
);

it.each([
  ['the same property', 'one-leader-per-term', 'The run still fails:'],
  ['another property', 'log-matching', 'Current verdict:'],
])(
  'says whether it is the stored failure, if only the result differs, for %s',
  async (_name, property, end) => {
    const backend = new FakeBackend();
    backend.outcome = (seed) => resultOf(seed, true);
    backend.divergence = { ...DIVERGENCE, event: null, expected: '"violation": {}' };
    const trace = { ...(await backend.openTrace('a.jsonl')), stored: { property } };
    const { comparison } = await replayed(null, trace);
    expect(comparison).toContain(`the result differs in "violation". ${end}`);
  },
);

it('rejects a divergence under the same code, and one in the header under any code', async () => {
  await expect(replayed(DIVERGENCE)).rejects.toMatchObject({
    message: 'the run diverges from the trace at event 4',
    notes: { length: 3 },
  });
  await expect(replayed({ ...DIVERGENCE, line: 1, event: null }, {}, 'new')).rejects.toMatchObject({
    message: 'the run diverges from the trace at line 1',
    notes: { length: 2 },
  });
});

it.each([
  ['system', new CommandError('system', 'broken')],
  ['trace', new SpecError('plan', 'invalid')],
  ['internal', new Error('bug')],
])('fails with the kind %s for %s', async (kind, error) => {
  await expect(replayed(null, { replay: () => Promise.reject(error) })).rejects.toMatchObject({ kind });
});

it('reports the optional parts of a run only if it has them', async () => {
  const [prepared, parts] = [
    { clientNodes: ['a'], nodeNoun: 'program' },
    { operator: () => [], account: {} },
  ];
  const replay = () => Promise.resolve({ divergence: null, result: { violation: null }, ...parts });
  expect((await replayed(null, { prepared, replay })).report).toMatchObject({
    ...prepared,
    ...parts,
    realMs: 0,
  });
  const { report } = await replayed(null);
  expect(
    [...Object.keys({ ...prepared, ...parts }), 'mutant', 'replay'].filter((key) => key in report),
  ).toEqual([]);
});
