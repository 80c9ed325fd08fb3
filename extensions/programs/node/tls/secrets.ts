import { createHash, hkdfSync } from 'node:crypto';
import { program } from '../../runtime/current.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';

const counters = new WeakMap<RunningProgram, number>();

/** A string that is unique in the run, used instead of a handshake's random numbers. */
export function newNonce(): string {
  const own = program();
  const count = (counters.get(own) ?? 0) + 1;
  counters.set(own, count);
  return `${own.kernel.incarnation}-${count}`;
}

const DEFAULT_SECRET_BYTES = 48;

/**
 * Derives a secret that both ends share from the connection's unique string. It encrypts nothing: programs only
 * compare or log such values.
 */
export function deriveSecret(
  text: string,
  label: string,
  bytes = DEFAULT_SECRET_BYTES,
  context = '',
): Buffer {
  return Buffer.from(hkdfSync('sha256', text, context, label, bytes));
}

/** A hash that proves knowledge of a key without revealing it. */
export function proofOf(key: Uint8Array): string {
  return createHash('sha256').update(key).digest('hex').slice(0, 32);
}

const TLS13_KEYLOG_LABELS = [
  'SERVER_HANDSHAKE_TRAFFIC_SECRET',
  'EXPORTER_SECRET',
  'SERVER_TRAFFIC_SECRET_0',
  'CLIENT_HANDSHAKE_TRAFFIC_SECRET',
  'CLIENT_TRAFFIC_SECRET_0',
];

/** The `keylog` lines of a connection. */
export function keylogLines(text: string, version: string): readonly Buffer[] {
  const client = deriveSecret(text, 'client random', 32).toString('hex');
  const labels = version === 'TLSv1.3' ? TLS13_KEYLOG_LABELS : ['CLIENT_RANDOM'];
  return labels.map((label) =>
    Buffer.from(`${label} ${client} ${deriveSecret(text, label).toString('hex')}\n`),
  );
}
