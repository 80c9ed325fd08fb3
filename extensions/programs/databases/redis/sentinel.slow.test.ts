import { afterEach, expect, it, vi } from 'vitest';
import { simulate } from '../../script/simulate.ts';
import { inlineProgram } from '../../testing/inline-program.ts';
import { Launcher } from '../shared/server/launcher.ts';
import { MockServerProcess } from '../shared/testing/mock-server-process.ts';
import { redisSentinel } from './sentinel.ts';

afterEach(() => void vi.restoreAllMocks());

it.each([
  [undefined, 2],
  [3, 3],
])(
  'configures the replicas of its primary and the quorum %s, and logs events with the names of nodes',
  (quorum, expected) =>
    simulate(1, async (world) => {
      const output = [
        '# +sdown master 10.0.0.2 10.0.0.12\n* +slave x\n# -failover-abort-not-elected 10.0.0.3\n',
      ];
      const server = Object.assign(new MockServerProcess(), {
        start: vi.fn(),
        newOutput: () => output.pop() ?? '',
      });
      const create = vi.spyOn(Launcher.prototype, 'createServer').mockResolvedValue(server);
      const peer = { follows: 'cache', isSentinel: true };
      const peers = {
        cache: {},
        spare: { follows: 'cache' },
        s1: peer,
        s2: peer,
        foreign: { ...peer, follows: 'other' },
      };
      for (const [name, fields] of Object.entries(peers))
        await world.start(name, { ...inlineProgram(() => ({})), ...fields });
      const sentinel = redisSentinel({ monitor: 'cache', quorum });
      await world.start('s3', sentinel);
      expect(String(create.mock.calls[0][1]['redis.conf']).match(/(?<=^sentinel ).*/gm)).toEqual([
        `monitor mymaster 10.0.0.2 6379 ${expected}`,
        'known-replica mymaster 10.0.0.3 6379',
        'down-after-milliseconds mymaster 2000',
        'failover-timeout mymaster 5000',
      ]);
      expect(world.logs('s3')).toEqual([
        '+sdown master cache 10.0.0.12',
        '-failover-abort-not-elected spare',
      ]);
      expect(sentinel.properties?.()).toEqual([]);
    }),
);
