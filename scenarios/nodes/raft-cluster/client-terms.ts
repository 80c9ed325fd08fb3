import type { ClientTerms } from '../../../sim/index.ts';
import type { ClientOperation } from './client-state.ts';

const OPERATION_LABELS: Readonly<Partial<Record<ClientOperation['op'], string>>> = {
  put: 'write',
  cas: 'write',
  get: 'read',
};

/**
 * Classifies the cluster's requests: reads and writes come from clients, and everything else from the
 * operator. The balancer's health checks are nobody's requests.
 */
export const clientTerms: ClientTerms = {
  asks(request) {
    const { kind, op } = request as Partial<ClientOperation>;
    return (kind === 'operation' && op !== undefined ? OPERATION_LABELS[op] : undefined) ?? null;
  },
  areAllPlanned: true,
  isServed: (response) => !('reason' in (response as object)),
};
