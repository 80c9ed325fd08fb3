import { expect, it } from 'vitest';
import { GATE, LONG } from '../../.ci/jobs.mjs';
import { pages } from './testing/readme.ts';

/** The words in lower case after each `.ci/run`. Options end the list, and placeholders are in capitals. */
const NAMED = new Set(
  pages.matchAll(/\.ci\/run((?: [a-z][\w-]*)+)/g).flatMap(([, names = '']) => names.trim().split(' ')),
);

it('each name after .ci/run is a job, or a group of long jobs', () => {
  const jobs = ['install', ...[...GATE, ...LONG].map(({ name }) => name)];
  const isGroup = (group: string): boolean => LONG.some(({ name }) => name.startsWith(`${group}-`));
  expect(NAMED).toContain('lint');
  expect([...NAMED].filter((name) => !jobs.includes(name) && !isGroup(name))).toEqual([]);
});
