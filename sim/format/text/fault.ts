import { descriptorOf } from '../../faults/fault-table.ts';
import type { ArmableFault, Fault, FaultText, LinkRef, MicrosRange, NodeRef } from '../../index.ts';
import { durationOfMicros, percentage } from './number-format.ts';

const TEXT: FaultText = {
  duration: durationOfMicros,
  range: formatRange,
  share: percentage,
  target: formatTarget,
  lasting: forTime,
  downtime: downTime,
  trigger: formatWhen,
};

/** Describes a fault in the imperative: `isolate ctrl3 for 8 s`. */
export function formatFault(fault: Fault): string {
  return descriptorOf(fault).describe(fault, TEXT);
}

/** Describes an armed fault at the time of its injection: `reset a connection of db at a COMMIT`. */
export function formatFired(fault: ArmableFault): string {
  const { when, ...now } = fault;
  if (when?.on === 'clock') return `${formatFault(now)} between two clock reads`;
  const phase = when?.on === 'send' ? when.phase : undefined;
  return `${formatFault(now)}${phase === undefined ? '' : ` at a ${PHASES[phase]}`}${statementOf(when)}`;
}

const PHASES = {
  connect: 'login',
  begin: 'BEGIN',
  transaction: 'wait inside a transaction',
  commit: 'COMMIT',
  statement: 'statement',
} as const;

function formatTarget(target: NodeRef | LinkRef): string {
  if (typeof target !== 'string') return formatLink(target);
  return target === 'all' ? 'everything' : target;
}

function formatLink({ from, to }: LinkRef): string {
  return `${from} → ${to}`;
}

function formatRange([min, max]: MicrosRange): string {
  return min === max ? durationOfMicros(min) : `${durationOfMicros(min)} to ${durationOfMicros(max)}`;
}

function formatWhen(when: ArmableFault['when']): string {
  switch (when?.on) {
    case undefined:
      return '';
    case 'save':
      if (when.of === 'change') return ` right after its ${nth(when.n, 'change to a file')}`;
      return ` as it starts its ${nth(when.n, 'save')}`;
    case 'saved':
      return ` as its ${nth(when.n, 'save')} becomes durable`;
    case 'clock':
      return ` between its ${nth(when.n, 'pair of clock reads')}`;
    case 'send':
      if (when.phase !== undefined) return ` at its ${nth(when.n, PHASES[when.phase])}${statementOf(when)}`;
      return ` right after its ${nth(when.n, when.message === undefined ? 'send' : `send of ${when.message}`)}`;
  }
}

function statementOf(when: ArmableFault['when']): string {
  return when?.on === 'send' && when.statement !== undefined ? ` "${when.statement}"` : '';
}

function forTime(micros: number | undefined): string {
  return micros === undefined ? '' : ` for ${durationOfMicros(micros)}`;
}

function downTime(micros: number | undefined): string {
  return micros === undefined ? '' : `, back after ${durationOfMicros(micros)}`;
}

/** Formats the n-th event after a fault is armed: `next save`, `3rd save from then on`. */
function nth(n: number, what: string): string {
  if (n === 1) return `next ${what}`;
  const tens = n % 100;
  const ending = tens >= 11 && tens <= 13 ? 'th' : (['th', 'st', 'nd', 'rd'][n % 10] ?? 'th');
  return `${n}${ending} ${what} from then on`;
}
