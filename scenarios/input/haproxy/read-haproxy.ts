import type { Reading, Variables } from '../../../sim/index.ts';
import { backendSettingsOf, serverSettingsOf } from './backend-settings.ts';
import type { BackendSettings, ServerSettings } from './backend-settings.ts';
import { Diagnostics, quoted } from './diagnostics.ts';
import type { Position } from './diagnostics.ts';
import { directivesOf, isProxy } from './directives.ts';
import { LEADER_CHECK, healthCheckOf } from './health-check.ts';
import type { HealthCheck } from './health-check.ts';
import type { Defect } from './http-outcome.ts';
import { checkGlobals } from './path/check-keywords.ts';
import { checkResolvers } from './path/check-resolvers.ts';
import { checkServerOptions, countControllers } from './path/check-servers.ts';
import { checkStructure } from './path/check-structure.ts';
import { followClients } from './path/follow-clients.ts';
import { frontendsOf, leadsTo } from './path/frontends.ts';
import type { Frontend } from './path/frontends.ts';
import { sectionsOf } from './sections.ts';
import type { Section } from './sections.ts';
import { serversOf } from './servers.ts';
import type { Server } from './servers.ts';

/** The backend of an HAProxy configuration that is simulated. */
export interface HaproxyBackend {
  readonly name: string;
  /** The controllers that pass its health check. */
  readonly passes: HealthCheck['passes'];
  /** The simulated check: `http` finds the leader, and `tcp` passes for every controller. */
  readonly check: 'http' | 'tcp';
  readonly position: Position;
  /** The number of controllers that it has servers for, or null if the file leaves that open. */
  readonly controllers: number | null;
  /** The number of lines whose doubts the user has accepted. */
  readonly accepted: number;
  /** Whether HAProxy opens TLS for checks, and for clients. */
  readonly tls: { readonly checkSsl: boolean; readonly ssl: boolean };
  /** The settings that the file states. */
  readonly stated: BackendSettings & ServerSettings;
}

/** A section with servers. */
interface Candidate {
  readonly section: Section;
  /** The server whose options stand for all: the first whose check finds the leader, or else the first checked one. */
  readonly server: Server;
  readonly check: HealthCheck;
}

/** The maximum length of a file, in characters. */
const MAX_LENGTH = 1_000_000;

const START = { line: 1, column: 1 };

/**
 * Reads the backend of an HAProxy configuration that leads to the controllers. Its warnings name everything that
 * may keep a client from the leader, or affects a failover and is not simulated. It validates only the values that it uses.
 */
export function readHaproxy(text: string, environment: Variables = {}): Reading<HaproxyBackend> {
  if (text.length > MAX_LENGTH)
    return { mistakes: [{ ...START, message: `the file is longer than ${MAX_LENGTH} characters` }] };
  const diagnostics = new Diagnostics();
  const sections = sectionsOf(text, environment, diagnostics);
  const frontends = frontendsOf(sections);
  const chosen = chooseBackend(sections, frontends, diagnostics);
  if (chosen === undefined) {
    if (diagnostics.errors.length === 0)
      diagnostics.error(START, 'no `backend` or `listen` section has a `server`');
    return { mistakes: diagnostics.errors };
  }
  const { section, server, check } = chosen;
  const stated = { ...serverSettingsOf(server, diagnostics), ...backendSettingsOf(section, diagnostics) };
  const servers = serversOf(section, diagnostics);
  const globals = sections.filter(({ keyword }) => keyword.text === 'global').flatMap(directivesOf);
  const context = {
    parsesHttp: stated.mode === 'http',
    checksWithTls: check.usesTls,
    verifiesByDefault: globals.findLast(({ name }) => name === 'ssl-server-verify')?.values !== 'none',
  };
  const hasFrontend = sections.some(
    ({ keyword }) => keyword.text === 'frontend' || keyword.text === 'listen',
  );
  checkStructure(sections, diagnostics);
  checkGlobals(globals, diagnostics);
  followClients(hasFrontend ? frontends : null, { section, servers }, diagnostics);
  const simulated = check.isSelective && check.passes !== 'all' ? 'http' : 'tcp';
  for (const each of servers) {
    const own = healthCheckOf(section, each, sections);
    checkServerOptions(each, context, diagnostics);
    compareServer({ server: each, check: own }, chosen, diagnostics);
    for (const { position, cause } of own.doubts)
      diagnostics.doubt(position, checkWarning({ passes: 'unknown', cause }, simulated));
  }
  checkResolvers(servers, sections, diagnostics);
  const controllers = countControllers(servers, diagnostics);
  // A run that replaces a defective check by a working one shows nothing about the file's use of the endpoint.
  const effects = simulated === 'http' ? { rulesOut: ['endpoint-exact'] } : {};
  // Followers serve clients too, so it is a choice to use all controllers, as long as a dead one leaves the rotation.
  if (check.passes === 'all' && server.options.has('check'))
    diagnostics.doubt(check.position, checkWarning(check, simulated));
  else if (check.cause !== '') diagnostics.defect(check.position, checkWarning(check, simulated), effects);
  if (diagnostics.errors.length > 0) return { mistakes: diagnostics.errors };
  return {
    value: {
      name: section.name,
      passes: check.passes,
      check: simulated,
      stated,
      position: { line: section.keyword.line, column: section.keyword.column },
      controllers,
      accepted: diagnostics.accepted,
      tls: { checkSsl: simulated === 'http' || check.usesTls, ssl: server.options.has('ssl') },
    },
    ignored: diagnostics.warnings,
  };
}

