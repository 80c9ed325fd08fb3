interface Entry {
  readonly module: string;
  readonly name: string;
}

const { Module } = Reflect.get(globalThis, 'WebAssembly') as {
  readonly Module: (new (bytes: Uint8Array, options: object) => object) &
    Record<'imports' | 'exports', (module: object) => readonly Entry[]>;
};

/** The options with which Node compiles an imported module. */
const OPTIONS = { builtins: ['js-string'], importedStringConstants: 'wasm:js/string-constants' };

/**
 * Returns an ES module that stands for an imported `.wasm` file: it imports what the binary needs, instantiates it,
 * and exports its exports. As in Node, an exported global becomes its value.
 *
 * @throws {WebAssembly.CompileError}
 */
export function wasmModuleText(bytes: Buffer): string {
  const compiled = new Module(bytes, OPTIONS);
  const specifiers = [...new Set(Module.imports(compiled).map(({ module }) => JSON.stringify(module)))];
  const names = Module.exports(compiled).map(({ name }) => JSON.stringify(name));
  return [
    ...specifiers.map((specifier, at) => `import * as import${at} from ${specifier};`),
    `const bytes = Buffer.from('${bytes.toString('base64')}', 'base64');`,
    `const imports = { ${specifiers.map((specifier, at) => `[${specifier}]: import${at}`).join()} };`,
    `const instance = new WebAssembly.Instance(new WebAssembly.Module(bytes, ${JSON.stringify(OPTIONS)}), imports);`,
    'const unwrap = (value) => (value instanceof WebAssembly.Global ? value.value : value);',
    ...names.map(
      (name, at) =>
        `const export${at} = unwrap(instance.exports[${name}]); export { export${at} as ${name} };`,
    ),
    'export {};',
  ].join('\n');
}
