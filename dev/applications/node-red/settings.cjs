const password = require('@node-rs/bcrypt').hashSync('correct horse', 4);

module.exports = {
  uiPort: 8080,
  adminAuth: { type: 'credentials', users: [{ username: 'ann', password, permissions: '*' }] },
  credentialSecret: false,
  externalModules: { palette: { allowInstall: false } },
  telemetry: { enabled: false },
};
