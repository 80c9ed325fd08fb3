exports.told = [require.main === module, module.parent === require.main, module.id === __filename];
