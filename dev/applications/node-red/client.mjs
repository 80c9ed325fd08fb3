import { equal } from 'node:assert/strict';
import { request, roundTrip } from '../round-trip.mjs';

await roundTrip(async () => {
  const credentials = { username: 'ann', password: 'correct horse' };
  const json = { ...credentials, client_id: 'node-red-admin', grant_type: 'password', scope: '*' };
  const headers = {
    authorization: `Bearer ${(await request('POST', '/auth/token', { json })).body.access_token}`,
  };
  const flow = {
    label: 'lamp',
    nodes: [{ id: 'switch-on', type: 'function', func: 'return msg;', wires: [] }],
  };
  const { id } = (await request('POST', '/flow', { json: flow, headers })).body;
  equal((await request('GET', `/flow/${id}`, { headers })).body.label, 'lamp');
});
