// Code that runs in a separate `node:vm` context.
import vm from 'node:vm';

const context = vm.createContext({ items: [1, 2], log: (...values) => console.log(...values) });
vm.runInContext(
  'var total = items.reduce((sum, each) => sum + each, 0); log(total, typeof process)',
  context,
);
console.log(context.total, Object.keys(context).join(), vm.isContext(context), vm.isContext({}));
const script = new vm.Script('count += 1; name = `${count}`', { filename: 'own.js' });
const other = vm.createContext({ count: 5 });
script.runInContext(other);
script.runInContext(other);
console.log(other.name, script.runInNewContext({ count: 0 }));
const array = vm.runInNewContext('[1, 2]');
console.log(Array.isArray(array), array instanceof Array);
console.log(
  vm.runInNewContext('new Date().getFullYear() > 2000 && Math.random() < 1 && new Date(0).toISOString()'),
);
console.log(vm.runInThisContext('(function (a) { return a + 1; })')(2));
console.log(vm.compileFunction('return a * b', ['a', 'b'])(6, 7));
const limits = { 'while (true);': 50 };
for (const code of ['1 +', 'missing()', 'while (true);'])
  try {
    vm.runInNewContext(code, {}, { timeout: limits[code] });
  } catch ({ name, message, code: reason }) {
    console.log(name, message, reason);
  }
