import { MILLISECOND } from '../primitives/clock/micros.ts';
import type { Disk, Input, NodeIndex, Outbox, Process } from '../primitives/process/process.ts';
import type { PropertyFamily } from '../checks/property/property.ts';
import { digestOfText } from '../primitives/values/rolling-hash.ts';
import type { System } from '../world/spec/system.ts';

/*
 * A primary-backup register, which shows that the simulator is not specific to Raft. Node 0 is the primary,
 * and the other members are backups. One client writes 1, 2, 3, … in sequence. A write is acknowledged once
 * the primary and all backups have it on disk.
 */

/** The register's durable image. Its value is also the sequence number of the write. */
interface Register {
  readonly value: number;
}

/** A client's write request. */
interface Write {
  readonly kind: 'write';
  readonly value: number;
}

interface Written {
  readonly kind: 'written';
  readonly value: number;
}

type Message =
  | { readonly kind: 'replicate'; readonly value: number }
  | { readonly kind: 'stored'; readonly value: number }
  | Write
  | Written;

interface State {
  readonly self: NodeIndex;
  readonly value: number;
  /**
   * At the primary, the id of the request that waits for the backups. `stored` is a bit set of those that
   * have acknowledged it.
   */
  readonly request: number | null;
  readonly stored: number;
}

/** The types of the register's processes. */
export interface RegisterTypes {
  readonly State: State;
  readonly Durable: Register;
  readonly Message: Message;
  readonly Request: Write;
  readonly Response: Written;
  readonly Note: never;
}

/** The bug to plant in the register: a backup that acknowledges a write before it is durable. */
export type RegisterBug = 'none' | 'backup-answers-before-its-save';

const RETRY = 400 * MILLISECOND;
const TIMERS = ['retry'];
const KINDS = ['replicate', 'stored', 'written', 'write'];

/** Returns the register as a system with the given number of members and one client. */
export function registerSystem(members: number, bug: RegisterBug): System<RegisterTypes> {
  const primary = primaryOf(members);
  const backup = backupWith(bug);
  const names = Array.from({ length: members }, (_, at) => (at === 0 ? 'primary' : `backup${at}`));
  const blank: Disk<RegisterTypes> = { kind: 'blank' };
  return {
    nodes: [
      ...names.map((name, at) => ({
        name,
        group: 'member' as const,
        process: at === 0 ? primary : backup,
        disk: blank,
        autostart: true,
      })),
      { name: 'client', group: 'client', process: client, disk: blank, autostart: true },
    ],
    messageKinds: KINDS,
    kindOf: ({ kind }) => KINDS.indexOf(kind),
    digestOf: ({ kind, value }) => digestOfText(kind) + value,
    resolve: (symbol) => (symbol === '@backup' ? names.map((_, at) => at).slice(1) : []),
    translate: () => null,
  };
}

/**
 * The register's properties: an acknowledged value is on every disk, and writes resume after the recovery.
 */
export const durability: PropertyFamily<RegisterTypes> = {
  name: 'durability',
  properties: [
    {
      id: 'acknowledged-is-durable',
      sentence: 'A write that was acknowledged is on the disk of every member.',
      requirements: ['C2'],
      kind: 'always',
    },
    {
      id: 'writes-go-on',
      sentence: 'After the recovery another write is acknowledged.',
      requirements: ['C2'],
      kind: 'eventually',
    },
  ],
  monitor(view, report) {
    let acknowledged = 0;
    let acknowledgedAt = -1;
    return {
      onRespond(_node, _request, { value }) {
        acknowledged = Math.max(acknowledged, value);
        acknowledgedAt = view.now;
        report.measure('acknowledged', value);
        report.exercise('acknowledged-is-durable');
        for (let node = 0; node < view.nodeCount; node += 1) {
          const held = view.durable(node)?.value ?? 0;
          if (!view.isMember(node) || held >= acknowledged) continue;
          report.violate('acknowledged-is-durable', {
            node,
            message: `Write ${acknowledged} was acknowledged and is not on the disk of ${view.name(node)}.`,
            expected: `at least ${acknowledged}`,
            seen: `${held}`,
          });
        }
      },
      onEnd() {
        report.exercise('writes-go-on');
        if (acknowledgedAt > view.recoveryFrom) return;
        report.violate('writes-go-on', {
          node: 0,
          message: 'No write was acknowledged after the recovery.',
          expected: `an acknowledgement after ${view.recoveryFrom} µs`,
          seen: `the last one at ${acknowledgedAt} µs`,
        });
      },
    };
  },
};

function initialState(self: NodeIndex, disk: Disk<RegisterTypes>): State {
  return { self, value: disk.kind === 'durable' ? disk.durable.value : 0, request: null, stored: 0 };
}

function primaryOf(members: number): Process<RegisterTypes> {
  const everyBackup = 2 ** members - 2;
  const replicate = (value: number, out: Outbox<RegisterTypes>): void => {
    for (let backup = 1; backup < members; backup += 1) out.send(backup, { kind: 'replicate', value });
  };
  return {
    timers: TIMERS,
    start: (self, disk) => initialState(self, disk),
    step(state, input, _now, out) {
      if (input.kind === 'request') {
        const { value } = input.body;
        if (value < state.value) return state;
        // Replicate a known value too: the client retries because the response was lost.
        if (value > state.value) out.save({ value });
        replicate(value, out);
        return { ...state, value, request: input.id, stored: 0 };
      }
      if (input.kind !== 'receive' || input.message.kind !== 'stored') return state;
      if (input.message.value !== state.value || state.request === null) return state;
      const stored = state.stored | (1 << input.from);
      if (stored !== everyBackup) return { ...state, stored };
      out.respond(state.request, { kind: 'written', value: state.value });
      return { ...state, request: null, stored: 0 };
    },
  };
}

function backupWith(bug: RegisterBug): Process<RegisterTypes> {
  return {
    timers: TIMERS,
    start: (self, disk) => initialState(self, disk),
    step(state, input, _now, out) {
      if (input.kind !== 'receive' || input.message.kind !== 'replicate') return state;
      const { value } = input.message;
      const ack = { kind: 'stored', value } as const;
      if (value <= state.value) {
        out.send(0, ack);
        return state;
      }
      if (bug === 'backup-answers-before-its-save') {
        out.send(0, ack);
        out.save({ value });
      } else {
        out.save({ value });
        out.send(0, ack);
      }
      return { ...state, value };
    },
  };
}

const client: Process<RegisterTypes> = {
  timers: TIMERS,
  start(self, disk, _incarnation, _now, out) {
    return sendWrite({ ...initialState(self, disk), value: 1 }, out);
  },
  step(state, input: Input<RegisterTypes>, _now, out) {
    if (input.kind === 'timer') return sendWrite(state, out);
    if (input.kind !== 'receive' || input.message.value !== state.value) return state;
    return sendWrite({ ...state, value: state.value + 1 }, out);
  },
};

function sendWrite(state: State, out: Outbox<RegisterTypes>): State {
  out.send(0, { kind: 'write', value: state.value });
  out.setTimer(0, RETRY, RETRY);
  return state;
}
