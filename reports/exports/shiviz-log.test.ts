import { expect, it } from 'vitest';
import { decodeRecorded } from '../page/page-file.ts';
import { ELECTION, PASSED } from '../page/testing/scripted-run.ts';
import { shivizLog } from './shiviz-log.ts';

it("merges the sender's clock into the receiver's", () => {
  const lines = shivizLog(decodeRecorded(PASSED, ELECTION)).split('\n');
  const clocks = lines
    .filter((_, at) => at % 2 === 1)
    .map((line) => {
      const { ann = 0, bob = 0, cem = 0 } = JSON.parse(line.split(' ')[1]) as Record<string, number>;
      return `${ann}${bob}${cem}`;
    });
  expect(clocks.join(' ')).toBe('100 010 001 200 300 320 420 322 000 330 000 340 323 353 354');
  expect(lines[10]).toMatch(/vote.*; sends yes to ann$/);
});

it('keeps hosts apart whose names differ only in what ShiViz cannot read', () => {
  const nodes = ['a b', 'a{ }b', 'a_b'].map((name) => ({ name, isMember: true }));
  const hosts = shivizLog({ ...decodeRecorded(PASSED, ELECTION), nodes }).match(/^\S+(?= \{)/gm);
  expect([...new Set(hosts)]).toEqual(['a_b', 'a_b_2', 'a_b_3', 'faults']);
});
