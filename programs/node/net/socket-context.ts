import type { User } from '../../os/tcp/connection.ts';
import { program } from '../../runtime/current.ts';
import { inContextOf } from '../timers/timers.ts';

/** Runs a socket's connection callbacks in the current async context, or in the `given` one, as Node does. */
export function inSocketContext(user: User, type: string, given?: (action: () => void) => void): User {
  if (!program().keepsContext) return user;
  const tell = given ?? inContextOf(type);
  return {
    connected: () => tell(() => user.connected()),
    received(data) {
      let hasRoom = true;
      tell(() => {
        hasRoom = user.received(data);
      });
      return hasRoom;
    },
    ended: () => tell(() => user.ended()),
    drained: () => tell(() => user.drained()),
    failed: (code) => tell(() => user.failed(code)),
    hasRef: () => user.hasRef(),
  };
}
