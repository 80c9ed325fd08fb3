import type { ProgramProcess } from '../../runtime/load-programs.ts';
import { expectKnown } from '../../runtime/program.ts';
import { COMMON_OPTIONS, serviceNode } from '../http-service.ts';
import type { CommonServiceOptions } from '../http-service.ts';
import type { StorageState } from './storage-state.ts';
import { STORAGE_ROUTES } from './storage-routes.ts';
import { xmlError } from './xml.ts';

/** How a storage service is set up. */
export type StorageServiceOptions = CommonServiceOptions;

/**
 * A store of objects at the addresses of Amazon S3, for programs that use `@aws-sdk/client-s3` or its API. Every bucket is there,
 * and empty at first.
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
