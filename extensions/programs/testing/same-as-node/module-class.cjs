// Programs can replace the functions with which the `Module` class finds, reads and runs modules.
const { mkdirSync, rmSync, writeFileSync } = require('node:fs');
const Module = require('node:module');

const FOLDER = '/tmp/same-as-node-modules';
mkdirSync(`${FOLDER}/node_modules/package/lib`, { recursive: true });
const files = {
  'a.js': `exports.known = require.cache[__filename] === module && module instanceof require('module');
    exports.about = [module.id, module.path, module.loaded, module.paths.length, Object.keys(module).join()];`,
  'b.json': '{ "b": 2 }',
  'broken.json': '{ b',
  'broken.js': 'let let = 1',
  'throws.js': 'throw new Error("in the module")',
  'one.js': 'exports.early = 1; exports.other = require("./two").seen; exports.late = 2;',
  'two.js': 'exports.seen = Object.keys(require("./one")).join();',
  'other.ending': '',
  'node_modules/package/package.json': '{ "main": "lib/main.js" }',
  'node_modules/package/lib/main.js': 'module.exports = `package in ${__dirname}`',
};
for (const [name, text] of Object.entries(files)) writeFileSync(`${FOLDER}/${name}`, text);
const ask = Module.createRequire(`${FOLDER}/`);
const tryCall = (call) => {
  try {
    return call();
  } catch ({ name, code, message }) {
    return [name, code, message.split('\n')[0]].join(' ');
  }
};
for (const name of [
  './a',
  './b',
  './broken.json',
  './broken',
  './throws',
  './one',
  'package',
  './none',
  'none',
  'node:none',
  '',
  5,
])
  console.log(
    name,
    tryCall(() => ask(name)),
  );
console.log(
  ask.resolve('./a'),
  tryCall(() => ask.resolve('./none')),
  ask.resolve('fs'),
  ask.resolve.paths('fs'),
);
console.log(
  Object.keys(ask.cache).filter((place) => place.startsWith(FOLDER)).length,
  ask.cache === Module._cache,
);
ask.cache[ask.resolve('./a')] = { exports: 'in the cache' };
console.log(ask('./a'), require.main === module, process.mainModule === module, module.id);

require.extensions['.ending'] = (made, filename) => made._compile('module.exports = __filename', filename);
console.log(ask('./other'));
const { _load, _resolveFilename } = Module;
Module._load = function (request, parent, isMain) {
  return request === 'invented' ? `${typeof parent.id} ${isMain}` : _load(request, parent, isMain);
};
Module._resolveFilename = (request, ...more) =>
  request === 'elsewhere' ? `${FOLDER}/b.json` : _resolveFilename(request, ...more);
console.log(ask('invented'), ask('elsewhere'), Module._load(`${FOLDER}/b.json`));
Object.assign(Module, { _load, _resolveFilename });
const made = new Module(`${FOLDER}/made.js`);
made.paths = Module._nodeModulePaths(FOLDER);
made.filename = made.id;
made._compile('module.exports = [require("package"), module.children.length]', made.filename);
console.log(made.exports, made.loaded, Object.keys(new Module('new')).join());
console.log(
  tryCall(() => Module.createRequire('relative')),
  Module.isBuiltin('node:fs'),
  Module.wrap('text'),
);
rmSync(FOLDER, { recursive: true });
