import { program } from '../../runtime/current.ts';
import { Immediate, Timeout, isRefedTimerRunning } from '../timers/timers.ts';

/** `process.getActiveResourcesInfo`: Node's names for the resources that keep the program alive. */
export function getActiveResourcesInfo(): string[] {
  const { ports, timers } = program().kernel;
  const connections = Math.max(ports.openConnections, activeSockets().length);
  const waiting = timers.owners.map((owner) => {
    if (owner instanceof Timeout) return 'Timeout';
    return owner instanceof Immediate ? 'Immediate' : (owner.resource ?? 'FSReqCallback');
  });
  return [
    ...new Array<string>(ports.openPorts).fill('TCPServerWrap'),
    ...new Array<string>(connections).fill('TCPSocketWrap'),
    ...waiting.filter((name) => name !== 'Immediate'),
    ...(isRefedTimerRunning() ? ['Timeout'] : []),
    ...waiting.filter((name) => name === 'Immediate'),
  ];
}

/** Implements `process._getActiveHandles`: returns the listening servers and the open sockets. */
export function getActiveHandles(): object[] {
  return [...program().servers, ...activeSockets()];
}

function activeSockets(): object[] {
  return [...program().sockets].filter((socket) => socket._handle !== null && socket.hasRef());
}
