import { expect, it } from 'vitest';
import { SECOND, always, run } from '../../sim/index.ts';
import { openScenario } from '../runs/generate/testing/open-scenario.ts';
import { withOwnProperties } from './own-properties.ts';

const LINK = { from: 'ctrl2', to: 'ctrl1' };

it.each([
  [{ kind: 'cut', link: LINK }, false],
  [{ kind: 'clog', link: LINK }, false],
  [{ kind: 'slow', target: LINK, latency: [SECOND, SECOND] }, false],
  [{ kind: 'lossy', target: LINK, loss: 0.1 }, false],
  [{ kind: 'crash', node: 'ctrl2' }, false],
  [{ kind: 'pause', node: 'ctrl1' }, false],
  [{ kind: 'diskSlow', node: 'ctrl2', latency: [SECOND, SECOND] }, false],
  [{ kind: 'crash', node: 'ctrl3' }, true],
])('during %j, an invariant finds that the link between ctrl1 and ctrl2 works: %s', (fault, works) => {
  const seen = new Set();
  const watch = always('the link is watched', (world) => {
    const second = Math.floor(world.now / SECOND);
    if (second !== 0 && world.now % SECOND !== 0) seen.add(`${second} ${world.linkWorks('ctrl1', 'ctrl2')}`);
    return true;
  });
  const cluster = withOwnProperties(
    { ...openScenario('episodes'), recovery: 0, workload: { clients: [0, 0] } },
    [watch],
  );
  const plan = { faults: [{ at: 2 * SECOND, fault: { ...fault, for: SECOND } }], requests: [] };
  run(cluster.specOf({ seed: 1, nodes: 3, duration: 4 * SECOND, plan }));
  expect([...seen]).toEqual(['1 true', `2 ${works}`, '3 true']);
});
