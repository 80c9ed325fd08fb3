import { expect, it } from 'vitest';
import { BUGS, clusterWith, storedText, whyStale } from './testing/stored-scenario.ts';

it.each(BUGS)('the stored scenario of $id fails with the bug, and passes without it', async (bug) => {
  const reason = whyStale(bug, await clusterWith(bug.id), storedText(bug.id));

  expect(reason, `npm run renew:bugs -- ${bug.id}`).toBeNull();
});
