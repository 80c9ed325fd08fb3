import { MILLISECOND, SECOND, compareAndSetRegister, defineSystem, linearizable, program } from 'lockstep';
import type {
  DefinedSystem,
  ProcessTypes,
  ProgramNode,
  ProgramOptions,
  PropertyFamily,
  SystemDefinition,
  TimedFault,
} from 'lockstep';
import { AUTHORITY, CERTIFICATES } from './certificates.generated.ts';

/*
 * This system runs three unmodified live controllers on simulated machines, with clients that read and write
 * their store. Run it with `npm run sim -- --system live/simulated/testing/system.ts --seeds 1..20`.
 */

const CONTROLLERS = ['ctrl1', 'ctrl2', 'ctrl3'];
const CLIENTS = ['client1', 'client2'];

function machine(file: string, name: string, options: ProgramOptions = {}): ProgramNode {
  const { cert = '', key = '' } = CERTIFICATES[name] ?? {};
  return program(file, { ...options, files: { 'ca.pem': AUTHORITY, 'own.pem': cert, 'own.key': key } });
}

/**
 * The length of the recovery phase. It allows a returning minority to find the others, and one or two
 * elections to fail.
 */
const RECOVERY = 20 * SECOND;
const SERVED = 'clients-are-served-again';

/** The property that every client is served again within the recovery phase. */
const service: PropertyFamily<ProcessTypes> = {
  name: SERVED,
  properties: [
    {
      id: SERVED,
      sentence: 'Each client is answered again, once the faults are over.',
      requirements: [],
      kind: 'eventually',
    },
  ],
  monitor(view, report) {
    const served = new Set<string>();
    report.wakeAt(view.recoveryFrom + RECOVERY - SECOND);
    return {
      onNote(node, note) {
        const { kind } = note as { readonly kind?: unknown };
        if (view.now > view.recoveryFrom && kind === 'operation-ok') served.add(view.name(node));
      },
      onWake() {
        report.exercise(SERVED);
        for (const [node, name] of [...CONTROLLERS, ...CLIENTS].entries()) {
          if (!CLIENTS.includes(name) || served.has(name)) continue;
          const message = `No controller has answered ${name} since the faults were over.`;
          report.violate(SERVED, { node, others: [], message, expected: 'an answer', seen: 'none' });
        }
      },
    };
  },
};

/**
 * Adds a simultaneous power loss of all controllers to half of the runs, so that any data that no disk holds
 * is lost.
 */
const outage: NonNullable<SystemDefinition['generate']> = (random, { faults, chaos }) => {
  if (random.chance(0.5)) return {};
  const at = random.int(5 * SECOND, chaos);
  const crashes = CONTROLLERS.map((node): TimedFault => {
    return { at, fault: { kind: 'crash', node, for: random.int(1, 3000) * MILLISECOND } };
  });
  return { faults: [...faults, ...crashes].toSorted((a, b) => a.at - b.at) };
};

/**
 * Defines the simulated cluster and its clients. `syncs` is whether controllers sync their disks, as they
 * must.
 */
export function simulatedCluster({ syncs }: { readonly syncs: boolean }): DefinedSystem {
  // Without syncs, a power loss often damages the state file, and the controller would exit again every second.
  const options: ProgramOptions = syncs
    ? { env: { SYNCS: 'yes' } }
    : { env: { SYNCS: 'no' }, restart: false };
  const controller = (name: string): ProgramNode => machine('./controller.ts', name, options);
  return defineSystem({
    nodes: {
      ...Object.fromEntries(CONTROLLERS.map((name) => [name, controller(name)])),
      ...Object.fromEntries(CLIENTS.map((name) => [name, machine('./client.ts', 'client')])),
    },
    properties: [linearizable(compareAndSetRegister), service],
    generate: outage,
    chaos: 40 * SECOND,
    recovery: RECOVERY,
  });
}

export default simulatedCluster({ syncs: true });
