import { afterEach, expect, it, vi } from 'vitest';
import { useSecretsOf } from '../../platform/secrets/secrets.ts';
import { always, defineSystem } from '../../sim/index.ts';
import type { Process, ProcessTypes } from '../../sim/index.ts';
import { replayAgainstTrace } from './replayed-run.ts';

afterEach(() => {
  vi.unstubAllEnvs();
  useSecretsOf(process.cwd());
});

it('withholds the binary data of the event at which a replay diverges', async () => {
  vi.stubEnv('SHOP_TOKEN', 'Zq7x-K2m');
  useSecretsOf(import.meta.dirname);
  const ann: Process<ProcessTypes> = {
    timers: [],
    start(self, _disk, _incarnation, _now, out) {
      out.send(self, { kind: 'datagram', connection: 'udp', data: '\x1f\x8b' });
      return 0;
    },
    step: () => 0,
  };
  const system = defineSystem({
    nodes: { ann },
    faults: 'none',
    duration: '1s',
    properties: [always('it holds', () => true)],
  });
  const trace = { footer: { events: 1 }, events: { count: 0, at: () => undefined } };
  const spec = () => system.build(system.generate(1));
  const { divergence } = await replayAgainstTrace(trace, spec, () => Promise.resolve());
  expect(divergence?.seen).toContain('"data":"","kind":"datagram","withheld":{"size":2,"text":"2 bytes"}');
});
