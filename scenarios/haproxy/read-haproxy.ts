import { ifDefined } from '../../sim/format/yaml/if-defined.ts';
import type { Reading, Variables } from '../../sim/index.ts';
import { backendSettingsOf, notModelled, serverSettingsOf } from './backend-settings.ts';
import type { BackendSettings, ServerSettings } from './backend-settings.ts';
import { Diagnostics, quoted } from './diagnostics.ts';
import { LEADER_CHECK, healthCheckOf } from './health-check.ts';
import type { HealthCheck } from './health-check.ts';
import { UNMODELLED_GLOBALS, UNMODELLED_OPTIONS } from './keywords.ts';
import { lineageOf, sectionsOf } from './sections.ts';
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
  /** Why a server that leads gets no clients, or a follower does, although the check finds the leader. A clause. */
  readonly defect?: string;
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

const NEEDS_SSL = 'in http mode, a server needs `ssl`, because controllers require TLS';

const START = { line: 1, column: 1 };

/**
 * Reads the backend of an HAProxy configuration that leads to the controllers. Its warnings name everything that
 * affects a failover and is not simulated. It validates only the values that it uses.
 */
export function readHaproxy(text: string, environment: Variables = {}): Reading<HaproxyBackend> {
  if (text.length > MAX_LENGTH)
    return { mistakes: [{ ...START, message: `the file is longer than ${MAX_LENGTH} characters` }] };
  const diagnostics = new Diagnostics();
  const sections = sectionsOf(text, environment, diagnostics);
  const chosen = chooseBackend(sections, diagnostics);
  if (chosen === undefined) {
    if (diagnostics.errors.length === 0)
      diagnostics.error(START, 'no `backend` or `listen` section has a `server`');
    return { mistakes: diagnostics.errors };
  }
  const { section, server, check } = chosen;
  const stated = { ...serverSettingsOf(server, diagnostics), ...backendSettingsOf(section, diagnostics) };
  compareServers(chosen, diagnostics);
  warnAboutOthers(sections, section, diagnostics);
  const defect = check.passes === 'leader' ? defectOf(section, stated, diagnostics) : undefined;
  const simulated = check.isSelective && check.passes !== 'all' ? 'http' : 'tcp';
  if (check.passes !== 'leader') diagnostics.warn(check.position, checkWarning(check, simulated));
  if (diagnostics.errors.length > 0) return { mistakes: diagnostics.errors };
  return {
    value: {
      name: section.name,
      passes: check.passes,
      check: simulated,
      stated,
      ...ifDefined('defect', defect),
    },
    ignored: diagnostics.warnings,
  };
}

/** Returns the first backend whose check finds the leader, or else the first that tests a response, or else the first. */
function chooseBackend(sections: readonly Section[], diagnostics: Diagnostics): Candidate | undefined {
  const candidates = sections.flatMap((section) => candidateOf(section) ?? []);
  const chosen =
    candidates.find(({ check }) => check.passes === 'leader') ??
    candidates.find(({ check }) => check.isSelective) ??
    candidates[0];
  const others = candidates.filter((each) => each !== chosen).map(({ section }) => section.name);
  if (chosen !== undefined && others.length > 0) {
    const { keyword, name } = chosen.section;
    diagnostics.warn(
      keyword,
      `only the backend ${quoted(name)} is simulated, and not ${quoted(others.join(', '))}`,
    );
  }
  return chosen;
}

function candidateOf(section: Section): Candidate | undefined {
  if (section.keyword.text !== 'backend' && section.keyword.text !== 'listen') return undefined;
  const state = lineageOf(section)
    .flatMap(({ statements }) => statements)
    .findLast(([{ text }]) => text === 'disabled' || text === 'enabled');
  if (state?.[0].text === 'disabled') return undefined;
  // The problems of the chosen backend are reported when it is read again.
  const servers = serversOf(section, new Diagnostics());
  const checked = servers.filter(({ options }) => options.has('check') && !options.has('disabled'));
  const server =
    checked.find((each) => healthCheckOf(section, each).passes === 'leader') ?? checked[0] ?? servers[0];
  return server && { section, server, check: healthCheckOf(section, server) };
}

