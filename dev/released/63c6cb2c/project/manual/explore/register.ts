import { always, defineSystem } from 'lockstep';
import type { Process } from 'lockstep';

interface Register {
  readonly State: { readonly value: number; readonly confirmed: number };
  readonly Durable: number;
  readonly Message: { readonly kind: 'copy' | 'copied'; readonly value: number };
  readonly Request: 'increment';
  readonly Response: never;
  readonly Note: never;
}

const replica: Process<Register> = {
  timers: [],
  start: (_self, disk) => ({ value: disk.kind === 'durable' ? disk.durable : 0, confirmed: 0 }),
  step(state, input, _now, out) {
    if (input.kind === 'request') {
      out.save(state.value + 1);
      out.send(1, { kind: 'copy', value: state.value + 1 });
      return { ...state, value: state.value + 1 };
    }
    if (input.kind !== 'receive') return state;
    const { kind, value } = input.message;
    if (kind === 'copied') return { ...state, confirmed: Math.max(state.confirmed, value) };
    out.save(value); // the bug: an old copy replaces a newer one
    out.send(input.from, { kind: 'copied', value });
    return { ...state, value };
  },
};

export default defineSystem({
  nodes: { primary: replica, backup: replica },
  requests: { primary: ['increment'] },
  properties: [
    always<Register['State'], number>('the backup has every confirmed value', {
      initial: 0,
      remember: (world, most) => Math.max(most, world.state('primary')?.confirmed ?? 0),
      holds: (world, most) => (world.state('backup')?.value ?? most) >= most,
    }),
  ],
});
