import type { ProgramProcess } from '../../../../platform/programs/loadable-process.ts';
import { expectKnown } from '../../runtime/program.ts';
import { COMMON_OPTIONS, serviceNode } from '../http-service.ts';
import type { CommonServiceOptions } from '../http-service.ts';
import { parameterRefusal } from '../not-simulated.ts';
import type { IgnoreOptions } from '../not-simulated.ts';
import type { StorageState } from './storage-state.ts';
import { storageRoutes } from './storage-routes.ts';
import { xmlError } from './xml.ts';

/** Options of {@link storageService}. */
export type StorageServiceOptions = CommonServiceOptions & IgnoreOptions;

/**
 * A node that mocks Amazon S3 at its real host names, for `@aws-sdk/client-s3` or plain HTTP. Every bucket exists, and
 * starts empty.
 *
 * ```ts
 * nodes: { s3: storageService(), shop: program('./shop.ts') },
 * ```
 */
export function storageService(options: StorageServiceOptions = {}): ProgramProcess {
  expectKnown('storageService', options, [...COMMON_OPTIONS, 'ignoreParameters']);
  const { ignoreParameters, ...common } = options;
  return serviceNode<StorageState>('storageService', {
    host: ['s3.amazonaws.com', '*.s3.amazonaws.com', 's3.*.amazonaws.com', '*.s3.*.amazonaws.com'],
    ...common,
    state: { objects: {} },
    routes: storageRoutes(parameterRefusal('storageService', ignoreParameters)),
    refusal({ reason, status, message }) {
      // S3 has no status 429.
      if (reason === 'rateLimit') return xmlError(503, 'SlowDown', message);
      if (reason === 'noRoute') return xmlError(405, 'MethodNotAllowed', message);
      return xmlError(status, status === 500 ? 'InternalError' : 'ServiceUnavailable', message);
    },
  });
}
