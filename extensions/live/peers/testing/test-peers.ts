import { onTestFinished, vi } from 'vitest';
import { issueCertificate } from '../../certificates/issue-certificate.ts';
import type { Authority } from '../../certificates/issue-certificate.ts';
import { availablePorts } from '../../cluster/available-ports.ts';
import type { LoadedIdentity } from '../../identity/identity-files.ts';
import { PeerNetwork } from '../peer-network.ts';
import type { PeerAdmission } from '../peer-network.ts';

export const DAY_MS = 24 * 60 * 60 * 1000;
const dates = { from: new Date(Date.now() - DAY_MS), to: new Date(Date.now() + DAY_MS) };
export const authorityOf = (name: string): Authority => ({ name, ...issueCertificate({ name, ...dates }) });
const ours = authorityOf('ours');

/** The ways in which a test controller differs from the default. */
export interface Special {
  readonly id?: string;
  readonly trustDomain?: string;
  readonly authority?: Authority;
  readonly to?: Date;
  /** Whether it greets as release 0.4.0 does. */
  readonly isOutdated?: boolean;
  /** Returns the incarnation that it reports, or null outside a cluster. Only incarnation 1 of each controller is a member. */
  readonly incarnation?: () => number | null;
}

/** The connections, messages and log lines that a test controller has observed. */
interface Seen {
  readonly network: PeerNetwork;
  readonly address: string;
  readonly connected: string[];
  readonly messages: unknown[];
  readonly lines: string[];
  /** The incarnations that its peers have reported. */
  readonly incarnations: (number | null)[];
}

/** Starts a controller's peer network on loopback, until the test ends. */
export async function listening(
  id: string,
  {
    trustDomain = 'ours',
    authority = ours,
    to = dates.to,
    incarnation = () => 1,
    isOutdated = false,
  }: Special = {},
): Promise<Seen> {
  const uri = `spiffe://${trustDomain}/controller/${id}`;
  const issued = issueCertificate({ name: id, subjects: [uri], from: dates.from, to }, authority);
  const identity: LoadedIdentity = {
    role: 'controller',
    uri,
    trustDomain,
    id,
    client: issued,
    server: issued,
    ca: ours.cert,
  };
  const [port = 0] = await availablePorts([0]);
  const address = `tls:localhost:${port}`;
  const connected: string[] = [];
  const messages: unknown[] = [];
  const lines: string[] = [];
  const incarnations: (number | null)[] = [];
  const admission: PeerAdmission = {
    greetingFor() {
      const own = incarnation();
      const cluster = own === null ? null : { incarnation: own, isInitialMember: false, knowsReceiverAs: [] };
      const standing = { ids: [1], isServing: false, isAlone: false, isLegacy: false, acknowledged: [] };
      return { generation: null, isBlank: false, cluster, standing, ...(isOutdated && { release: '0.4.0' }) };
    },
    review(_name, { cluster }) {
      const reported = cluster?.incarnation ?? null;
      if (incarnations.at(-1) !== reported) incarnations.push(reported);
      return 'admit';
    },
    isMember: (_peer, each) => each === 1,
  };
  const network = new PeerNetwork(identity, address, admission, {
    refused: () => undefined,
    connected: (peer) => connected.push(peer.id),
    message: (from, message) => messages.push([from, message]),
    log: (line) => lines.push(line),
  });
  onTestFinished(() => network.close());
  await network.listen({ host: 'localhost', port });
  return { network, address, connected, messages, lines, incarnations };
}

/** Waits until a check passes. */
export const soon = (check: () => void): Promise<void> =>
  vi.waitFor(check, { timeout: 20_000, interval: 10 });
