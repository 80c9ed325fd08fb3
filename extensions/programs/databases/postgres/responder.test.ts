import { expect, it, vi } from 'vitest';
import { MockProgram } from '../shared/testing/mock-program.ts';
import { MockSocket } from '../shared/testing/mock-socket.ts';
import { Responder } from './responder.ts';
import { messages, wire } from './testing/wire-messages.ts';

it('waits for the disk only after a write, and keeps the responses of a session in order', async () => {
  const [program, state] = [new MockProgram(), { hasLogged: true }];
  program.files.disk.syncMicros = () => 700;
  const server = {
    machine: { process: () => state, clear: () => (state.hasLogged = false) },
    markWritten: vi.fn(),
  };
  const responder = new Responder({ server }, program, (send) => send());
  const [ann, bob, eve] = [{}, { isClosed: true }, null].map((backend) => ({
    backend,
    socket: new MockSocket(),
    respondsAt: 0,
  }));
  responder.send(ann, messages('C'));
  responder.send(ann, messages('Z'));
  responder.send(bob, []);
  responder.send(eve, messages('Z'));
  expect(program.delays).toEqual([50, 50, 750, 751]);
  expect(server.markWritten).toHaveBeenCalledTimes(1);
  eve.socket.destroy();
  await program.advance(751);
  expect([ann.socket, bob.socket, eve.socket].map((socket) => [socket.state, ...socket.written])).toEqual([
    ['open', wire('C'), wire('Z')],
    ['ended'],
    ['destroyed'],
  ]);
});
