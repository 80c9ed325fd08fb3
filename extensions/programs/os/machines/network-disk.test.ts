import { expect, it, vi } from 'vitest';
import { inProgram } from '../../node/testing/in-program.ts';
import { NetworkDisk } from './network-disk.ts';

it.each([
  [0, 700],
  [0.5, 400_700],
  [1, 700],
])("follows the server's clock, and retransmits only on a link that can deliver (loss %d)", (loss, micros) =>
  inProgram(({ kernel }) => {
    const server = { loss, latency: [700, 700], clock: kernel.now + 5000, disk: { latency: [3000, 3000] } };
    const peer = vi.spyOn(kernel.out, 'peer').mockReturnValue(server as never);
    vi.spyOn(kernel.diskRandom, 'chance')
      .mockReturnValue(false)
      .mockReturnValueOnce(true)
      .mockReturnValueOnce(true);
    const disk = new NetworkDisk('nas', 0, {});
    disk.syncNow();
    const found = [disk.oneWayMicros(), kernel.spent, disk.now - kernel.milliseconds];
    peer.mockRestore();
    expect(found).toEqual([micros, 3000, 5]);
  }),
);
