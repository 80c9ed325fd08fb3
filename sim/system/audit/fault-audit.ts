import { formatDuration } from '../../primitives/clock/duration.ts';
import { MILLISECOND, MINUTE } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import { faultKey } from '../../faults/descriptor/fault-key.ts';
import { FAULT_OPTIONS, drawnFaults, namesFault } from '../../runs/input/drawn-faults.ts';
import type { StatedFault } from '../../runs/input/drawn-faults.ts';
import type { Fault } from '../../primitives/plan/fault-plan.ts';
import { gap, missedByChance, warning } from '../../checks/property/claim.ts';
import { pacingTimers } from '../../runs/input/pacing-timers.ts';
import type { Audit, AuditedRun } from './audited-run.ts';

/** What a kind of fault needs. `isPossible` is false only if the definition alone shows that it cannot occur. */
interface Need {
  readonly what: string;
  readonly isPossible: (run: AuditedRun) => boolean;
}

const hasPrograms = ({ system }: AuditedRun): boolean => system.programs.length > 0;
const hasServers = ({ system }: AuditedRun): boolean => system.servers.length > 0;
const hasPace = ({ timers, input }: AuditedRun): boolean =>
  pacingTimers(timers(), input.span.chaos).length > 0;

const A_NODE: Need = { what: 'a node that it can hit within the limits of atMost', isPossible: () => true };
const TWO_NODES: Need = { what: 'two nodes', isPossible: ({ system }) => system.names.length > 1 };
const A_CONNECTION: Need = { what: 'a program with a TCP connection', isPossible: hasPrograms };
const A_SERVER: Need = { what: 'a program that gets HTTP requests', isPossible: hasServers };
const BACKGROUND_WORK: Need = {
  what: 'a service whose timers or workers call a server',
  isPossible: hasServers,
};

/** The kinds after which a node is down. */
const STOPPING: readonly StatedFault[] = [
  'crash',
  'kill',
  'clientCrash',
  'diskFull',
  'diskWipe',
  'diskCorrupt',
];

/** `upgrade` and `downgrade` have no need: they say how to deploy, and a system has two versions only in some campaigns. */
const NEEDS: Readonly<Record<StatedFault, Need | null>> = {
  crash: A_NODE,
  kill: A_NODE,
  pause: A_NODE,
  suspend: A_NODE,
  drift: A_NODE,
  slow: A_NODE,
  lossy: A_NODE,
  duplicate: A_NODE,
  redeliver: TWO_NODES,
  flap: A_NODE,
  diskSlow: A_NODE,
  diskFull: A_NODE,
  diskWipe: A_NODE,
  diskCorrupt: A_NODE,
  syncError: A_NODE,
  partition: TWO_NODES,
  isolate: TWO_NODES,
  cut: TWO_NODES,
  clog: TWO_NODES,
  reset: A_CONNECTION,
  blackhole: A_CONNECTION,
  dns: { what: 'a program that is no database', isPossible: hasServers },
  abandon: A_SERVER,
  holdResponse: BACKGROUND_WORK,
  loseResponse: BACKGROUND_WORK,
  backgroundTrials: BACKGROUND_WORK,
  overload: A_SERVER,
  startup: { what: 'a service, which is a system with a database or an HTTP client', isPossible: hasServers },
  terminate: { what: 'a database', isPossible: ({ system }) => system.databases.length > 0 },
  longOutage: { what: 'a node to which a program connects', isPossible: hasServers },
  powerOutage: {
    what: 'two programs that write files',
    isPossible: ({ system }) => system.servers.length > 1,
  },
  restartAll: {
    what: 'two nodes with the same program',
    isPossible: ({ system }) => system.instances.length > 0,
  },
  pauseInCallback: {
    what: 'a Node program that reads the clock twice in a callback',
    isPossible: hasPrograms,
  },
  rounds: {
    what: 'two state machines without consensus, and a timer of at most a tenth of the duration',
    isPossible: hasPace,
  },
  clientCrash: {
    what: "a node of the group 'client'",
    isPossible: ({ system }) => system.clients.length > 0,
  },
  start: {
    what: 'a node with autostart: false',
    isPossible: ({ system }) => system.specs.some(({ autostart }) => !autostart),
  },
  restart: {
    what: "a node that is down. To stop a node and start it again, list 'crash'",
    isPossible: ({ definition: { faults, atMost }, system }) =>
      drawnFaults(faults, atMost).some((kind) => STOPPING.includes(kind)) || system.programs.length > 0,
  },
  heal: { what: 'another fault that it can end', isPossible: () => true },
  upgrade: null,
  downgrade: null,
};

