import { messageOf } from '../../../../runner/host/command-error.ts';
import { Refusal } from '../databases/database-server.ts';
import { DatabaseServers } from '../databases/database-servers.ts';
import { Hub } from '../hub/hub.ts';
import { DATABASE_URL, redirectAddresses, serverOfUrl } from '../../agent/launch/database-urls.ts';

export interface HubEnd {
  readonly warnings: readonly string[];
  readonly refusals: readonly string[];
}

/** Calls `work` with a URL that leads through a hub without agents, and with the refusals so far. Then it ends the run. */
export async function throughHub(
  url: string,
  work: (url: string, refusals: readonly string[]) => Promise<unknown>,
  isDisposable = false,
): Promise<HubEnd> {
  const databases = new DatabaseServers({ allowedHosts: [], isDisposable }, {});
  const refusals: string[] = [];
  const hub = new Hub({
    databases,
    handlerFor() {
      throw new Error('no request is expected');
    },
    note: () => undefined,
    failed(error) {
      if (!(error instanceof Refusal)) throw error;
      refusals.push(messageOf(error));
    },
  });
  const [match = []] = url.matchAll(DATABASE_URL);
  const port = await hub.openPort(serverOfUrl(match), { agent: 'test', worker: null });
  const [outcome] = await Promise.allSettled([
    work(
      redirectAddresses(url, () => port),
      refusals,
    ),
  ]);
  hub.close();
  const warnings = await databases.finish();
  if (outcome.status === 'rejected' && refusals.length === 0) throw outcome.reason;
  return { warnings, refusals };
}
