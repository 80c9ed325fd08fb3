import { readFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { createServer } from 'node:https';
import { hostname } from 'node:os';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import type { RaftError } from '../../../member/raft-error.ts';
import type { RaftMember } from '../../../member/raft-member.ts';
import { startMember } from '../../../member/start-member.ts';
import type { ApiResponse } from '../api-client.ts';
import { PEER_PORT, WEB_PORT, ownDeployment } from '../deployment.ts';
import { check } from '../observations.ts';
import { join, listed, mayStartSecondCluster, recordCluster, repairSecondCluster } from './joining.ts';
import { goDown, isDeclared, outageEnded, upgradeService, writesNewCommands } from './service-version.ts';
import { plainStore, streamingStore } from './store-machines.ts';
import type { Store } from './store-machines.ts';
import { DATA, supervise } from './supervisor.ts';

/* This program is a user's service on `lockstep/raft`. It has the controller's routes, so that one client tests both. */

export { changeFiles, damageSnapshots } from './file-changes.ts';
export { loseData } from './supervisor.ts';
export { upgradeService };

const { compacts, streams } = ownDeployment();
const name = hostname();
let running: RaftMember<Store> | undefined;
let isDoomed = false;

/** Has the machine go down as soon as it has responded to a command of the second version. */
export function goDownAfterNewCommand(): void {
  isDoomed = true;
}

function start(): Promise<RaftMember<Store>> {
  const settings = {
    folder: DATA,
    identity: { cert: 'own.pem', key: 'own.key', ca: 'ca.pem' },
    members: Object.fromEntries(listed.map((host) => [host, `${host}:${PEER_PORT}`])),
    join,
    listen: `0.0.0.0:${PEER_PORT}`,
    log: console.log,
    onLeader: (leader: string | null) => {
      console.log(`the leader is ${leader}`);
      if (leader !== null) recordCluster();
    },
    ...(isDeclared && { machineVersion: 2 }),
    ...(compacts && { raft: { snapshotThreshold: 10, trailingLogs: 3 } }),
  };
  return streams
    ? startMember({ ...settings, machine: streamingStore })
    : startMember({ ...settings, machine: plainStore });
}

/** Whether the member may be in a second cluster. The manual says that its writes are lost then, so it gets none. */
const isInDoubt = ({ voters }: RaftMember<Store>): boolean => mayStartSecondCluster && voters.length <= 1;

async function respond(member: RaftMember<Store>, request: IncomingMessage): Promise<ApiResponse> {
  const [, resource, key = '', kind = writesNewCommands ? 'new-put' : 'put'] = String(request.url).split(
    /[/?]/,
  );
  if (resource === 'store' && isInDoubt(member)) return { status: 503, text: 'the member has not rejoined' };
  const ok = (data: unknown): ApiResponse => ({ status: 200, text: JSON.stringify({ data }) });
  switch (`${request.method} ${resource}`) {
    case 'GET store':
      return ok({ value: await member.read(key) });
    case 'PUT store':
      await member.propose({
        kind: kind as Store['Command']['kind'],
        key,
        value: Number(await text(request)),
      });
      return ok(null);
    case 'POST upgrade':
      return ok(upgradeService());
    case 'GET members':
      return ok(member.voters.map((id) => ({ id, isVoter: true })));
    case 'POST leader':
      await member.transferLeadership(name);
      return ok(null);
    case 'GET metrics':
      return { status: 200, text: `lockstep_raft_applied_index ${member.metrics().appliedIndex}` };
    case 'GET raft-checks':
      return { status: member.metrics().hasLeader ? 200 : 503, text: '' };
    case 'GET health-checks':
      return { status: member.leader === name ? 200 : 429, text: '' };
    default:
      return { status: 404, text: '' };
  }
}

/** Increments a new counter far more often than HTTP clients could, and checks it against the outcomes. */
export async function flood(perSecond: number, seconds: number): Promise<void> {
  const member = running;
  if (member === undefined || isInDoubt(member)) return;
  const key = crypto.randomUUID();
  const increment = (): Promise<string> =>
    member.propose({ kind: 'add', key, value: 1 }).then(
      () => 'done',
      ({ code }: RaftError) => code,
    );
  const proposals: Promise<string>[] = [];
  for (let second = 0; second < seconds; second += 1) {
    proposals.push(...Array.from({ length: perSecond }, increment));
    await sleep(1000);
  }
  const outcomes = await Promise.all(proposals);
  const done = outcomes.filter((outcome) => outcome === 'done').length;
  const unknown = outcomes.filter((outcome) => outcome === 'UNKNOWN_OUTCOME').length;
  const count = await member.read(key).then(Number, () => null);
  if (count === null) return;
  const problem = `a counter is ${count} after ${done} acknowledged increments and ${unknown} unknown outcomes`;
  check('acknowledged-is-kept', count >= done, problem);
  check('applied-at-most-once', count <= done + unknown, problem);
}

/** Proposes one invalid command after another, for some milliseconds. */
export async function keepFailing(ms: number): Promise<void> {
  const command = { kind: 'invalid', key: '', value: 0 } as const;
  for (const end = performance.now() + ms; performance.now() < end; await sleep(1))
    await running?.propose(command).catch(() => undefined);
}

async function serve(): Promise<void> {
  await outageEnded();
  const member = await start();
  running = member;
  process.on('SIGTERM', () => void member.stop());
  createServer({ cert: readFileSync('own.pem'), key: readFileSync('own.key') }, (request, response) => {
    void respond(member, request)
      .catch(({ code, message }: RaftError) => ({ status: 503, text: `${code}: ${message}` }))
      .then((result) =>
        response.writeHead(result.status).end(result.text, () => {
          if (isDoomed && request.url?.endsWith('/new-put') === true) goDown();
        }),
      );
  }).listen(WEB_PORT);
  await member.stopped;
}

void supervise(() => serve().catch((error: Error) => repairSecondCluster(error, DATA)));
