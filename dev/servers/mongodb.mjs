import { mongodb, program } from 'lockstep';
import { systemOf } from './system-of.mjs';

/**
 * Returns a system with a MongoDB replica set and two clients. `mongodb.long.test.ts` installs the client.
 */
export function replicaSet(members) {
  const member = mongodb({ members });
  const client = program('../../build/mongodb/client.mjs', {
    env: { MONGODB_URL: `mongodb://${members.join()}/shop` },
  });
  const requests = [{ call: 'signUp', with: [true] }];
  return systemOf(
    { ...Object.fromEntries(members.map((name) => [name, member])), ann: client, bob: client },
    { ann: requests, bob: requests },
  );
}

export default replicaSet(['docs']);
