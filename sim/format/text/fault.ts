import { faultWord } from '../../index.ts';
import type { StrikePoint, Fault, LinkRef, MicrosRange, NodeRef } from '../../index.ts';
import { durationOfMicros, percentage } from './number-format.ts';

/** A fault in words, as an order: `isolate ctrl3 for 8 s`. */
export function formatFault(fault: Fault): string {
  switch (fault.kind) {
    case 'isolate':
      if (fault.only === 'dns') return `fail the DNS lookups of ${fault.node}${forTime(fault.for)}`;
      if (fault.only === 'connection') return `reset a connection of ${fault.node}${formatWhen(fault.when)}`;
      if (fault.only === 'session') return `terminate a session of ${fault.node}${formatWhen(fault.when)}`;
      return `isolate ${fault.node}${fault.clients === true ? ' (from clients too)' : ''}${formatWhen(fault.when)}${forTime(fault.for)}`;
    case 'partition': {
      const groups = fault.groups.map((group) => group.join(' ')).join(' | ');
      return `partition ${groups}${fault.oneWay === true ? ', one way: only the first sends' : ''}${forTime(fault.for)}`;
    }
    case 'cut':
      return `cut ${formatLink(fault.link)}${forTime(fault.for)}`;
    case 'flap': {
      const rhythm = `${durationOfMicros(fault.down)} down, ${durationOfMicros(fault.up)} up`;
      return `flap ${formatTarget(fault.target)}: ${rhythm}${forTime(fault.for)}`;
    }
    case 'heal':
      return `heal ${formatTarget(fault.target)}`;
    case 'slow':
      return `slow ${formatTarget(fault.target)} to ${formatRange(fault.latency)}${forTime(fault.for)}`;
    case 'lossy':
      return `lose ${percentage(fault.loss)} on ${formatTarget(fault.target)}${forTime(fault.for)}`;
    case 'duplicate':
      return `duplicate ${percentage(fault.rate)} on ${formatTarget(fault.target)}${forTime(fault.for)}`;
    case 'clog':
      return `clog ${formatLink(fault.link)}${forTime(fault.for)}`;
    case 'crash':
      if (fault.signal !== undefined) return `send ${fault.signal} to ${fault.node}${formatWhen(fault.when)}`;
      return `crash ${fault.node}${formatWhen(fault.when)}${downTime(fault.for)}`;
    case 'restart':
      return `${faultWord(fault)} ${fault.node}`;
    case 'start':
      return `start ${fault.node}`;
    case 'pause':
      return `${faultWord(fault)} ${fault.node}${forTime(fault.for)}`;
    case 'drift':
      return `let the clock of ${fault.node} run ${Math.abs(fault.ppm)} ppm too ${fault.ppm < 0 ? 'slow' : 'fast'}`;
    case 'diskSlow':
      return `slow the disk of ${fault.node} to ${formatRange(fault.latency)}${forTime(fault.for)}`;
    case 'diskFull':
      return `fill the disk of ${fault.node}${forTime(fault.for)}`;
    case 'diskWipe':
      return `wipe the disk of ${fault.node}${downTime(fault.for)}`;
    case 'diskCorrupt':
      return `corrupt the disk of ${fault.node}${downTime(fault.for)}`;
  }
}

/** An armed fault in words, at the time when it fires: `reset a connection of db at COMMIT`. */
export function formatFired(fault: Extract<Fault, { readonly kind: 'crash' | 'isolate' }>): string {
  const { when, ...now } = fault;
  const phase = when?.on === 'send' ? when.phase : undefined;
  return `${formatFault(now)}${phase === undefined ? '' : ` at a ${PHASES[phase]}`}`;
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

function formatWhen(when: StrikePoint | undefined): string {
  switch (when?.on) {
    case undefined:
      return '';
    case 'save':
      if (when.of === 'change') return ` right after its ${nth(when.n, 'change to a file')}`;
      return ` as it starts its ${nth(when.n, 'save')}`;
    case 'saved':
      return ` as its ${nth(when.n, 'save')} becomes durable`;
    case 'send':
      if (when.phase !== undefined) return ` at its ${nth(when.n, PHASES[when.phase])}`;
      return ` right after its ${nth(when.n, when.message === undefined ? 'send' : `send of ${when.message}`)}`;
  }
}

function forTime(micros: number | undefined): string {
  return micros === undefined ? '' : ` for ${durationOfMicros(micros)}`;
}

function downTime(micros: number | undefined): string {
  return micros === undefined ? '' : `, back after ${durationOfMicros(micros)}`;
}

/** Counted from the fault on: `next save`, `3rd save from then on`. */
function nth(n: number, what: string): string {
  if (n === 1) return `next ${what}`;
  const tens = n % 100;
  const ending = tens >= 11 && tens <= 13 ? 'th' : (['th', 'st', 'nd', 'rd'][n % 10] ?? 'th');
  return `${n}${ending} ${what} from then on`;
}
