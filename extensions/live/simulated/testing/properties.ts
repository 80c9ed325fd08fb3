import { MINUTE, SECOND } from 'lockstep';
import type { NodeIndex, ProcessTypes, PropertyFamily } from 'lockstep';
import { HOSTS } from './deployment.ts';
import type { Role } from './deployment.ts';
import type { Observation } from './observations.ts';

type Family = PropertyFamily<ProcessTypes>;

const propertiesOf = (sentences: Readonly<Record<string, string>>, kind: 'always' | 'eventually') =>
  Object.entries(sentences).map(([id, sentence]) => ({ id, sentence, requirements: [], kind }));

/** The properties that the programs check themselves, by id. */
export const CHECKS = {
  'acknowledged-is-kept': 'Every acknowledged write can be read in the end.',
  'acknowledged-is-stored':
    'A leader whose files have been deleted or replaced acknowledges no further write.',
  'applied-at-most-once': 'No write is applied twice, and none that was refused is applied.',
  'access-follows-certificate':
    'A caller gets exactly the access that a currently valid certificate gives it.',
  'majority-serves':
    'A healthy majority serves clients while the third member is slow or down, and after a burst.',
  'slow-cluster-keeps-leader':
    'A busy cluster whose disks are all slow keeps a leader that passes its health checks.',
  'strangers-keep-nobody-out': 'Health checks and operators are served while strangers occupy a port.',
  'strangers-are-disconnected': 'A connection that completes no request is closed within seconds.',
  'data-is-private': 'Only its owner can read a data folder and its state file.',
} as const;

/** Turns the programs' checks into verdicts. */
const programChecks: Family = {
  name: 'checks',
  properties: propertiesOf(CHECKS, 'always'),
  monitor: (_view, report) => ({
    onNote(node, note) {
      const observed = note as Observation;
      if (observed.kind !== 'checked') return;
      const { id, problem } = observed;
      report.exercise(id);
      if (problem !== null)
        report.violate(id, { node, message: problem, expected: CHECKS[id], seen: problem });
    },
  }),
};

const DAMAGE = {
  'damage-is-noticed':
    'A member with a flipped bit in its state file refuses to start, and one that loses its files halts.',
  'restarts-without-operator':
    'A member halts or refuses to start only if its data is damaged or its disk is full.',
} as const;

/** The properties that a member asks for an operator when its data is damaged, and not after a mere power loss. */
const damageReports: Family = {
  name: 'damage',
  properties: propertiesOf(DAMAGE, 'always'),
  monitor(view, report) {
    const damaged = new Set<NodeIndex>();
    const unnoticed = new Set<NodeIndex>();
    const violate = (id: keyof typeof DAMAGE, node: NodeIndex, seen: string): void =>
      report.violate(id, { node, message: `${view.name(node)} ${seen}`, expected: DAMAGE[id], seen });
    return {
      onStart(node) {
        if (view.starts(node) > 1) report.exercise('restarts-without-operator');
      },
      onNote(node, note) {
        const observed = note as Observation;
        if (observed.kind === 'damaged') {
          damaged.add(node);
          if (observed.isCertain) unnoticed.add(node);
        } else if (observed.kind === 'emptied') {
          damaged.delete(node);
        } else if (observed.kind === 'halted' && !observed.reason.includes('ENOSPC')) {
          if (/is damaged|deleted or replaced/.test(observed.reason) && unnoticed.delete(node))
            report.exercise('damage-is-noticed');
          if (!damaged.has(node))
            violate('restarts-without-operator', node, `has halted: ${observed.reason}`);
        } else if (observed.kind === 'audited') {
          for (const each of unnoticed)
            violate('damage-is-noticed', each, 'runs despite a flipped bit or lost files');
        }
      },
    };
  },
};

const LOGGED = 'log-is-complete';
const LOGGED_SENTENCE =
  'Each controller logs its leaders and status changes, and some controller the checks of a join.';

/** The property that the controllers' real logs have the kinds of line that the requirements promise. */
function completeLogs(hasJoins: boolean): Family {
  return {
    name: 'logs',
    properties: propertiesOf({ [LOGGED]: LOGGED_SENTENCE }, 'eventually'),
    monitor(view, report) {
      let missing: readonly { readonly host?: string; readonly pattern: RegExp }[] = [
        ...HOSTS.controller.map((host) => ({ host, pattern: /leader known|leadership gained/ })),
        ...HOSTS.controller.map((host) => ({ host, pattern: /status changed/ })),
        ...(hasJoins ? [{ pattern: /join checked/ }] : []),
      ];
      return {
        onNote(node, note) {
          const observed = note as Observation | { readonly kind: 'log'; readonly text: string };
          const name = view.name(node);
          if (observed.kind === 'log')
            missing = missing.filter(
              ({ host = name, pattern }) => host !== name || !pattern.test(observed.text),
            );
          if (observed.kind !== 'audited') return;
          report.exercise(LOGGED);
          for (const { host = 'the cluster', pattern } of missing) {
            const seen = `${host} has logged no line with ${String(pattern)}`;
            report.violate(LOGGED, { node, message: seen, expected: LOGGED_SENTENCE, seen });
          }
        },
      };
    },
  };
}

const SERVES = 'each-member-serves';
const SERVES_SENTENCE = 'After the faults, each member is a healthy voter, serves a write, and catches up.';

/** The time for the audit. It allows for redialing, several elections, and the replacement of a member. */
const AUDIT_TIMEOUT = 2 * MINUTE;

/** Starts the client's audit when the faults end, and lets the run last until that is complete. */
const finalAudit: Family = {
  name: 'audit',
  properties: propertiesOf({ [SERVES]: SERVES_SENTENCE }, 'eventually'),
  monitor(view, report) {
    const client = view.nodeCount - 1;
    const deadline = view.recoveryFrom + AUDIT_TIMEOUT;
    /** The last problem that has delayed the audit, or null once it is complete. */
    let problem: string | null = 'the audit has had no response';
    report.wakeAt(view.recoveryFrom + SECOND);
    return {
      onWake() {
        if (view.now < deadline) {
          report.probe?.(client, { call: 'audit' });
          report.wakeAt(deadline);
        } else if (problem !== null) {
          report.violate(SERVES, {
            node: client,
            message: problem,
            expected: SERVES_SENTENCE,
            seen: problem,
            since: view.recoveryFrom,
          });
        }
      },
      onNote(_node, note) {
        const observed = note as Observation;
        if (observed.kind === 'waiting' && problem !== null) problem = observed.reason;
        if (observed.kind !== 'audited') return;
        problem = null;
        report.exercise(SERVES);
        report.measure('auditMs', Math.round((view.now - view.recoveryFrom) / 1000));
      },
      onRespond(node, _request, response) {
        // Otherwise, a mistake in the client would silently skip its checks.
        const { error } = response as { readonly error?: string };
        if (node === client && error !== undefined) throw new Error(`the client has failed: ${error}`);
      },
      overtime: (end) => (problem === null || end > deadline ? end : end + SECOND),
      onEnd() {
        if (problem !== null) report.undecided?.(SERVES, problem);
      },
    };
  },
};

/** Returns the cluster's properties as one family, so that the audit runs whichever of them are selected. */
export function clusterProperties(role: Role, grows: boolean): Family {
  const others = [programChecks, damageReports, ...(role === 'controller' ? [completeLogs(grows)] : [])];
  return {
    name: 'cluster',
    properties: [finalAudit, ...others].flatMap(({ properties }) => properties),
    monitor: (...given) => ({
      ...finalAudit.monitor(...given),
      parts: others.map((family) => family.monitor(...given)),
    }),
  };
}
