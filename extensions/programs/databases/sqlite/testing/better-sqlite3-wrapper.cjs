// A minimal replacement for the JavaScript part of better-sqlite3, so that its addon can be tested without the package.
const addon = require('./better_sqlite3.node');

/** The value of `safeIntegers` with which a function follows its database. */
const INHERITED = 2;

addon.setErrorConstructor(
  class extends Error {
    constructor(message, code) {
      super(message);
      Object.assign(this, { name: 'SqliteError', code });
    }
  },
);

module.exports = class extends addon.Database {
  constructor(source, { readonly = false, fileMustExist = false, timeout = 5000, verbose = null } = {}) {
    const [file, content] = Buffer.isBuffer(source) ? [':memory:', source] : [source, null];
    if (file.includes('/')) throw new TypeError('Cannot open database because the directory does not exist');
    super(file, file, file === ':memory:', readonly, fileMustExist, timeout, verbose, content);
  }

  prepare(sql) {
    return super.prepare(sql, this, false);
  }

  pragma(text) {
    return super.prepare(`pragma ${text}`, this, true).pluck().get();
  }

  function(name, ...rest) {
    const [call, { safeIntegers = INHERITED } = {}] = rest.reverse();
    super.function(call, name, call.length, Number(safeIntegers), false, false);
  }

  aggregate(name, { start, step, inverse = null, result = null }) {
    super.aggregate(start, step, inverse, result, name, step.length - 1, INHERITED, false, false);
  }

  transaction(work) {
    const run = (...values) => {
      this.exec('savepoint s');
      try {
        return work(...values);
      } catch (error) {
        this.exec('rollback to s');
        throw error;
      } finally {
        this.exec('release s');
      }
    };
    return Object.assign(run, { immediate: run });
  }

  serialize() {
    return super.serialize('main');
  }

  backup(path) {
    const backup = super.backup(this, 'main', path);
    backup.transfer(1);
    return backup.transfer(100);
  }
};
