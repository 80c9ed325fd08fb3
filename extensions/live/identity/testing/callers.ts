import { issueCertificate } from '../../certificates/issue-certificate.ts';
import type { Authority, IssuedCertificate } from '../../certificates/issue-certificate.ts';
import type { LoadedIdentity } from '../identity-files.ts';

const DAY_MS = 24 * 60 * 60 * 1000;
const START = Date.now();

/** Returns the date that is a number of days after the start of the tests. */
export const day = (days: number): Date => new Date(START + days * DAY_MS);

function authority(name: string, lastDay: number, issuer?: Authority): Authority {
  return { name, ...issueCertificate({ name, from: day(-9), to: day(lastDay) }, issuer) };
}

const ROOT = authority('root', 9);

function issue(path: string, lastDay = 9, issuer = ROOT, domain = 'ours'): IssuedCertificate {
  const subjects = [`spiffe://${domain}/${path}`, '127.0.0.1'];
  const { cert, key } = issueCertificate({ name: path, subjects, from: day(-9), to: day(lastDay) }, issuer);
  return { cert: issuer === ROOT ? cert : cert + issuer.cert, key };
}

/** Issues a new certificate for the controller that the callers connect to. */
export function serverIdentity(): LoadedIdentity {
  const own = issue('controller/ctrl1');
  const uri = 'spiffe://ours/controller/ctrl1';
  return {
    role: 'controller',
    uri,
    trustDomain: 'ours',
    id: 'ctrl1',
    client: own,
    server: own,
    ca: ROOT.cert,
  };
}

/** A caller's certificate, and the rights that it gives on day 2. Connections are first opened on day 0. */
export interface TestCaller {
  readonly name: string;
  readonly credentials: Partial<IssuedCertificate>;
  readonly rights: 'none' | 'foreign' | 'client' | 'operator' | 'controller';
}

const PEER = 'controller/ctrl2';

/** One caller for each kind of certificate. The invalid ones claim the most rights. */
export const CALLERS: readonly TestCaller[] = [
  { name: 'no certificate', credentials: {}, rights: 'none' },
  { name: 'a client', credentials: issue('client'), rights: 'client' },
  { name: 'another trust domain', credentials: issue(PEER, 9, ROOT, 'theirs'), rights: 'foreign' },
  { name: 'a listed trust domain', credentials: issue(PEER, 9, ROOT, 'listed'), rights: 'client' },
  { name: 'an operator', credentials: issue('operator/one'), rights: 'operator' },
  { name: 'a controller', credentials: issue(PEER), rights: 'controller' },
  {
    name: 'an intermediate CA',
    credentials: issue(PEER, 9, authority('team', 9, ROOT)),
    rights: 'controller',
  },
  { name: 'expired before', credentials: issue(PEER, -1), rights: 'none' },
  { name: 'expired meanwhile', credentials: issue(PEER, 1), rights: 'none' },
  {
    name: 'its CA expired meanwhile',
    credentials: issue(PEER, 9, authority('brief', 1, ROOT)),
    rights: 'none',
  },
  { name: 'a foreign CA', credentials: issue(PEER, 9, authority('foreign', 9)), rights: 'none' },
];