/**
 * Returns the first backend with a check for the leader, or else the first that tests a response, or else the first.
 * Those that clients reach come before the others, and so does one whose servers track those of another.
 */
function chooseBackend(
  sections: readonly Section[],
  frontends: readonly Frontend[],
  diagnostics: Diagnostics,
): Candidate | undefined {
  const all = sections.flatMap((section) => candidateOf(section, sections) ?? []);
  const reached = all.filter(({ section }) => frontends.some((frontend) => leadsTo(frontend, section)));
  const candidates = [...new Set([...reached, ...all])];
  const chosen =
    reached.find(({ check }) => check.isLeaderCheck) ??
    reached.find(({ server }) => server.options.has('track')) ??
    candidates.find(({ check }) => check.isLeaderCheck) ??
    candidates.find(({ check }) => check.isSelective) ??
    candidates[0];
  const others = candidates.filter((each) => each !== chosen).map(({ section }) => section.name);
  if (chosen !== undefined && others.length > 0) {
    const { keyword, name } = chosen.section;
    diagnostics.warn(
      keyword,
      `only the backend ${quoted(name)} is judged and simulated, and not ${quoted(others.join(', '))}`,
    );
  }
  return chosen;
}

function candidateOf(section: Section, sections: readonly Section[]): Candidate | undefined {
  if (!isProxy(section, 'backend')) return undefined;
  // The problems of the chosen backend are reported when it is read again.
  const servers = serversOf(section, new Diagnostics());
  const checked = servers.filter(({ options }) => options.has('check') && !options.has('disabled'));
  const server =
    checked.find((each) => healthCheckOf(section, each, sections).isLeaderCheck) ?? checked[0] ?? servers[0];
  return server && { section, server, check: healthCheckOf(section, server, sections) };
}

/** Reports how a server is checked differently from the one that stands for all. */
function compareServer(
  { server, check: { cause } }: Omit<Candidate, 'section'>,
  { server: model, check }: Candidate,
  diagnostics: Diagnostics,
): void {
  const settingsOf = (each: Server): string => JSON.stringify(serverSettingsOf(each, diagnostics));
  const name = quoted(server.name);
  if (cause !== '' && cause !== check.cause) {
    const isChecked = server.options.has('check') || server.options.has('track');
    const reason = isChecked ? cause : 'it has no option `check`';
    diagnostics.defect(server.keyword, `HAProxy cannot tell whether ${name} leads: ${reason}`);
  }
  if (settingsOf(server) !== settingsOf(model))
    diagnostics.warn(
      server.keyword,
      `the server ${name} is checked in another way than ${quoted(model.name)}, whose options the simulation uses for all`,
    );
}

/** By the controllers that pass a check: what that means for clients. */
export const CHECK_OUTCOMES: Readonly<Record<HealthCheck['passes'], string>> = {
  leader: 'finds the leader',
  followers: 'sends clients only to followers',
  all: 'sends clients to followers, too',
  none: 'marks every controller down',
  unknown: 'may not find the leader',
};

function checkWarning({ passes, cause }: Defect, simulated: HaproxyBackend['check']): string {
  const assumption = simulated === 'http' ? 'finds the leader' : 'passes for all';
  const simulation = passes === 'all' ? '' : ` The simulation uses a check that ${assumption}.`;
  return `HAProxy ${CHECK_OUTCOMES[passes]}: ${cause}.${simulation} For OpenZiti, use ${LEADER_CHECK} and expect status 200`;
}
