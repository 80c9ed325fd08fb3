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
    getCallSites,
    // It only adds a stack trace to what a terminal shows after Ctrl+C.
    setTraceSigInt() {},
    debug: silent,
    debuglog: silent,
    deprecate,
    getSystemErrorMap,
    getSystemErrorMessage,
    getSystemErrorName,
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

function silent(): object {
  return Object.assign(() => {}, { enabled: false });
}
