import { expect, it } from 'vitest';
import { PendingRequests } from './pending-requests.ts';

const [GET, OK] = ['GET /a HTTP/1.1\r\n', 'HTTP/1.1 200 OK\r\n'];

it.each([
  [[GET], ['HTTP/1.1 100 Continue\r\n', `body ${OK}`, OK, OK], [undefined, undefined, 'GET /a', undefined]],
  [['GE', 'T /a HTT', 'P/1.0\r\n', 'host: a\r\n'], [OK], ['GET /a']],
  [['the last body', GET], [OK], ['GET /a']],
  [[`a ${GET}`], [OK], [undefined]],
  [
    [GET, GET],
    [OK, OK],
    [undefined, undefined],
  ],
])('matches the received data %j with the responses %j', (received, responses, expected) => {
  const requests = new PendingRequests();
  for (const data of received) requests.received(data);
  expect(responses.map((data) => requests.matchResponse(data))).toEqual(expected);
});

it('keeps a bounded part of a connection that has no CRLF', () => {
  const requests = new PendingRequests();
  for (let line = 0; line < 500; line += 1) requests.received(`${'x'.repeat(2000)}\n`);
  expect(JSON.stringify(requests).length).toBeLessThan(20_000);
});
