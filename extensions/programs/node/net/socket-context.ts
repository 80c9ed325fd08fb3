import type { ConnectionUser } from '../../os/tcp/transport.ts';
import { program } from '../../runtime/current.ts';
import { captureContext } from '../timers/timers.ts';

/** Runs a socket's connection callbacks in the current async context, or in the `given` one, as Node does. */
export function inSocketContext(
  user: ConnectionUser,
  type: string,
  given?: (action: () => void) => void,
): ConnectionUser {
  if (!program().keepsContext) return user;
  const runInContext = given ?? captureContext(type);
  return {
    connected: () => runInContext(() => user.connected()),
    received(data) {
      let hasRoom = true;
      runInContext(() => {
        hasRoom = user.received(data);
      });
      return hasRoom;
    },
    ended: () => runInContext(() => user.ended()),
    drained: () => runInContext(() => user.drained()),
    failed: (code) => runInContext(() => user.failed(code)),
    hasRef: () => user.hasRef(),
  };
}
