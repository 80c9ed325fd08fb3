import { writeFileSync } from 'node:fs';
import { issueCertificate } from '../../certificates/issue-certificate.ts';

/*
 * Generates the certificates of the simulated cluster: `npm run
 * generate:certificates`. They protect nothing. They are checked in, because a seed
 * reproduces a run only if its files are the same each time.
 */

/** The certificates' validity period, which covers 2026, when simulated runs begin. */
const dates = { from: new Date('2000-01-01'), to: new Date('2190-01-01') };
const authority = { name: 'Simulation', ...issueCertificate({ name: 'Simulation', ...dates }) };

const lines = [
  '// Generated: npm run generate:certificates',
  '',
  '/** The CA certificate that every node of the simulated cluster trusts, in PEM. */',
  `export const AUTHORITY = \`${authority.cert}\`;`,
  '',
  '/** The certificate and key of each node, in PEM, by node name. */',
  'export const CERTIFICATES: Readonly<Record<string, { readonly cert: string; readonly key: string }>> = {',
  ...['ctrl1', 'ctrl2', 'ctrl3', 'client'].flatMap((name) => {
    const kind = name === 'client' ? '' : 'controller/';
    const subjects = [`spiffe://simulation/${kind}${name}`, name];
    const { cert, key } = issueCertificate({ name, subjects, ...dates }, authority);
    return [`  ${name}: {`, `    cert: \`${cert}\`,`, `    key: \`${key}\`,`, '  },'];
  }),
  '};',
  '',
];
writeFileSync(new URL('certificates.generated.ts', import.meta.url), lines.join('\n'));
