import { deepEqual } from 'node:assert/strict';
import { request, roundTrip } from '../round-trip.mjs';

await roundTrip(async () => {
  const { id } = (await request('POST', '/api/notes', { json: { text: 'lamp' } })).body;
  deepEqual((await request('GET', '/api/notes')).body, [{ id, text: 'lamp' }]);
});
