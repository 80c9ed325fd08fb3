import { haproxy, program, simulate } from 'lockstep';
import { expect, it } from 'vitest';
import { AUTHORITY, CERTIFICATES } from './testing/certificates.generated.ts';

const controllers = ['ctrl1', 'ctrl2', 'ctrl3'].map((name) => {
  const { cert, key } = CERTIFICATES[name] as { cert: string; key: string };
  const files = { 'ca.pem': AUTHORITY, 'own.pem': cert, 'own.key': key };
  return [name, program('./testing/balanced-controller.ts', { files })] as const;
});
const balancer = haproxy({ config: './testing/haproxy.cfg' });
const client = program('./testing/balanced-client.ts');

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
