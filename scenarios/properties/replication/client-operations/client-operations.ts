import type { ClusterFamily, ClusterContext } from '../../cluster.ts';
import { ResponseDeadlines } from './response-deadlines.ts';
import { LinearizabilityCheck } from './linearizable.ts';
import { OwnWrites } from './own-writes.ts';
import { always, declared, eventually } from '../../declaration.ts';

const CLIENT_OPERATIONS = declared({ tier: 'guarantee', subject: 'replication' }, [
  eventually(
    'answered',
    'While nothing changes, a running member responds to every request, at least with a refusal, within the bound after it has applied what came before the request.',
    ['S3.3'],
  ),
  always(
    'read-your-writes',
    'A read that a client sends after its own write was acknowledged reflects that write.',
    ['S3.3'],
  ),
  always(
    'linearizable',
    'Clients receive the responses that a single machine would give if it executed one operation at a time, each between its request and its response.',
    ['S3.3'],
  ),
]);

/**
 * Returns the family of guarantees to clients (requirement S3.3), beyond those that raft-safety checks for
 * reads and writes.
 */
export function clientOperations(context: ClusterContext): ClusterFamily {
  return {
    name: 'client-operations',
    properties: CLIENT_OPERATIONS,
    monitor: (view, report) => ({
      parts: [ResponseDeadlines, OwnWrites, LinearizabilityCheck].map(
        (Part) => new Part(context, view, report),
      ),
    }),
  };
}
