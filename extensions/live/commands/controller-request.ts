import { resolve } from 'node:path';
import { requestLocalController, writeNewFile } from '../../../extensions/live/index.ts';
import { columns, withActualCommand } from '../../../reports/index.ts';
import { CommandError, messageOf, reasonOf } from '../../../runner/host/command-error.ts';
import { closestMatch } from '../../../sim/primitives/values/closest-match.ts';
import type { CommandHost } from '../../../cli/command-host.ts';
import { EXIT } from '../../../cli/exit-code.ts';
import type { ExitCode } from '../../../cli/exit-code.ts';
import { onlyPathValue, pathValue } from '../../../cli/options/values.ts';
import type { Printer } from '../../../cli/output/printer.ts';
import { OUTPUT_OPTIONS } from '../../../cli/subcommand.ts';
import type { Request, Subcommand } from '../../../cli/subcommand.ts';
import { memberTable } from './member-table.ts';
import type { ShownMember } from './member-table.ts';
import { readLiveConfig } from './read-live-config.ts';
import { recoverCluster } from './recover-cluster.ts';

/** The requests that an operator can make with `ctl`. */
export type OperatorCommand =
  | 'list'
  | 'leaderless'
  | 'init'
  | 'add'
  | 'remove'
  | 'promote'
  | 'demote'
  | 'transfer-leadership'
  | 'backup'
  | 'restore'
  | 'recover';

/** The options of the `ctl` command, which sends a request to a controller on this machine. */
export interface CtlRequest extends Request {
  /** The path of the configuration of the local controller that receives the request. */
  readonly config: string;
  readonly verb: OperatorCommand;
  /** The address or id of the controller that the request concerns, or null if none was given. */
  readonly controller: string | null;
  /** The path of a backup file, or null if none was given. */
  readonly backup: string | null;
  readonly asLearner: boolean;
  /** Whether `--yes` has confirmed a recovery in advance. */
  readonly isConfirmed: boolean;
  /** The ids of further clusters that a recovery replaces. */
  readonly replaces: readonly string[];
}

/** The argument that each request takes: none, a controller's address or id, or a file. */
const VERBS: Readonly<Record<OperatorCommand, 'none' | 'address' | 'id' | 'id or none' | 'file'>> = {
  list: 'none',
  leaderless: 'none',
  init: 'none',
  add: 'address',
  remove: 'id',
  promote: 'id',
  demote: 'id',
  'transfer-leadership': 'id or none',
  backup: 'file',
  restore: 'file',
  recover: 'none',
};

/** Sends an operator's request to a controller on this machine, and prints the response. */
export async function sendControllerRequest(
  request: CtlRequest,
  show: Printer,
  host: CommandHost,
): Promise<ExitCode> {
  const { config, verb, backup } = request;
  if (verb === 'restore' || verb === 'recover') return recoverCluster(request, show, host);
  const { identity, web } = readLiveConfig(config, host);
  const listener = web.find(({ isComplete }) => isComplete);
  if (listener === undefined)
    throw new CommandError('configuration', 'no listener of this controller has the API fabric', {
      position: { file: config },
    });
  const response = await requestLocalController(identity, listener, httpRequestOf(verb, request)).catch(
    (error: unknown) => {
      const message = `the controller of ${config} does not respond: ${messageOf(error)}`;
      throw new CommandError('usage', message, { notes: ['Start it, or use another member.'] });
    },
  );
  if ('error' in response) {
    const { code, message } = response.error;
    const notes = code.endsWith('NO_LEADER')
      ? ['If most members are lost for good, see docs/real-machines/live.md.']
      : [];
    throw new CommandError('usage', message.startsWith(`${code}:`) ? message : `${code}: ${message}`, {
      notes,
    });
  }
  if (backup !== null) return keepBackup(backup, response.data as Buffer, show, host);
  if (show.json) show.document({ schema: 1, data: response.data });
  else if (request.verb === 'list') show.lines(memberTable(response.data as readonly ShownMember[], show));
  else if (request.verb === 'leaderless')
    show.lines(episodeTable(response.data as readonly ShownEpisode[], show));
  else if (!show.quiet) show.lines([doneLine(request, response.data as { readonly unchanged?: boolean })]);
  return EXIT.passed;
}

/** An ended period without a leader, as `GET /leaderless` lists it. */
interface ShownEpisode {
  readonly start: string;
  readonly duration: string;
  readonly level: string;
}

function episodeTable(episodes: readonly ShownEpisode[], { paint }: Printer): readonly string[] {
  if (episodes.length === 0) return ['No period without a leader has ended since this controller started.'];
  return columns(
    ['Start', 'Duration', 'Level'].map((title) => ({ title, align: 'left' })),
    episodes.map(({ start, duration, level }) => [start, duration, level]),
    paint.bold,
  );
}

async function keepBackup(
  file: string,
  content: Buffer,
  show: Printer,
  host: CommandHost,
): Promise<ExitCode> {
  await writeNewFile(resolve(host.directory, file), content).catch((error: unknown) => {
    const notes = ['A backup does not overwrite files: name a new file in an existing folder.'];
    throw new CommandError('output', `cannot write the backup: ${reasonOf(error)}`, {
      position: { file },
      notes,
    });
  });
  if (show.json) show.document({ schema: 1, data: { file, bytes: content.length } });
  else if (!show.quiet) show.lines([`backup ${file}: done, ${content.length} bytes`]);
  return EXIT.passed;
}

