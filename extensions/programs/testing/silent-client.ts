import { connect } from 'node:net';

/** A connection that sends one message, and then waits for a response that never comes. */
const socket = connect(80, 'server');
socket.on('error', () => {});
socket.write('hello');
