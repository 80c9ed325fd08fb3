const { createSocket } = require('node:dgram');
const { tracingChannel } = require('node:diagnostics_channel');
const { once } = require('node:events');
const fs = require('node:fs');
const { tmpdir } = require('node:os');
const tls = require('node:tls');
const { getCallSites } = require('node:util');
const vm = require('node:vm');

async function show(name, action) {
  try {
    console.log(name, await action());
  } catch (error) {
    console.log(name, error.code ?? error.name);
  }
}

async function main() {
  const folder = fs.mkdtempSync(`${tmpdir()}/edges-`);
  const at = (name) => `${folder}/${name}`;
  fs.mkdirSync(at('from'));
  fs.writeFileSync(at('from/file'), 'text');
  fs.symlinkSync(at('from/file'), at('from/link'));
  fs.symlinkSync(at('from'), at('alias'));
  for (const name of ['a copy', 'a second copy'])
    await show(name, () => fs.cpSync(at('from'), at('to'), { recursive: true }));
  await show('a copy into itself', () => fs.cpSync(at('from'), at('alias/inner'), { recursive: true }));
  fs.mkdirSync(at('empty'));
  await show('a copy over a folder', () =>
    fs.promises.cp(at('from'), at('empty'), { recursive: true, force: false, errorOnExist: true }),
  );
  await show('the stream of a closed file', async () => {
    const file = await fs.promises.open(at('from/file'));
    const reader = file.readableWebStream().getReader();
    await file.close();
    return reader.closed;
  });
  process.chdir(at('empty'));
  fs.rmSync(folder, { recursive: true });
  await show('a removed working directory', () => process.cwd());

  await show('a datagram of typed arrays', async () => {
    const socket = createSocket('udp4');
    await new Promise((resolve) => socket.bind(resolve));
    socket.send([new Uint16Array([0x6161]), 'b'], socket.address().port, '127.0.0.1');
    const [message] = await once(socket, 'message');
    socket.close();
    return String(message);
  });
  await show('a traced require', () => {
    const ids = [];
    tracingChannel('module.require').subscribe({ start: ({ id }) => ids.push(id) });
    require('node:path');
    return ids;
  });
  await show("the keys of a context's object", () => Reflect.ownKeys(vm.createContext({ own: 1 })));
  await show('WebAssembly that is turned off', () =>
    vm.runInNewContext(
      'new WebAssembly.Module(new Uint8Array([0, 97, 115, 109, 1, 0, 0, 0]))',
      {},
      { contextCodeGeneration: { wasm: false } },
    ),
  );
  await show('text as an authority', () => tls.setDefaultCACertificates(['text']));
  await show('a call site', () => getCallSites()[0].scriptName === __filename);
  await show('a negative delay', async () => {
    setTimeout(() => {}, -1);
    return (await once(process, 'warning'))[0].name;
  });
  await show('a rejection without an error', async () => {
    void Promise.reject(null);
    return (await once(process, 'uncaughtException'))[0].name;
  });
}

void main();
