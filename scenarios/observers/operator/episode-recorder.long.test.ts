import { describe, expect, it } from 'vitest';
import { MINUTE, SECOND } from '../../../sim/index.ts';
import type { OperatorView } from './operator-view.ts';
import { watchedScenario } from '../findings/testing/watched-scenario.ts';

const quorumLost = (more: string): string => `
name: quorum-lost
summary: two of three machines are gone for good
system: controllers
cluster: { nodes: 3 }
workload: { clients: 1, rate: 1/s }
duration: 10m
recovery: 0s
faults:
  - { at: 30s, crash: ctrl1 }
  - { at: 30s, crash: ctrl2 }
${more}`;

function episodesOf(text: string): OperatorView['episodes'] {
  const { view } = watchedScenario(text, 1);
  if (view === null) throw new Error('there are no controllers');
  return view.episodes;
}

describe('leaderless episodes as operators see them (S4.5)', () => {
  it('are listed with the ongoing one first, whatever its level', () => {
    const { shown, total } = episodesOf(quorumLost(''));
    const [first, ...rest] = shown;
    expect(first).toMatchObject({ node: 'ctrl3', ending: 'ongoing', at: 10 * MINUTE, level: 'critical' });
    expect(first?.length).toBeGreaterThan(9 * MINUTE);
    expect(rest.map(({ ending }) => ending)).toEqual(['leader-known', 'leader-known', 'leader-known']);
    expect(total).toBe(4);
  });

  it('end when the node stops', () => {
    const { shown } = episodesOf(quorumLost('  - { at: 8m, crash: ctrl3 }'));
    expect(shown[0]).toMatchObject({ node: 'ctrl3', ending: 'stopped', at: 8 * MINUTE, level: 'critical' });
    expect(shown[0]?.length).toBeGreaterThan(7 * MINUTE);
  });

  it('end when the node learns that it was removed', () => {
    const evicted = `
name: evicted
summary: a pod is away for 30 s, and is evicted meanwhile
system: controllers
cluster: { nodes: 4, config: { eviction: { after: 10s } } }
duration: 2m
faults:
  - { at: 30s, crash: ctrl1, for: 30s }`;
    const { shown } = episodesOf(evicted);
    expect(shown.at(-1)).toMatchObject({ node: 'ctrl1', ending: 'removed' });
  });

  it('end at the first contact with a leader, and not when that leader has stayed for long enough', () => {
    const { shown } = episodesOf(quorumLost(''));
    const founding = shown.at(-1);
    // There is no leader before the first election.
    expect(founding?.at).toBeLessThan(5 * SECOND);
    expect(Math.abs((founding?.at ?? 0) - (founding?.length ?? 0))).toBeLessThan(100_000);
  });
});
