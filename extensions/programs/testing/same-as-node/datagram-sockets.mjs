// The errors of UDP sockets for invalid arguments, before they are bound, and after they are closed.
import dgram from 'node:dgram';
import { once } from 'node:events';
import { printOutcomes } from './outcomes.lib.mjs';

const socket = dgram.createSocket('udp4');
const settings = (name) => ({
  [`${name}: time to live`]: () => socket.setTTL(64),
  [`${name}: too long to live`]: () => socket.setMulticastTTL(256),
  [`${name}: to all`]: () => socket.setBroadcast(true),
  [`${name}: an interface`]: () => socket.setMulticastInterface('127.0.0.1'),
  [`${name}: no group`]: () => socket.addMembership(),
  [`${name}: not a group`]: () => socket.addMembership('somewhere'),
  [`${name}: a source`]: () => socket.addSourceSpecificMembership('127.0.0.1'),
  [`${name}: a buffer of text`]: () => socket.setRecvBufferSize('9'),
  [`${name}: a buffer`]: () => socket.setSendBufferSize(5000),
  [`${name}: its size`]: () => socket.getSendBufferSize(),
  [`${name}: who`]: () => socket.remoteAddress(),
  [`${name}: where`]: () => socket.address(),
});
printOutcomes({
  ...settings('at first'),
  'a number': () => socket.send(5, 9),
  'a list of numbers': () => socket.send([5], 9),
  'no port': () => socket.send('text', 0),
  'beyond the end': () => socket.send('text', 3, 2, 9),
  'an odd address': () => socket.send('text', 9, 127),
  'an odd type': () => dgram.createSocket({ type: 'udp5' }),
  'an odd lookup': () => dgram.createSocket({ type: 'udp4', lookup: 4 }),
  'an odd signal': () => dgram.createSocket({ type: 'udp4', signal: 4 }),
});

socket.bind({ port: 0, address: '127.0.0.1' }, () => console.log('bound'));
printOutcomes({ twice: () => socket.bind() });
await once(socket, 'listening');
const { port } = socket.address();
printOutcomes({ 'a part of it': () => socket.send('a word', 2, 4, port, '127.0.0.1') });
const [message, { size, family }] = await once(socket, 'message');
console.log(String(message), size, family);
const other = dgram.createSocket('udp4');
other.bind(port, '127.0.0.1');
const [{ code, syscall, address }] = await once(other, 'error');
console.log(code, syscall, address);
other.close();

socket.connect(port, '127.0.0.1');
await once(socket, 'connect');
printOutcomes({ 'to another one': () => socket.send('text', port, '127.0.0.1') });
socket.disconnect();
printOutcomes({ 'not connected': () => socket.disconnect() });

socket.on('close', () => console.log('closed'));
socket.close();
printOutcomes({
  ...settings('closed'),
  again: () => socket.close(),
  bind: () => socket.bind(),
  'send it': () => socket.send('text', 9),
});
