import { describe, expect, it } from 'vitest';
import { watchedScenario } from '../../observers/findings/testing/watched-scenario.ts';
import type { InitialConfiguration } from '../../../core/controller/index.ts';
import { DEFAULTS } from '../../input/file/defaults.ts';
import { ControllerFixture, documented } from '../testing/controllers.ts';
import { bootstrapAgreement } from './bootstrap-agreement.ts';
import { runSabotaged, timerNamed } from './testing/sabotage.ts';

const SECOND = 1_000_000;
const DISCOVERY = timerNamed('discovery');

/** Makes a controller's disk show a decided cluster that consists of only the first node. */
function decides(b: ControllerFixture, node: number): ControllerFixture {
  const { raft, membership, settled } = b.controller(node);
  const charter = { cluster: 5, founders: [{ node: 0, incarnation: 5, address: 'tls:a:1' }] };
  const founding = { ...membership.bootstrap.durable, decided: charter };
  const joining = membership.joining.target.durable;
  return b.saveDisk(node, { raft: raft.durable, membership: { founding, joining }, settled });
}

const untouched = (): object => ({});

describe('the property searches-in-order (S0.1, S0.2)', () => {
  const check = ['searches-in-order'];

  it('passes for unmodified controllers with any discovery services', () => {
    for (const discovery of [
      { dns: [1, 1] as const },
      { seeds: 'none', registries: [1, 1] as const } as const,
    ]) {
      const { verdict, properties } = runSabotaged(check, untouched, discovery);
      expect(verdict).toBe('passed');
      expect(properties.find(({ id }) => id === 'searches-in-order')?.exercised).toBeGreaterThan(3);
    }
  });

  it('attributes messages that are sent before a save to the step that sent them', () => {
    const { verdict, properties } = runSabotaged(check, (_, out) => {
      let image: Parameters<typeof out.save>[0] | undefined;
      return {
        save(durable) {
          image = durable;
          out.save(durable);
        },
        setTimer(timer, least, most) {
          out.setTimer(timer, least, most);
          if (timer === DISCOVERY && image !== undefined) out.save(image);
        },
      };
    });
    expect(verdict).toBe('passed');
    expect(properties.find(({ id }) => id === 'searches-in-order')?.exercised).toBeGreaterThan(3);
  });

  it('fails if a seed is never queried', () => {
    const { violation } = runSabotaged(check, (node, out) => ({
      send(to, message) {
        if (node !== 1 || to !== 2 || message.kind !== 'hello') out.send(to, message);
      },
    }));
    expect(violation?.property).toBe('searches-in-order');
    expect(violation?.message).toContain('one of its seeds');
  });

  it('fails if a service is never queried', () => {
    const { violation } = runSabotaged(
      check,
      (_, out) => ({
        send(to, message) {
          if (message.kind !== 'lookup') out.send(to, message);
        },
      }),
      { seeds: 'none', dns: [1, 1] },
    );
    expect(violation?.message).toContain('one of its services');
  });

  it('fails if a controller retries too soon, too late, or never', () => {
    for (const [min, max] of [
      [1000, 1000],
      [25 * SECOND, 25 * SECOND],
    ] as const) {
      const { violation } = runSabotaged(
        check,
        (_, out) => ({
          setTimer(timer, least, most) {
            if (timer === DISCOVERY) out.setTimer(timer, min, max);
            else out.setTimer(timer, least, most);
          },
        }),
        { seeds: 'none' },
      );
      expect(violation?.property).toBe('searches-in-order');
    }
    const { violation } = runSabotaged(
      check,
      (_, out) => ({
        setTimer(timer, least, most) {
          if (timer !== DISCOVERY) out.setTimer(timer, least, most);
        },
      }),
      { seeds: 'none' },
    );
    expect(violation?.message).toContain('no longer searches for other controllers');
  });
});

describe('the property gossip-spreads (S0.2)', () => {
  it('passes for unmodified controllers', () => {
    const { verdict, properties } = runSabotaged(['gossip-spreads'], untouched);
    expect(verdict).toBe('passed');
    expect(properties.find(({ id }) => id === 'gossip-spreads')?.exercised).toBeGreaterThan(5);
  });

  it('fails if a node responds to no probe', () => {
    const { violation } = runSabotaged(['gossip-spreads'], (node, out) => ({
      send(to, message) {
        if (node !== 2 || !message.kind.startsWith('gossip')) out.send(to, message);
      },
    }));
    expect(violation?.property).toBe('gossip-spreads');
  });
});

