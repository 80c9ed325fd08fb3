import { createHash, hkdfSync } from 'node:crypto';
import { program } from '../../runtime/current.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';

const made = new WeakMap<RunningProgram, number>();

/** A string that is unique in the run, used instead of a handshake's random numbers. */
export function uniqueText(): string {
  const own = program();
  const count = (made.get(own) ?? 0) + 1;
  made.set(own, count);
  return `${own.kernel.incarnation}-${count}`;
}

const USUAL_BYTES = 48;

/**
 * Derives a secret that both ends share from the connection's unique string. It encrypts nothing: programs only
 * compare or log such values.
 */
export function secretOf(text: string, label: string, bytes = USUAL_BYTES, context = ''): Buffer {
  return Buffer.from(hkdfSync('sha256', text, context, label, bytes));
}

/** A hash that proves knowledge of a key without revealing it. */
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

/** The `keylog` lines of a connection. */
export function keyLines(text: string, version: string): readonly Buffer[] {
  const client = secretOf(text, 'client random', 32).toString('hex');
  const labels = version === 'TLSv1.3' ? KEYS : ['CLIENT_RANDOM'];
  return labels.map((label) => Buffer.from(`${label} ${client} ${secretOf(text, label).toString('hex')}\n`));
}