/** From this duration on, half of a run is as long as the longest outage. */
const ROOM_FOR_OUTAGES = 10 * MINUTE;

/** Each kind of fault that the system names must be injected in some run. */
export const faultAudit: Audit = (run) => {
  const { definition, scope, view, claim } = run;
  if (!scope.generatesFaults) return;
  const injected = new Set<StatedFault>();
  // With other settings, or from a custom generator, another run may still get a kind that this one cannot.
  const isFixed = definition.settings === undefined && definition.generate === undefined;
  let lastCrashAt = -1;
  return {
    onFault(fault, ended) {
      if (ended) return;
      for (const kind of kindsOf(fault, view.now === lastCrashAt, run)) injected.add(kind);
      if (fault.kind === 'crash') lastCrashAt = view.now;
    },
    onResult() {
      for (const kind of FAULT_OPTIONS) {
        const need = NEEDS[kind];
        const subject = `the kind of fault '${kind}'`;
        if (need === null || !namesFault(definition.faults, kind)) continue;
        const remedy = `It needs ${need.what}. If the system has that, run more seeds.`;
        if (injected.has(kind) || need.isPossible(run) || !isFixed)
          claim(missedByChance(subject, 'because no run has injected it', remedy), injected.has(kind));
        else claim(gap(subject, 'because it cannot occur in this system', `It needs ${need.what}.`));
      }
      if (injected.has('longOutage')) warnOfShortOutages(run);
    },
  };
};

/** The length of an outage matters to a system that is required to recover from it. */
function warnOfShortOutages({ definition, system, input, lengthensOutages, claim }: AuditedRun): void {
  const checksRecovery = system.properties.some(({ properties }) =>
    properties.some(({ kind }) => kind === 'eventually'),
  );
  const hasDefaults = !Array.isArray(definition.faults) && system.cluster === null;
  if (lengthensOutages || !checksRecovery || !hasDefaults || input.span.chaos >= ROOM_FOR_OUTAGES) return;
  const remedy = "For up to six minutes, add faults: { also: ['longOutage'] }.";
  const reason = `are shortened to fit into ${formatDuration(phaseOf(input))} of faults`;
  claim(warning('the long outages', reason, remedy));
}

function phaseOf({ span, calibration }: AuditedRun['input']): Micros {
  return span.chaos - (calibration?.start ?? 0);
}

/** A long outage takes at least this share of the time with faults. */
const MIN_OUTAGE_SHARE = 1 / 3;

/** The max time between an overload's pause and its burst of requests. */
const BURST_OFFSET = 10 * MILLISECOND;

/** The names that the option `faults` has for a fault that begins, including patterns. `joinsCrash`: a node has just crashed. */
function kindsOf(fault: Fault, joinsCrash: boolean, run: AuditedRun): readonly StatedFault[] {
  const { system, input, definition, view } = run;
  const key = faultKey(fault);
  const isCrash = fault.kind === 'crash';
  const isLong = 'for' in fault && (fault.for ?? 0) >= MIN_OUTAGE_SHARE * Math.min(phaseOf(input), MINUTE);
  const hasBurst = (): boolean =>
    input.plan.requests.some(({ at }) => Math.abs(at - view.now) <= BURST_OFFSET);
  const matches: readonly (readonly [StatedFault, boolean])[] = [
    [key, true],
    ['kill', isCrash && (fault.signal === 'SIGKILL' || system.programs.length === 0)],
    ['clientCrash', isCrash && system.clients.includes(fault.node)],
    ['startup', view.now <= (input.calibration?.start ?? -1)],
    ['powerOutage', isCrash && joinsCrash && fault.signal === undefined && system.programs.length > 0],
    ['restartAll', isCrash && joinsCrash && fault.signal !== undefined],
    ['pauseInCallback', fault.kind === 'pause' && fault.when?.on === 'clock'],
    ['longOutage', isLong && isCrash && fault.stays === 'down'],
    ['overload', key === 'pause' && namesFault(definition.faults, 'overload') && hasBurst()],
    ['backgroundTrials', key === 'holdResponse' || key === 'loseResponse'],
    ['rounds', key === 'cut' && namesFault(definition.faults, 'rounds') && hasPace(run)],
    // Every fault ends, and every node that is down starts again, at the latest when the recovery begins.
    ['heal', key !== 'heal'],
    ['restart', STOPPING.includes(key)],
  ];
  return matches.flatMap(([kind, isMatch]) => (isMatch ? kind : []));
}
