import util from 'node:util';
import { program } from '../../runtime/current.ts';
import { deprecate } from './deprecation.ts';
import { getCallSites } from './call-sites.ts';
import { loadedOnUse, nodeModule } from './node-source.ts';
import type { Require } from './node-source.ts';
import {
  getSystemErrorMap,
  getSystemErrorMessage,
  getSystemErrorName,
} from '../../os/linux/error-numbers.ts';

type Callable = (...values: unknown[]) => unknown;

/**
 * Creates the simulated `node:util`. It replaces the functions that would read the real process's arguments,
 * clock, stack or terminal, or write to that terminal.
 */
export function utilModule(require: Require): object {
  const onProgramTimers = (name: string): object =>
    loadedOnUse(name, () => nodeModule(`internal/util/${name}`, require));
  return {
    ...util,
    debounce: onProgramTimers('debounce'),
    throttle: onProgramTimers('throttle'),
    getCallSite: getCallSites,
    getCallSites,
    // It only adds a stack trace to what a terminal shows after Ctrl+C.
    setTraceSigInt() {},
    debug: silent,
    debuglog: silent,
    deprecate,
    getSystemErrorMap,
    getSystemErrorMessage,
    getSystemErrorName,
    log: (...values: unknown[]) => logWithTime(require('console') as Console, values),
    parseArgs: (config: util.ParseArgsConfig = {}) =>
      util.parseArgs({ args: program().process.argv.slice(2), ...config }),
    styleText(style: unknown, text: string, options: { readonly validateStream?: boolean } = {}) {
      const given = [style, text, { ...options, validateStream: false }];
      const styled = Reflect.apply(util.styleText as Callable, util, given);
      const { FORCE_COLOR: forced = '0' } = program().process.env;
      // No machine has a terminal.
      return options.validateStream === false || forced !== '0' ? styled : text;
    },
  };
}

/** Implements `util.log`, which Node 23 has removed. */
function logWithTime(console: Console, values: readonly unknown[]): void {
  const now = new Date(program().kernel.readMilliseconds());
  const [, month, day, , time] = now.toString().split(' ');
  console.log('%s - %s', `${Number(day)} ${month} ${time}`, util.format(...values));
}

function silent(): object {
  return Object.assign(() => {}, { enabled: false });
}
