import { describe, expect, it } from 'vitest';
import { accountOf, countsOf } from './account.ts';
import type { ClusterFindings } from './account.ts';
import type { NonMember, RefusedRequest } from './attention.ts';

const refusal = (node: number, code: string, fields: Partial<RefusedRequest> = {}): RefusedRequest => ({
  verb: 'join',
  request: `join ctrl${node}`,
  code,
  found: `found ${code}`,
  remedy: 'Wait, then retry.',
  at: node * 1_000_000,
  times: 1,
  ...fields,
});
const outsider = (node: string): NonMember => {
  return { node, status: 'removed', found: 'removed from the cluster', remedy: 'Stop it.' };
};
const nothing: ClusterFindings = { refused: [], nonMembers: [], unserved: null, findings: [] };
const textsOf = (found: Partial<ClusterFindings>): readonly string[] =>
  accountOf({ ...nothing, ...found }, {}).summary.map(({ text }) => text);

describe('the summary of a run of the cluster', () => {
  it("lists the findings that need an operator's action first", () => {
    const findings = [
      { kind: 'leaderless', subjects: ['ctrl2'], text: 'ctrl2 logged a warning' },
      { kind: 'disk-full', subjects: ['ctrl1'], text: 'ctrl1 stopped', remedy: 'Free space.' },
    ];
    expect(textsOf({ findings })).toEqual(['ctrl1 stopped', 'ctrl2 logged a warning']);
  });

  it('names every difference from OpenZiti in a row that warnings cannot displace', () => {
    const findings = ['silent-peer', 'brief-leader'].map((id) => ({
      kind: `openziti-${id}`,
      subjects: [],
      text: id,
    }));
    expect(accountOf({ ...nothing, findings }, {})).toMatchObject({
      summary: [],
      facts: {
        OpenZiti: [['behaves differently (--verbose says how): a silent peer; a short-lived leader']],
      },
      sections: [{ inShort: '2 remarks' }],
    });
  });

  it('groups nodes and requests that have the same finding', () => {
    expect(textsOf({ nonMembers: ['a', 'b', 'c', 'd', 'e'].map(outsider) })).toEqual([
      'a, b, c, d and 1 more run, but are not members: removed from the cluster',
    ]);
    const refused = [refusal(1, 'X'), refusal(2, 'TIMEOUT', { found: 'one' }), refusal(3, 'TIMEOUT')];
    expect(accountOf({ ...nothing, refused }, {}).summary).toMatchObject([
      { text: '2 × join without a response: TIMEOUT', reason: 'first: one' },
      { text: '1 × join refused: X', reason: 'found X' },
    ]);
  });
});

it("shows every finding of a run in the report's sections, in the JSON fields, and in the campaign's counts", () => {
  const refused = [refusal(3, 'X'), refusal(4, 'TIMEOUT'), refusal(5, 'X', { times: 12 })];
  const unserved = { asked: 58_681, unserved: 55_880, reason: 'OVERLOADED', times: 41_002 };
  const found = { ...nothing, refused, nonMembers: [outsider('ctrl3')], unserved };
  const { sections, documents } = accountOf(found, {});
  expect(sections.map(({ inShort }) => inShort)).toEqual(['14 refused requests', '1 running non-member']);
  expect(sections.flatMap(({ entries }) => entries.map(([label, { text }]) => [label, text]))).toEqual([
    ['0:03.000000', 'join ctrl3, join ctrl5 (12 ×): X'],
    ['0:04.000000', 'join ctrl4: TIMEOUT'],
    ['ctrl3', 'removed from the cluster'],
  ]);
  expect(documents.findings).toMatchObject({
    refusedRequests: [{ request: 'join ctrl3', reason: 'X', atMs: 3_000, times: 1 }, {}, { times: 12 }],
    nonMembers: found.nonMembers,
    unservedOperations: unserved,
  });
  expect(accountOf(nothing, {}).documents.findings).toEqual({});
  expect(countsOf(found)).toEqual({
    refused: [
      { verb: 'join', code: 'X', times: 13 },
      { verb: 'join', code: 'TIMEOUT', times: 1 },
    ],
    nonMembers: [{ status: 'removed', nodes: 1 }],
  });
});

it('gives the absences in the JSON fields in milliseconds', () => {
  const down = { servers: ['ctrl1'], hasMajority: true };
  expect(accountOf(nothing, {}).documents.facts).toStrictEqual({});
  for (const kind of ['absences', 'paused', 'cutOff'])
    expect(
      accountOf(nothing, { down, [kind]: [{ server: 'ctrl1', times: 2, length: 5_000 }] }).documents.facts,
    ).toStrictEqual({ down, [kind]: [{ server: 'ctrl1', times: 2, ms: 5 }] });
});

it('names three requests of a group, and marks its reason as the first if their hints differ', () => {
  const refused = [...[1, 2, 3, 4].map((node) => refusal(node, 'X')), refusal(5, 'X', { remedy: 'Stop.' })];
  const { summary, sections } = accountOf({ ...nothing, refused }, {});
  expect(summary).toMatchObject([{ reason: 'first: found X' }]);
  expect(sections[0]?.entries.map(([, { text }]) => text)).toEqual([
    'join ctrl1, join ctrl2, join ctrl3 and 1 more: X',
    'join ctrl5: X',
  ]);
  expect(textsOf({ nonMembers: [outsider('a')] })).toEqual([
    'a runs, but is not a member: removed from the cluster',
  ]);
});