/** Warns about the options that are not modelled, and about servers that differ from the one that stands for all. */
function compareServers({ section, server: model, check }: Candidate, diagnostics: Diagnostics): void {
  const settingsOf = (server: Server): string => JSON.stringify(serverSettingsOf(server, diagnostics));
  for (const server of serversOf(section, diagnostics)) {
    for (const { name, keyword, value } of server.options.values()) {
      const effect = UNMODELLED_OPTIONS.get(name);
      const isOwnPort = name === 'port' && server.address.endsWith(`:${value?.text}`);
      if (effect !== undefined && !isOwnPort) diagnostics.warn(keyword, notModelled(name, effect));
    }
    const isSame =
      settingsOf(server) === settingsOf(model) &&
      server.options.has('check') === model.options.has('check') &&
      healthCheckOf(section, server).passes === check.passes;
    const name = quoted(server.name);
    if (server.options.has('disabled'))
      diagnostics.warn(
        server.keyword,
        `the server ${name} is disabled, but the simulation uses every controller`,
      );
    else if (!isSame)
      diagnostics.warn(
        server.keyword,
        `the server ${name} is checked in another way than ${quoted(model.name)}, whose options the simulation uses for all`,
      );
  }
}

/** Returns the first defect of the servers that are controllers. A backup without a check is taken for an error page. */
function defectOf(section: Section, { mode }: BackendSettings, diagnostics: Diagnostics): string | undefined {
  const controllers = serversOf(section, diagnostics).filter(
    ({ options }) => !options.has('disabled') && (options.has('check') || !options.has('backup')),
  );
  const plain = controllers.find(({ options }) => mode === 'http' && !options.has('ssl'));
  if (plain !== undefined) diagnostics.warn(plain.keyword, NEEDS_SSL);
  for (const server of controllers) {
    const { passes, cause } = healthCheckOf(section, server);
    const reason = server.options.has('check') ? cause : 'it has no option `check`';
    if (passes !== 'leader') return `HAProxy cannot tell whether ${quoted(server.name)} leads: ${reason}`;
  }
  return plain && `no client reaches ${quoted(plain.name)}: ${NEEDS_SSL}`;
}

/** Warns about the directives outside the backend that affect a failover. */
function warnAboutOthers(sections: readonly Section[], backend: Section, diagnostics: Diagnostics): void {
  for (const { keyword: header, statements } of sections) {
    const routes = statements.filter(([{ text }]) => text === 'use_backend' || text === 'default_backend');
    const rule = routes.find((route) => route[0].text === 'use_backend' && route.length > 2);
    if (rule !== undefined && routes.some(([, target]) => target?.text === backend.name))
      diagnostics.warn(
        rule[0],
        notModelled('use_backend', 'its condition decides which backend gets a client'),
      );
    for (const [keyword] of header.text === 'global' ? statements : []) {
      const effect = UNMODELLED_GLOBALS.get(keyword.text);
      if (effect !== undefined) diagnostics.warn(keyword, notModelled(keyword.text, effect));
    }
  }
}

/** By the controllers that pass a check: what that means for clients. */
export const CHECK_OUTCOMES: Readonly<Record<HealthCheck['passes'], string>> = {
  leader: 'finds the leader',
  followers: 'sends clients only to followers',
  all: 'sends clients to followers, too',
  none: 'marks every controller down',
  unknown: 'may not find the leader',
};

function checkWarning({ passes, cause }: HealthCheck, simulated: HaproxyBackend['check']): string {
  const assumption = simulated === 'http' ? 'finds the leader' : 'passes for all';
  const simulation = passes === 'all' ? '' : ` The simulation uses a check that ${assumption}.`;
  return `HAProxy ${CHECK_OUTCOMES[passes]}: ${cause}.${simulation} For OpenZiti, use ${LEADER_CHECK} and expect status 200`;
}
