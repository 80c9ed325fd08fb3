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

/** `process._getActiveHandles`: the sockets that are open, and the servers that listen. */
export function getActiveHandles(): object[] {
  return [...program().servers, ...activeSockets()];
}

function activeSockets(): object[] {
  return [...program().sockets].filter((socket) => socket._handle !== null && socket.hasRef());
}
