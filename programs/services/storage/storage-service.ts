import type { ProgramProcess } from '../../runtime/load-programs.ts';
import { expectKnown } from '../../runtime/program.ts';
import { COMMON_OPTIONS, serviceNode } from '../http-service.ts';
import type { CommonServiceOptions } from '../http-service.ts';
import type { StorageState } from './storage-state.ts';
import { STORAGE_ROUTES } from './storage-routes.ts';
import { xmlError } from './xml.ts';

/** Options of {@link storageService}. */
export type StorageServiceOptions = CommonServiceOptions;

/**
 * A node that mocks Amazon S3 at its real host names, for `@aws-sdk/client-s3` or plain HTTP. Every bucket exists, and
 * starts empty.
 *
 * ```ts
 * nodes: { s3: storageService(), shop: program('./shop.ts') },
 * ```
 */
export function storageService(options: StorageServiceOptions = {}): ProgramProcess {
  expectKnown('storageService', options, COMMON_OPTIONS);
  return serviceNode<StorageState>('storageService', {
    host: ['s3.amazonaws.com', '*.s3.amazonaws.com', 's3.*.amazonaws.com', '*.s3.*.amazonaws.com'],
    ...options,
    state: { objects: {} },
    routes: STORAGE_ROUTES,
    refusal({ reason, status, message }) {
      // S3 has no status 429.
      if (reason === 'rateLimit') return xmlError(503, 'SlowDown', message);
      if (reason === 'noRoute') return xmlError(405, 'MethodNotAllowed', message);
      return xmlError(status, status === 500 ? 'InternalError' : 'ServiceUnavailable', message);
    },
  });
}