function httpRequestOf(
  verb: Exclude<OperatorCommand, 'restore' | 'recover'>,
  { controller, asLearner }: CtlRequest,
): { method: string; path: string } {
  const named = encodeURIComponent(controller ?? '');
  switch (verb) {
    case 'list':
      return { method: 'GET', path: '/members' };
    case 'leaderless':
      return { method: 'GET', path: '/leaderless' };
    case 'backup':
      return { method: 'GET', path: '/backup' };
    case 'init':
      return { method: 'POST', path: '/init' };
    case 'add':
      return { method: 'POST', path: `/members?address=${named}&as=${asLearner ? 'learner' : 'voter'}` };
    case 'remove':
      return { method: 'DELETE', path: `/members/${named}` };
    case 'promote':
      return { method: 'PATCH', path: `/members/${named}?as=voter` };
    case 'demote':
      return { method: 'PATCH', path: `/members/${named}?as=learner` };
    case 'transfer-leadership':
      return { method: 'POST', path: controller === null ? '/leader' : `/leader?to=${named}` };
  }
}

function doneLine({ verb, controller }: CtlRequest, { unchanged }: { readonly unchanged?: boolean }): string {
  const what = controller === null ? verb : `${verb} ${controller}`;
  // This very request may have moved the leadership before its response was lost.
  if (verb === 'transfer-leadership' && unchanged === true)
    return `${controller ?? 'another controller'} leads`;
  return unchanged === true ? `${what}: no change needed` : `${what}: done`;
}

/** The command `ctl`, which uses the same request names as OpenZiti's. */
export const CTL: Subcommand<CtlRequest> = {
  name: 'ctl',
  about: 'list and change the members of a cluster, back it up, or recover it',
  positionals: [
    ['<request>', Object.keys(VERBS).join(', ')],
    ['[controller]', 'its address to add it, otherwise its id; for backup and restore, a file'],
  ],
  options: [
    ['--learner', 'with add: add it as a non-voter'],
    ['--yes', 'with recover and restore: skip the confirmation'],
    [
      '--replaces <ids>',
      'with recover and restore: also stop the clusters with these ids, separated by commas',
    ],
  ],
  accepts: ['config', ...OUTPUT_OPTIONS],
  describes: { config: 'the YAML of a controller that runs on this machine (required)' },
  help: withActualCommand(`Examples:
  npm run sim -- ctl list --config ctrl1.yml
  npm run sim -- ctl add tls:ctrl4.example:6262 --config ctrl1.yml
  npm run sim -- ctl transfer-leadership ctrl2 --config ctrl1.yml
  npm run sim -- ctl backup monday.backup --config ctrl1.yml

Any member accepts requests. If the cluster refuses, the exit code is 2. See docs/real-machines/live.md.

recover and restore make a stopped controller the only member of a new cluster: with its own
data, or with a backup's. They show what may be lost, and ask for confirmation. See docs/real-machines/live.md.
`),
  read({ positionals: [name = '', controller], own: { learner, yes, replaces }, raw: { config } }) {
    if (config === undefined)
      throw new CommandError(
        'usage',
        'ctl needs the configuration of a controller that runs on this machine: --config ctrl1.yml',
      );
    const verb = verbOf(name);
    const wanted = VERBS[verb];
    if (controller === undefined ? wanted !== 'none' && wanted !== 'id or none' : wanted === 'none')
      throw new CommandError('usage', usageOf(verb));
    if (learner === true && verb !== 'add')
      throw new CommandError('usage', '--learner is only valid with add');
    if (yes === true && verb !== 'recover' && verb !== 'restore')
      throw new CommandError('usage', '--yes is only valid with recover and restore');
    if (replaces !== undefined && verb !== 'recover' && verb !== 'restore')
      throw new CommandError('usage', '--replaces is only valid with recover and restore');
    return {
      config: onlyPathValue('--config', config),
      verb,
      controller: wanted === 'file' ? null : (controller ?? null),
      backup: wanted === 'file' ? pathValue(`ctl ${verb}`, controller ?? '') : null,
      asLearner: learner === true,
      isConfirmed: yes === true,
      replaces: replaces === undefined ? [] : [String(replaces)],
    };
  },
  inputs: ({ config }) => [config],
  execute: sendControllerRequest,
};

function verbOf(name: string): OperatorCommand {
  const verbs = Object.keys(VERBS) as OperatorCommand[];
  const verb = verbs.find((each) => each === name);
  if (verb !== undefined) return verb;
  const nearest = closestMatch(name, verbs);
  const hint = nearest === null ? `available: ${verbs.join(', ')}` : `did you mean ${nearest}?`;
  throw new CommandError('usage', `ctl does not know '${name}': ${hint}`);
}

function usageOf(verb: OperatorCommand): string {
  switch (VERBS[verb]) {
    case 'none':
      return `ctl ${verb} takes no controller`;
    case 'file':
      return `ctl ${verb} takes a file: ctl ${verb} monday.backup`;
    case 'address':
      return `ctl ${verb} takes an address: ctl ${verb} tls:ctrl4.example:6262`;
    case 'id':
    case 'id or none':
      return `ctl ${verb} takes the id of a member: ctl ${verb} ctrl2`;
  }
}
