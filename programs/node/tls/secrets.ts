import { createHash, hkdfSync } from 'node:crypto';
import { program } from '../../runtime/current.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';

const made = new WeakMap<RunningProgram, number>();

/** A text that nothing else in the run has: it stands for the random numbers of a handshake. */
export function uniqueText(): string {
  const own = program();
  const count = (made.get(own) ?? 0) + 1;
  made.set(own, count);
  return `${own.kernel.incarnation}-${count}`;
}

const USUAL_BYTES = 48;

/**
 * What both ends of a connection know by its unique text. Nothing is encrypted with it: programs compare such values, or write them
 * down.
 */
export function secretOf(text: string, label: string, bytes = USUAL_BYTES, context = ''): Buffer {
  return Buffer.from(hkdfSync('sha256', text, context, label, bytes));
}

/** Shows that an end knows a key, without telling it. */
export function proofOf(key: Uint8Array): string {
  return createHash('sha256').update(key).digest('hex').slice(0, 32);
}

const KEYS = [
  'SERVER_HANDSHAKE_TRAFFIC_SECRET',
  'EXPORTER_SECRET',
  'SERVER_TRAFFIC_SECRET_0',
  'CLIENT_HANDSHAKE_TRAFFIC_SECRET',
  'CLIENT_TRAFFIC_SECRET_0',
];

/** The keys of a connection, as `keylog` has them for tools that read what was sent. */
export function keyLines(text: string, version: string): readonly Buffer[] {
  const client = secretOf(text, 'client random', 32).toString('hex');
  const labels = version === 'TLSv1.3' ? KEYS : ['CLIENT_RANDOM'];
  return labels.map((label) => Buffer.from(`${label} ${client} ${secretOf(text, label).toString('hex')}\n`));
}
