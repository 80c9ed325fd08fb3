import { resolve } from 'node:path';
import type { LiveControllerConfig, HostAndPort } from '../../../extensions/live/index.ts';
import { shellQuote } from '../../../reports/shell.ts';
import { CommandError } from '../../../runner/host/command-error.ts';
import { readController } from '../../../runner/built-in/default-system.ts';
import type { ControllerFile } from '../../../runner/built-in/default-system.ts';
import { notesOf, invalidFileError, readInputText } from '../../../runner/files/scenario-loader.ts';
import type { CommandHost } from '../../../cli/command-host.ts';

/** The name of the web API that load balancers poll. `FABRIC` is the one for everything else. */
const HEALTH_CHECKS = 'health-checks';
const FABRIC = 'fabric';

/**
 * Reads a controller's configuration file into the settings, addresses and paths that a live controller
 * needs.
 *
 * @throws {CommandError} of kind `configuration` if no controller can start with that file
 */
export function readLiveConfig(path: string, { directory, environment }: CommandHost): LiveControllerConfig {
  const text = readInputText('configuration', path, resolve(directory, path));
  const reading = readController(path, text, environment);
  if (!('value' in reading)) throw invalidFileError('configuration', path, reading.mistakes);
  const { value } = reading;
  const { address, server } = value;
  const { dataDir, identity, listener } = server;
  const { cert, serverCert, key, ca } = identity;
  const missing = missingIn(value);
  if (
    missing.length > 0 ||
    dataDir === null ||
    listener === null ||
    address === null ||
    cert === null ||
    key === null ||
    ca === null
  )
    throw new CommandError('configuration', 'no controller can start with this file', {
      position: { file: path },
      notes: missing,
    });
  const resolvePath = (file: string): string => resolve(directory, file.replace(/^file:\/\//, ''));
  return {
    settings: { ...value.controller, address },
    discovery: value.discovery,
    identity: {
      cert: resolvePath(cert),
      ...(serverCert === null ? {} : { serverCert: resolvePath(serverCert) }),
      key: resolvePath(key),
      ca: resolvePath(ca),
    },
    file: shellQuote(path),
    dataDir: resolvePath(dataDir),
    seeds: value.seeds,
    additionalTrustDomains: server.additionalTrustDomains,
    warnings: notesOf(path, reading.ignored ?? []),
    listener: hostAndPort(path, 'ctrl.listener', listener.replace(/^tls:/, '')),
    web: server.web
      .filter(({ apis }) => apis.includes(HEALTH_CHECKS) || apis.includes(FABRIC))
      .map((point) => {
        return { ...hostAndPort(path, 'web', point.interface), isComplete: point.apis.includes(FABRIC) };
      }),
  };
}

/** Returns a sentence for each setting that a start needs and the file lacks. */
function missingIn({ server, start }: ControllerFile): readonly string[] {
  const reasons = [...start.reasons];
  if (start.outcome === 'alone')
    reasons.push('cluster is missing: it sets the data directory, among other things');
  for (const [key, file] of Object.entries(server.identity)) {
    if (file === null && key !== 'serverCert') reasons.push(`identity.${key} is missing: the path of a file`);
  }
  return reasons;
}

/**
 * Parses a `host:port` address from a configuration file.
 *
 * @throws {CommandError} of kind `configuration` if it is invalid
 */
function hostAndPort(file: string, key: string, address: string): HostAndPort {
  const [, bracketed, plain, port] = /^(?:\[(.*)\]|([^:]*)):(\d{1,5})$/.exec(address) ?? [];
  if (port === undefined || Number(port) > 65_535) {
    const message = `${key}: found ${address}, expected a host and a port such as 127.0.0.1:1280`;
    throw new CommandError('configuration', message, { position: { file } });
  }
  return { host: bracketed ?? (plain === '' ? '::' : (plain ?? '::')), port: Number(port) };
}
