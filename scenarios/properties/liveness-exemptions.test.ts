import { expect, it, vi } from 'vitest';
import { patched } from '../testing/patch.ts';
import { ResponseDeadlines } from './replication/client-operations/response-deadlines.ts';
import type { ClusterContext } from './cluster.ts';
import { LeaderLiveness } from './leadership/leader-liveness.ts';
import { context } from './testing/builders.ts';
import { partial } from './testing/checker-cases.ts';
import { FakeWorld } from './testing/fake-world.ts';

const CHECKERS = {
  'leader-returns': (settings: ClusterContext, report: never) =>
    new LeaderLiveness(settings, new FakeWorld(3), report),
  answered: (settings: ClusterContext, report: never) =>
    new ResponseDeadlines(settings, new FakeWorld(3), report),
};

it.each(Object.entries(CHECKERS))('%s names the settings with which it does not apply', (id, create) => {
  const exempt = vi.fn();
  create(context, partial({ exempt }));
  expect(exempt).not.toHaveBeenCalled();
  create(patched(context, { 'profile.network.bandwidth': 1000 }), partial({ exempt }));
  expect(exempt).toHaveBeenCalledExactlyOnceWith(id, 'limited bandwidth');
});