describe('the property gossip-spreads on saturated links', () => {
  it('is not checked, because responses to probes are late whatever the controllers do', () => {
    const scenario = `
name: thin-links
summary: all links carry 300 B/s
system: controllers
cluster: { nodes: 5 }
network: { latency: 1ms..3ms, bandwidth: 300B/s }
workload: { clients: 5, rate: 5/s }
duration: 90s
properties: [gossip-spreads]
`;
    expect(watchedScenario(scenario, 1).result.violation).toBeNull();
  });
});

describe('the property founding-agrees (S0.5, S2.8)', () => {
  const check = ['founding-agrees'];

  it('passes for unmodified controllers', () => {
    const { verdict, properties } = runSabotaged(check, untouched);
    expect(verdict).toBe('passed');
    expect(properties.find(({ id }) => id === 'founding-agrees')?.exercised).toBeGreaterThan(5);
  });

  it('fails if a promise is sent before it is durable', () => {
    const { violation } = runSabotaged(check, (_, out) => ({
      save(durable) {
        if (!('membership' in durable) || durable.membership.founding?.decided !== null) out.save(durable);
      },
    }));
    expect(violation?.message).toContain('that is not on its disk');
  });

  it('fails if a promise is withdrawn', () => {
    const { violation } = runSabotaged(check, (_, out) => ({
      save(durable) {
        out.save(durable);
        if (!('membership' in durable)) return;
        const { founding, joining } = durable.membership;
        if (founding === null || founding.promised.round === 0) return;
        const promised = { ...founding.promised, round: 0 };
        out.save({
          raft: durable.raft,
          membership: { founding: { ...founding, promised }, joining },
          settled: durable.settled,
        });
      },
    }));
    expect(violation?.message).toContain('withdraws a bootstrap promise');
  });

  it('fails on two initial configurations in one ballot, and on one without a quorum', () => {
    const renamed = (charter: InitialConfiguration, cluster: number): InitialConfiguration => ({
      cluster,
      founders: charter.founders,
    });
    const two = runSabotaged(check, (node, out) => ({
      save(durable) {
        const founding = 'membership' in durable ? durable.membership.founding : null;
        if (!('membership' in durable) || founding === null || founding.accepted === null)
          return void out.save(durable);
        const accepted = { ...founding.accepted, charter: renamed(founding.accepted.charter, 7 + node) };
        const { joining } = durable.membership;
        out.save({
          raft: durable.raft,
          membership: { founding: { ...founding, accepted }, joining },
          settled: durable.settled,
        });
      },
    }));
    expect(two.violation?.message).toContain('a second initial configuration in one ballot');
    const alone = runSabotaged(check, (_, out) => ({
      save(durable) {
        const founding = 'membership' in durable ? durable.membership.founding : null;
        if (!('membership' in durable) || founding === null || founding.decided === null)
          return void out.save(durable);
        const decided = renamed(founding.decided, 8);
        const { joining } = durable.membership;
        out.save({
          raft: durable.raft,
          membership: { founding: { ...founding, decided }, joining },
          settled: durable.settled,
        });
      },
    }));
    expect(alone.violation?.message).toContain('no quorum has accepted');
  });

  it('fails on a single-node cluster, unless an operator has requested it from that node', () => {
    for (const bootstrapExpect of [0, 3]) {
      const alone = (ask: (b: ControllerFixture) => void): string[] => {
        const b = new ControllerFixture(
          bootstrapAgreement({ ...documented, controller: { ...DEFAULTS.controller, bootstrapExpect } }),
        );
        b.startController(0, 0).startController(1, 0);
        ask(b);
        return decides(decides(b, 0), 1).violated;
      };
      expect(alone((b) => void b.request(0, { kind: 'init' }))).toEqual([]);
      const violated = ['founding-agrees'];
      expect(alone(() => undefined)).toEqual(violated);
      expect(alone((b) => void b.request(1, { kind: 'init' }))).toEqual(violated);
      expect(
        alone((b) => {
          const id = b.request(0, { kind: 'init' });
          b.respond(0, id, { kind: 'init-refused', code: 'RESERVED', message: 'no' });
        }),
      ).toEqual(violated);
      expect(
        alone((b) => {
          b.request(0, { kind: 'init' });
          b.stop(0).startController(0, 0);
        }),
      ).toEqual(violated);
    }
  });
});
