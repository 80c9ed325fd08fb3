import type { X509Certificate } from 'node:crypto';
import { program } from '../../runtime/current.ts';
import { log } from '../../runtime/log.ts';
import { invalidType, withCode } from '../internal/argument-errors.ts';
import { sync } from '../fs/sync.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { parsePemCertificates } from './certificate-chain.ts';

/** Each program's default CA certificates. */
const trusted = new WeakMap<RunningProgram, readonly X509Certificate[]>();

/** Hint for adding a CA: simulated machines have no root certificates. */
export const TRUST_HINT =
  ": a simulated machine trusts no certificate authority by default: set the option ca, or env: { NODE_EXTRA_CA_CERTS: 'ca.pem' } and files: { 'ca.pem': … }";

/** The program's default CAs: initially those in the file that `NODE_EXTRA_CA_CERTS` names at its start. */
export function machineAuthorities(): readonly X509Certificate[] {
  const own = program();
  const known = trusted.get(own);
  if (known !== undefined) return known;
  const found = extraAuthorities(own.invocation.env['NODE_EXTRA_CA_CERTS']);
  trusted.set(own, found);
  return found;
}

/** Implements `tls.setDefaultCACertificates`, which replaces the current program's default CA certificates. */
export function setDefaultAuthorities(given: unknown): void {
  if (!Array.isArray(given)) throw invalidType('certs', 'an instance of Array', given);
  const authorities = given.flatMap((each: unknown, at) => {
    if (typeof each === 'string') return parsePemCertificates(each);
    if (!ArrayBuffer.isView(each))
      throw invalidType(`certs[${at}]`, 'of type string or an instance of ArrayBufferView', each);
    return parsePemCertificates(new TextDecoder().decode(each as Uint8Array));
  });
  if (given.length > 0 && authorities.length === 0)
    throw withCode(
      new Error('No valid certificates found in the provided array'),
      'ERR_CRYPTO_OPERATION_FAILED',
    );
  trusted.set(program(), authorities);
}

function extraAuthorities(file: string | undefined): readonly X509Certificate[] {
  if (file === undefined || file === '') return [];
  try {
    return parsePemCertificates(String(sync.readFileSync(file)));
  } catch (error) {
    log('warn', `Warning: Ignoring extra certs from \`${file}\`, load failed: ${String(error)}`);
    return [];
  }
}
