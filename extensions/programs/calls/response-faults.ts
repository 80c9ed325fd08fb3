import type { Connection } from '../os/tcp/connection.ts';
import type { Kernel } from '../runtime/kernel.ts';
import { callLogOf } from './call-log.ts';
import type { Call } from './call.ts';

/** Returns the last call of a node that has had a result, and its connection if that is still open. */
export function lastResultOf(
  kernel: Kernel,
): { readonly call: Call; readonly connection: Connection } | null {
  const call = callLogOf(kernel)
    .resultsOf(kernel.self)
    .findLast(({ connection }) => connection !== null);
  const connection = call && connectionOf(kernel, call);
  return call === undefined || connection === undefined ? null : { call, connection };
}

function connectionOf({ ports }: Kernel, { connection }: Call): Connection | undefined {
  return ports.established.find(({ id, side }) => side === 'client' && id === connection);
}

/**
 * What a program's node does for each signal of the faults `holdResponse` and `loseResponse`. The connection may belong to a
 * child process, so whatever runs the program's code waits for a timer of that connection.
 */
export const RESPONSE_FAULTS = {
  holdResponse(kernel: Kernel): void {
    const last = lastResultOf(kernel);
    last?.connection.holdBack(true);
    if (last !== null) callLogOf(kernel).held.add(last.call);
  },
  releaseResponse(kernel: Kernel): void {
    const { held } = callLogOf(kernel);
    for (const call of [...held].filter(({ client }) => client === kernel.self)) {
      held.delete(call);
      const connection = connectionOf(kernel, call);
      connection?.after(0, () => connection.holdBack(false));
    }
  },
  loseResponse(kernel: Kernel): void {
    const { connection } = lastResultOf(kernel) ?? {};
    connection?.holdBack(true);
    connection?.after(0, () => connection.abort());
  },
};

/** Whether a timer of a program stands for one of these signals. */
export function isResponseFault(timer: string | undefined): timer is keyof typeof RESPONSE_FAULTS {
  return timer !== undefined && Object.hasOwn(RESPONSE_FAULTS, timer);
}
