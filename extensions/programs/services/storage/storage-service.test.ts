import { expect, it } from 'vitest';
import { withService } from '../testing/with-service.ts';
import { storageService } from './storage-service.ts';
import { textsOf } from './xml.ts';

it("refuses requests with S3's statuses and codes", () =>
  withService(storageService({ faults: [] }), async (ask, world) => {
    const refusals = new Set<string>();
    for (const fault of ['slowAnswer', ...Array.from({ length: 8 }, () => 'error'), 'rateLimit']) {
      await world.call('api', 'fault', fault);
      const { status, body } = await ask('http://api/b/a', { method: 'PATCH' });
      refusals.add(`${status} ${textsOf(String(body), 'Code')[0]}`);
    }
    expect(refusals).toEqual(
      new Set(['405 MethodNotAllowed', '500 InternalError', '503 ServiceUnavailable', '503 SlowDown']),
    );
  }));
