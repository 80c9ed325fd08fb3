import { describe, expect, it } from 'vitest';
import { attentionAfter } from './testing/attention-after.ts';
import type { Remark } from './attention.ts';

const IDLE = '{ clients: 1, rate: 0/s }';

function remarksAfter(kind: string, cluster: string, faults: readonly string[]): readonly Remark[] {
  const remarks = attentionAfter('controllers', cluster, faults, '100s', IDLE)?.remarks ?? [];
  return remarks.filter((remark) => remark.kind === kind);
}

describe('the findings after members were down', () => {
  it('include a member whose disk was full', () => {
    const faults = ['{ at: 20s, diskFull: { node: ctrl2, for: 30s } }', '{ at: 25s, transfer: {} }'];
    const [remark] = remarksAfter('disk-full', '{ nodes: 3 }', faults);
    expect(remark?.text).toMatch(/^ctrl2 stopped \w+( times)?: its disk was full$/);
    expect(remark?.remedy).toBe('Free space on the disk of ctrl2.');
  });

  it('name a member that has lost its disk', () => {
    const faults = ['{ at: 20s, diskWipe: { node: ctrl3, for: 5s } }'];
    expect(attentionAfter('controllers', '{ nodes: 3 }', faults)?.nonMembers).toMatchObject([
      { node: 'ctrl3', found: 'ctrl3 has lost its disk', remedy: 'Remove ctrl3, then let it join again.' },
    ]);
  });
});
