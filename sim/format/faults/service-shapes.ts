import { SESSION_PHASES } from '../../index.ts';
import type { SessionPhase, StrikePoint, TimedFault } from '../../index.ts';
import type { Variant } from '../yaml/keyed-union.ts';
import { optional, record, required } from '../yaml/record.ts';
import { count, oneOf } from '../yaml/scalars.ts';
import { at, given, lasting, variant } from './fault-variant.ts';
import type { FaultNames } from './node-name-shapes.ts';

const PHASE_DOC = 'The phase of a database session that the fault waits for.';
const phase = optional('phase', oneOf(SESSION_PHASES), PHASE_DOC);
const n = optional('n', count(1, 1_000_000), 'Which time that phase is reached; without it, the next.');

interface Aim {
  readonly phase?: SessionPhase;
  readonly n?: number;
}

/** The faults that only programs and databases have. */
export function serviceVariants({ member }: Pick<FaultNames, 'member'>): readonly Variant<TimedFault>[] {
  return [
    variant(
      'reset',
      record('reset', [at, required('reset', member, 'Resets one TCP connection of this node.'), phase, n]),
      (r) => ({ kind: 'isolate', node: r.reset, only: 'connection', ...triggerOf(r) }),
      (f) => ({ reset: f.node, ...aimOf(f.when) }),
    ),
    variant(
      'terminate',
      record('terminate', [
        at,
        required('terminate', member, 'Terminates one session of this database.'),
        phase,
        n,
      ]),
      (r) => ({ kind: 'isolate', node: r.terminate, only: 'session', ...triggerOf(r) }),
      (f) => ({ terminate: f.node, ...aimOf(f.when) }),
    ),
    variant(
      'kill',
      record('kill', [
        at,
        required('kill', member, 'Sends SIGKILL to this database, or to this client of one.'),
        phase,
        n,
      ]),
      (r) => ({ kind: 'crash', node: r.kill, signal: 'SIGKILL', ...triggerOf(r) }),
      (f) => ({ kill: f.node, ...aimOf(f.when) }),
    ),
    variant(
      'dns',
      record('dns', [at, required('dns', member, 'Name lookups of this node fail with EAI_AGAIN.'), lasting]),
      (r) => ({ kind: 'isolate', node: r.dns, only: 'dns', ...given('for', r.for) }),
      (f) => ({ dns: f.node, ...given('for', f.for) }),
    ),
  ];
}

/** A count without a phase counts statements. */
function triggerOf(aim: Aim): { readonly when?: StrikePoint } {
  if (aim.phase === undefined && aim.n === undefined) return {};
  return { when: { on: 'send', n: aim.n ?? 1, phase: aim.phase ?? 'statement' } };
}

function aimOf(when: StrikePoint | undefined): Aim {
  return when?.on === 'send' ? { ...given('phase', when.phase), ...(when.n > 1 && { n: when.n }) } : {};
}
