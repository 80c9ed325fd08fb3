// Functions and classes keep their names, even where two modules use the same one.
import { NotFound as Other, helper as other } from './names.lib.mjs';

class NotFound extends Error {
  name = this.constructor.name;
  static of(what) {
    return new NotFound(`no ${what}`);
  }
}
class Response {}
class Named {
  static name = 'mine';
}
const helper = (value) => value;
// The module wrapper has variables of these names, too.
const [cb, mod] = [(value) => value, {}];
const inner = () => {
  function helper() {}
  const other = () => {};
  return [helper, other, class NotFound {}, { helper: () => {} }.helper];
};
console.log(String(NotFound.of('order')));
console.log([NotFound, Other, Response, Named, helper, other, ...inner()].map(({ name }) => name).join(' '));
console.log(helper.toString(), cb(1), Object.keys(mod).length);
