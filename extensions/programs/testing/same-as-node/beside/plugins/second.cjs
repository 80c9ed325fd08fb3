const { basename, join } = require('node:path');

exports.name = basename(__filename);
exports.about = require(join(__dirname, '..', 'about.json'));
