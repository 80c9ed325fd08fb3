// Most of Node's functions are ordinary ones, and packages call some of them with `new`.
const MODULES = 'child_process crypto dgram fs http http2 https net readline tls vm zlib'.split(' ');
const FACTORY = /^(?:create|connect$|request$|get$|spawn$|fork$|watch$|randomBytes$)/;

function acceptsNew(value) {
  try {
    Reflect.construct(Object, [], value);
    return true;
  } catch {
    return false;
  }
}

for (const name of MODULES) {
  const module = process.getBuiltinModule(name);
  for (const key of Object.keys(module).sort())
    if (FACTORY.test(key)) console.log(name, key, acceptsNew(module[key]));
}
for (const key of Object.keys(Buffer)) console.log(key, acceptsNew(Buffer[key]));
console.log(new Buffer.allocUnsafe(3).length, new Buffer.allocUnsafeSlow(20_000).length);

const { createServer, Server } = process.getBuiltinModule('http');
console.log(new createServer() instanceof Server);
