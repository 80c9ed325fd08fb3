import { MILLISECOND, always, defineSystem } from 'lockstep';
import type { DefinedSystem, Micros, NodeIndex, Process } from 'lockstep';

/*
 * A register on a primary and two backups. A write is acknowledged once all three have it on disk, so it
 * survives a crash of any of them. It has a bug: a backup confirms a write before it has saved it.
 *
 *   npm run sim -- --system examples/primary-backup.ts --seeds 1..50
 *
 * To fix the bug, pass `{ savesFirst: true }` to `primaryBackup` at the end of this file.
 */

/** The client writes 1, 2, 3, …, so a higher value is a later one. */
interface Write {
  readonly kind: 'write';
  readonly value: number;
}

interface Written {
  readonly kind: 'written';
  readonly value: number;
}

type Copying = { readonly kind: 'copy' | 'copied'; readonly value: number };

interface Primary {
  /** `copied`: the backups that have confirmed the value. `request`: the write that waits for them. */
  readonly State: {
    readonly value: number;
    readonly copied: readonly NodeIndex[];
    readonly request: number | null;
  };
  readonly Durable: { readonly value: number };
  readonly Message: Copying;
  readonly Request: Write;
  readonly Response: Written;
  readonly Note: never;
}

interface Backup {
  readonly State: { readonly value: number };
  readonly Durable: { readonly value: number };
  readonly Message: Copying;
  readonly Request: never;
  readonly Response: never;
  readonly Note: never;
}

interface Client {
  /** `value` is the last write that was acknowledged. */
  readonly State: { readonly value: number };
  readonly Durable: never;
  readonly Message: Write | Written;
  readonly Request: never;
  readonly Response: never;
  readonly Note: never;
}

const PRIMARY = 0;
const BACKUPS = [1, 2];
const RETRY: Micros = 200 * MILLISECOND;

const primary: Process<Primary> = {
  timers: ['again'],
  start(_self, disk, _incarnation, _now, out) {
    out.setTimer('again', 0, RETRY);
    return { value: disk.kind === 'durable' ? disk.durable.value : 0, copied: [], request: null };
  },
  step(state, input, _now, out) {
    const { value, copied, request } = state;
    if (input.kind === 'timer') {
      for (const to of BACKUPS) if (!copied.includes(to)) out.send(to, { kind: 'copy', value });
      out.setTimer('again', RETRY, RETRY);
      return state;
    }
    if (input.kind === 'request') {
      const write = input.body;
      if (write.value < value) return state;
      if (write.value === value) {
        // This is a retry of the current write.
        if (copied.length < BACKUPS.length) return { ...state, request: input.id };
        out.respond(input.id, { kind: 'written', value });
        return state;
      }
      out.save({ value: write.value });
      for (const to of BACKUPS) out.send(to, { kind: 'copy', value: write.value });
      return { value: write.value, copied: [], request: input.id };
    }
    if (input.message.value !== value || copied.includes(input.from)) return state;
    const confirmed = [...copied, input.from];
    if (confirmed.length < BACKUPS.length || request === null) return { ...state, copied: confirmed };
    out.respond(request, { kind: 'written', value });
    return { value, copied: confirmed, request: null };
  },
};

function backup(savesFirst: boolean): Process<Backup> {
  return {
    timers: [],
    start: (_self, disk) => ({ value: disk.kind === 'durable' ? disk.durable.value : 0 }),
    step(state, input, _now, out) {
      if (input.kind !== 'receive') return state;
      const { value } = input.message;
      const copied = { kind: 'copied', value } as const;
      if (value <= state.value) {
        if (value === state.value) out.send(input.from, copied);
        return state;
      }
      // Messages that follow a save leave the node only once the save is durable.
      if (savesFirst) out.save({ value });
      out.send(input.from, copied);
      if (!savesFirst) out.save({ value });
      return { value };
    },
  };
}

const client: Process<Client> = {
  timers: ['again'],
  start(_self, _disk, _incarnation, _now, out) {
    out.setTimer('again', '0s', '1s');
    return { value: 0 };
  },
  step(state, input, _now, out) {
    if (input.kind === 'receive') {
      if (input.message.value !== state.value + 1) return state;
      out.setTimer('again', '0s', '1s');
      return { value: state.value + 1 };
    }
    out.send(PRIMARY, { kind: 'write', value: state.value + 1 });
    out.setTimer('again', '1s', '1s');
    return state;
  },
};

/** Returns the replicated register. It has the bug unless `savesFirst` is true. */
export function primaryBackup({ savesFirst }: { readonly savesFirst: boolean }): DefinedSystem {
  const copy = backup(savesFirst);
  return defineSystem({
    nodes: { primary, backup1: copy, backup2: copy, client: { process: client, group: 'client' } },
    properties: [
      always<Client['State']>('an answered write is on every node', (world) => {
        const written = world.state('client')?.value ?? 0;
        for (const node of ['primary', 'backup1', 'backup2']) {
          const value = world.state(node)?.value ?? written;
          if (value < written)
            return { nodes: [node], seen: `${node} has ${value}, and ${written} was answered` };
        }
        return true;
      }),
    ],
  });
}

/** The system that `--system examples/primary-backup.ts` runs. */
export default primaryBackup({ savesFirst: false });
