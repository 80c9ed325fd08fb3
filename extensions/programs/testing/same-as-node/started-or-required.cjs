// Whether a module is the entry or was required, which servers check before they listen.
const { told } = require('./started-or-required.lib.cjs');

console.log(told, require.main === module, module.parent, module.id, module.filename === __filename);
