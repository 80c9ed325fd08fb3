import util from 'node:util';
import { osConstants } from './constants.ts';

/** The errors of Linux that libuv knows, and `os.constants.errno` lacks. */
const UNLISTED = {
  EUNATCH: 49,
  ENONET: 64,
  ESOCKTNOSUPPORT: 94,
  ESHUTDOWN: 108,
  EHOSTDOWN: 112,
  EREMOTEIO: 121,
};

/** libuv's number for the one error that macOS has, and Linux lacks. */
const EFTYPE = 4028;

const NUMBERS: Readonly<Record<string, number>> = { ...osConstants.errno, ...UNLISTED, EFTYPE };

/** `util.getSystemErrorMap` of the simulated machine: each error's name and description, by its negative number. */
export function getSystemErrorMap(): Map<number, [string, string]> {
  return new Map([...util.getSystemErrorMap()].map(([own, error]) => [-(NUMBERS[error[0]] ?? -own), error]));
}

/** Looks up an error. The call of Node's function validates the argument. */
function describe(errno: number, part: 0 | 1): string {
  util.getSystemErrorName(errno);
  return getSystemErrorMap().get(errno)?.[part] ?? `Unknown system error ${errno}`;
}

/** `util.getSystemErrorName` of the simulated machine. */
export const getSystemErrorName = (errno: number): string => describe(errno, 0);

/** `util.getSystemErrorMessage` of the simulated machine. */
export const getSystemErrorMessage = (errno: number): string => describe(errno, 1);

/** Returns the host's number of an error, for code of Node's own that looks the name up by that number. */
export function numberForNode(code: string): number {
  return [...util.getSystemErrorMap()].find(([, [name]]) => name === code)?.[0] ?? -1;
}
