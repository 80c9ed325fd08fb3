import { readFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { createServer } from 'node:https';
import { text } from 'node:stream/consumers';
import type { StreamingMachine } from '../../machines/streaming/streaming-machine.ts';
import type { RaftError } from '../../member/raft-error.ts';
import type { MemberSettings, RaftMember } from '../../member/raft-member.ts';
import { recoverMember, restoreMember } from '../../member/recover-member.ts';
import { startMember } from '../../member/start-member.ts';
import type { RecoveryPlan } from '../../recovery/recovery-plan.ts';

/*
 * A user's service on `lockstep/raft`: `service.mjs FILE [recover | restore BACKUP] [--yes] [--replaces ID]`. It has the controller's
 * routes, so that one test operates both. Each `machineVersion` writes commands that the earlier ones refuse.
 */

interface Store {
  readonly State: Map<string, number>;
  readonly Item: readonly [key: string, value: number];
  readonly Command: readonly [key: string, value: number, format?: number];
  readonly Result: null;
  readonly Query: string;
  readonly Answer: number | null;
}

/** The content of the service's file. */
export interface ServiceFile extends Omit<MemberSettings<Store>, 'machine'> {
  readonly webPort: number;
}

const machine: StreamingMachine<Store> = {
  apply(state, [key, value, format = 0]) {
    if (format > (settings.machineVersion ?? 0)) throw new Error(`unknown format ${format}`);
    state.set(key, value);
    return null;
  },
  query: (state, key) => state.get(key) ?? null,
  snapshot: (state) => state.entries(),
  async restore(items) {
    const state = new Map<string, number>();
    for await (const [key, value] of items) state.set(key, value);
    return state;
  },
};

const [file = '', command, backup = ''] = process.argv.slice(2);
const settings = JSON.parse(readFileSync(file, 'utf8')) as ServiceFile;

function confirm(plan: RecoveryPlan): boolean {
  console.log(plan.text);
  return process.argv.includes('--yes');
}

async function respond(member: RaftMember<Store>, request: IncomingMessage): Promise<string> {
  const [, resource = '', key = ''] = String(request.url).split('/');
  if (resource === 'metrics') return `lockstep_raft_applied_index ${member.metrics().appliedIndex}`;
  return JSON.stringify({
    data: await dataOf(member, `${request.method} ${resource}`, key, await text(request)),
  });
}

async function dataOf(member: RaftMember<Store>, route: string, key: string, body: string): Promise<unknown> {
  const { voters, learners, leader } = member;
  switch (route) {
    case 'GET store':
      return { value: await member.read(key) };
    case 'PUT store':
      return member.propose([key, Number(body), settings.machineVersion ?? 0]);
    case 'PUT next-version':
      return member
        .propose([key, Number(body), (settings.machineVersion ?? 0) + 1])
        .catch(({ code }: RaftError) => code);
    case 'GET members':
      return [...voters, ...learners].map((id) => ({
        id,
        isVoter: voters.includes(id),
        isLeader: id === leader,
      }));
    case 'GET suspension':
      return member.metrics().suspension;
    case 'POST call':
      return member[key as 'remove' | 'promote' | 'demote' | 'transferLeadership' | 'backup'](body);
    default:
      throw new Error(`no route ${route}`);
  }
}

async function serve(): Promise<void> {
  const member = await startMember({ ...settings, machine, log: console.log });
  const { cert, key } = settings.identity;
  createServer({ cert: readFileSync(cert), key: readFileSync(key) }, (request, response) => {
    respond(member, request).then(
      (body) => response.end(body),
      (error: unknown) => response.writeHead(503).end(String(error)),
    );
  }).listen(settings.webPort, '127.0.0.1');
  process.once('SIGTERM', () => void member.stop());
  await member.stopped;
  process.exit(0);
}

const replaces = process.argv.filter((_, at) => process.argv[at - 1] === '--replaces');
if (command === 'recover') await recoverMember(settings, confirm, { replaces });
else if (command === 'restore') await restoreMember(settings, backup, confirm, { replaces });
else await serve();
