import { writeFileSync } from 'node:fs';
import { issueCertificate } from '../../certificates/issue-certificate.ts';
import { EXPIRY, HOSTS } from './deployment.ts';

/*
 * Generates the certificates of the simulated cluster: `npm run
 * generate:certificates`. They protect nothing. They are checked in, because a seed
 * reproduces a run only if its files are the same each time.
 */

/** The certificates' validity period, which covers 2026, when simulated runs begin. */
const dates = { from: new Date('2000-01-01'), to: new Date('2190-01-01') };
const authority = { name: 'Simulation', ...issueCertificate({ name: 'Simulation', ...dates }) };
/** A CA that nobody trusts, although it has the same name. */
const foreign = { name: 'Simulation', ...issueCertificate({ name: 'Simulation', ...dates }) };

function entry(name: string, path: string, issuer = authority, to = dates.to): string {
  const subjects = [`spiffe://simulation/${path}`, name];
  const { cert, key } = issueCertificate({ name, subjects, ...dates, to }, issuer);
  return `  ${name}: {\n    cert: \`${cert}\`,\n    key: \`${key}\`,\n  },`;
}

const lines = [
  '// Generated: npm run generate:certificates',
  '',
  '/** The CA certificate that every node of the simulated cluster trusts, in PEM. */',
  `export const AUTHORITY = \`${authority.cert}\`;`,
  '',
  '/** The certificate and key of each node and each kind of caller, in PEM. */',
  'export const CERTIFICATES: Readonly<Record<string, { readonly cert: string; readonly key: string }>> = {',
  entry('client', 'client'),
  entry('operator', 'operator/ann'),
  ...Object.entries(HOSTS).flatMap(([role, hosts]) => [
    ...hosts.map((name) => entry(name, `${role}/${name}`)),
    entry(`${role}_peer`, `${role}/visitor`),
    entry(`${role}_expiring`, `${role}/visitor`, authority, new Date(EXPIRY)),
    entry(`${role}_foreign`, `${role}/visitor`, foreign),
  ]),
  ...['ctrl4', 'ctrl5', 'spare', 'outsider'].map((name) => entry(name, `controller/${name}`)),
  '};',
  '',
];
writeFileSync(new URL('certificates.generated.ts', import.meta.url), lines.join('\n'));
