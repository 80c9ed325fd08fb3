import { equal } from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { request, roundTrip } from '../round-trip.mjs';

await roundTrip(async () => {
  const user = await request('PUT', '/-/user/org.couchdb.user:ann', {
    json: { name: 'ann', password: 'correct horse' },
  });
  const headers = { authorization: `Bearer ${user.body.token}` };
  // An empty tar archive.
  const tarball = gzipSync(Buffer.alloc(1024));
  const dist = {
    shasum: createHash('sha1').update(tarball).digest('hex'),
    tarball: 'http://app/lamp/-/lamp-2.0.0.tgz',
  };
  const json = {
    name: 'lamp',
    'dist-tags': { latest: '2.0.0' },
    versions: { '2.0.0': { name: 'lamp', version: '2.0.0', dist } },
    _attachments: { 'lamp-2.0.0.tgz': { data: tarball.toString('base64'), length: tarball.length } },
  };
  await request('PUT', '/lamp', { json, headers });
  equal((await request('GET', '/lamp', { headers })).body.versions['2.0.0'].dist.shasum, dist.shasum);
});
