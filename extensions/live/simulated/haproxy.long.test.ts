import { haproxy, program, simulate } from 'lockstep';
import { expect, it } from 'vitest';
import { HOSTS } from './testing/deployment.ts';
import { machineOptions } from './testing/machine-options.ts';

const deployment = {
  role: 'controller',
  grows: false,
  compacts: false,
  streams: false,
  joins: true,
} as const;
const controllers = HOSTS.controller.map(
  (name) =>
    [name, program('./testing/balancer/balanced-controller.ts', machineOptions(name, deployment))] as const,
);
const balancer = haproxy({ config: './testing/balancer/haproxy.cfg' });
const client = program('./testing/balancer/balanced-client.ts');

/**
 * This allows for an election, HAProxy's three failed and two passed checks at intervals of 2 s, and a second
 * election.
 */
const MAX_SECONDS = 30;

it.each(Array.from({ length: 50 }, (_, at) => at + 1))(
  'a real HAProxy routes requests to the new leader after the old one has crashed (requirement S3.3, seed %i)',
  (seed) =>
    simulate(seed, async (world) => {
      for (const [name, controller] of controllers) await world.start(name, controller);
      await world.start('balancer', balancer);
      await world.start('client', client);
      /** Returns the leader once three consecutive requests have reached it. */
      const settled = async (): Promise<unknown> => {
        const seen: unknown[] = [];
        for (
          const deadline = Date.now() + MAX_SECONDS * 1000;
          Date.now() < deadline;
          await world.sleep('500ms')
        ) {
          seen.unshift(await world.call('client', 'leader'));
          if (seen[0] !== null && seen[0] === seen[1] && seen[0] === seen[2]) return seen[0];
        }
        return null;
      };
      const first = await settled();
      expect(first).toMatch(/^ctrl\d$/);
      await world.crash(String(first));
      const second = await settled();
      expect(second).toMatch(/^ctrl\d$/);
      expect(second).not.toBe(first);
    }),
);
