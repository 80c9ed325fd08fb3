import { describe, expect, it } from 'vitest';
import { runControllers } from '../../testing/run-controllers.ts';

const LINKS = ['ctrl1', 'ctrl2'].flatMap((peer) => [
  `{ from: ctrl3, to: ${peer} }`,
  `{ from: ${peer}, to: ctrl3 }`,
]);

describe.each([
  { name: 'an isolation', faults: ['isolate: ctrl3, for: 12s'] },
  { name: 'a total loss', faults: ['lossy: { node: ctrl3, loss: 100%, for: 12s }'] },
  { name: 'a clog', faults: LINKS.map((link) => `clog: { link: ${link}, for: 12s }`) },
])('behind $name of a member', ({ faults }) => {
  const keys = `cluster: { nodes: 3 }
network: { latency: 50ms..200ms }
workload: { clients: 0 }
duration: 45s
faults: [${faults.map((fault) => `{ at: 20s, ${fault} }`).join(', ')}]`;

  it('the statuses converge', async () => {
    expect((await runControllers(keys, 'converges-in-3s')).violation).toBeNull();
  });

  it('a controller that lists everybody as online is found after 3 s', async () => {
    const { violation } = await runControllers(keys, 'converges-in-3s', 'everyone-listed-online');

    expect(violation).toMatchObject({ property: 'converges-in-3s', atMicros: 23_000_000 });
  });
});
