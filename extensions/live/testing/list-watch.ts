import { setTimeout as sleep } from 'node:timers/promises';
import { CONTROLLERS } from './balanced-cluster.ts';
import type { BalancedCluster } from './balanced-cluster.ts';

const POLL_MS = 100;
const REQUEST_MS = 5_000;

/**
 * Asks each controller for its list during `ms`. Resolves with the time, in milliseconds, from which all lists have shown
 * all controllers as online: 0 if they always have, and Infinity if they do not in the end.
 */
export async function allOnlineAfter(cluster: BalancedCluster, ms: number): Promise<number> {
  const start = performance.now();
  const watch = async (id: string): Promise<number> => {
    const connection = cluster.connectTo(id, REQUEST_MS);
    let rightFrom = 0;
    while (performance.now() - start < ms) {
      const { json } = await connection.send('GET', '/controllers');
      const rows = (json as { readonly data?: readonly { readonly online: boolean }[] } | null)?.data ?? [];
      const isRight = rows.filter(({ online }) => online).length === CONTROLLERS.length;
      rightFrom = isRight ? Math.min(rightFrom, performance.now() - start) : Infinity;
      await sleep(POLL_MS);
    }
    connection.close();
    return rightFrom;
  };
  return Math.round(Math.max(...(await Promise.all(CONTROLLERS.map(watch)))));
}
