/*
 * Jest has its own module loader, which cannot require ES modules, and its own globals, which the simulation cannot work with. So the
 * package's entries for jest load Lockstep with Node's loader, outside the sandbox. Node itself and bundlers do not use them.
 */
const realProcess = require('node:vm').runInThisContext('process');

module.exports = realProcess.getBuiltinModule('node:module').createRequire(__filename);
