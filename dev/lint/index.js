import { definedOrder } from './defined-order.js';
import { exactMath } from './exact-math.js';
import { exportedDoc } from './exported-doc.js';
import { allowedImports } from './allowed-imports.js';
import { fileNames } from './file-names.js';
import { layers } from './layers.js';
import { linuxMachine } from './linux-machine.js';
import { namedResults } from './named-results.js';
import { noInlineConfig } from './no-inline-config.js';

/** @import { Plugin } from '@oxlint/plugins' */

/**
 * The repository's own lint rules, as an oxlint plugin.
 *
 * @type {Plugin}
 */
export default {
  meta: { name: 'lockstep' },
  rules: {
    'defined-order': definedOrder,
    'exact-math': exactMath,
    'exported-doc': exportedDoc,
    'allowed-imports': allowedImports,
    layers,
    'linux-machine': linuxMachine,
    'file-names': fileNames,
    'named-results': namedResults,
    'no-inline-config': noInlineConfig,
  },
};
