/** Small fake packages that are modelled on real ones from npm, each with its files. */
export const PACKAGES: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  // A class whose path option appears only in its types. It overwrites its file in place.
  'hasty-store': {
    'index.d.ts': 'export class Store { constructor(options: { journalFile: string }) }',
    'index.js': `const fs = require('node:fs');
      exports.Store = class {
        constructor({ journalFile } = {}) {
          this.file = journalFile;
          this.values = journalFile && fs.existsSync(journalFile) ? JSON.parse(fs.readFileSync(journalFile, 'utf8') || '{}') : {};
        }
        keep(key, value) {
          this.values[key] = value;
          if (this.file) fs.writeFileSync(this.file, JSON.stringify(this.values));
        }
        find(key) { return this.values[key]; }
      };`,
  },
  // A constructor that gives each object its methods. It writes later by design.
  'lazy-store': {
    'index.js': `const fs = require('node:fs');
      exports.Store = function () {
        const values = fs.existsSync('values') ? JSON.parse(fs.readFileSync('values', 'utf8')) : {};
        this.get = (key) => values[key];
        this.put = (key, value) => {
          values[key] = value;
          setImmediate(() => fs.writeFileSync('values', JSON.stringify(values)));
        };
      };`,
  },
  'picky-store': {
    'index.js': `module.exports = class { constructor() { throw new Error('max is needed'); } set() {} get() {} };`,
  },
  // A factory, with callbacks.
  'memory-store': {
    'index.js': `module.exports = () => {
        const values = new Map();
        return {
          set(key, value, done) { setImmediate(() => { values.set(key, value); done(null); }); },
          get(key, done) { setImmediate(done, null, values.get(key)); },
        };
      };`,
  },
  // It checks for the lock file before it creates it, which is a race.
  'racy-lock': {
    'index.js': `const fs = require('node:fs/promises');
      let held = false;
      exports.lock = async (name) => {
        const file = name.concat('.lock');
        if (held) throw new Error('locked');
        held = true;
        await new Promise((resolve) => setTimeout(resolve, Math.random() * 50));
        const lock = await fs.stat(file).catch(() => null);
        if (lock && Date.now() - lock.mtimeMs < 10000) { held = false; throw new Error('locked'); }
        await fs.writeFile(file, '');
        return async () => { await fs.rm(file, { force: true }); held = false; };
      };`,
  },
  // It has room for one job that waits.
  'short-queue': {
    'index.js': `module.exports = class {
        process(handle) { this.handle = handle; }
        async add(job) {
          if (this.busy) { this.next = job; return; }
          this.busy = true;
          void this.handle(job).then(() => {
            const { next } = this;
            this.busy = this.next = undefined;
            if (next) this.add(next);
          });
        }
      };`,
  },
  'secret-store': {
    'index.js': `exports.set = () => { throw new Error('log in first'); }; exports.get = exports.set;`,
  },
  'broken-package': { 'index.js': `throw new Error('no settings');` },
};
