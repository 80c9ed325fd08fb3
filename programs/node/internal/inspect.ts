import util from 'node:util';
import {
  getSystemErrorMap,
  getSystemErrorMessage,
  getSystemErrorName,
} from '../../os/linux/error-numbers.ts';
import { program } from '../../runtime/current.ts';
import { deprecate } from './deprecation.ts';

type Callable = (...values: unknown[]) => unknown;

/**
 * Creates the simulated `node:util`. It replaces the functions that would read the real process's arguments
 * or terminal, or write to that terminal.
 */
export function utilModule(): object {
  return {
    ...util,
    debug: silent,
    debuglog: silent,
    deprecate,
    getSystemErrorMap,
    ...('getSystemErrorMessage' in util && { getSystemErrorMessage }),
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
