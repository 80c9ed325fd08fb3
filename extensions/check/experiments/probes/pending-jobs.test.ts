import { expect, it } from 'vitest';
import { pendingJobs } from './pending-jobs.ts';

const BEFORE = { '0:bull:mails:id': '1', '0:bull:mails:delayed': 'one job' };

it.each([
  ['a new delayed job', { '0:bull:mails:id': '2', '0:bull:mails:delayed': 'two jobs' }, ['queue mails']],
  ['a new job that is done', { '0:bull:mails:id': '2' }, []],
  ['a list that is no queue', { '0:shop:users:active': 'ann' }, []],
])('names the queues with a pending job, after %s', (_name, changes, names) => {
  const gaps = pendingJobs({ cache: BEFORE }, { cache: { ...BEFORE, ...changes } });
  expect(gaps.map(({ key }) => key)).toEqual(names);
});
