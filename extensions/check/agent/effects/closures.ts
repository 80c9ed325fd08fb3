import { Session } from 'node:inspector';
import type { Runtime } from 'node:inspector';
import { isUserFile } from '../stacks.ts';

/** The global variable through which the inspector finds the object that passes values to and from it. */
const HANDOVER = '__lockstepHandover';

/** A scope of a function, as V8 shows it to a debugger. Its object has the values that the variables have now. */
interface Scope {
  readonly description: string;
  readonly object: Readonly<Record<string, unknown>>;
}

/** Reads the variables that functions close over, as a debugger does. A session in the same thread responds synchronously. */
export class Closures {
  private readonly session = new Session();
  private readonly handover: { value?: unknown } = {};
  private handoverId = '';
  /** Whether each script is the user's own, by its id. */
  private readonly scripts = new Map<string, boolean>();
  private readonly authors = new WeakMap<object, boolean>();

  /** Whether a function has been written by the user, and is no part of Node or of a package. */
  isUsers(code: object): boolean {
    let isUsers = this.authors.get(code);
    if (isUsers === undefined) {
      const location = this.internal(code, '[[FunctionLocation]]')?.value as { scriptId: string } | undefined;
      if (location !== undefined && !this.scripts.has(location.scriptId)) this.readScripts(location.scriptId);
      isUsers = location !== undefined && this.scripts.get(location.scriptId) === true;
      this.authors.set(code, isUsers);
    }
    return isUsers;
  }

  /** Returns the variables that a function names, apart from its own and the global ones. */
  variablesOf(code: object): ReadonlyMap<string, unknown> {
    const objectId = this.internal(code, '[[Scopes]]')?.objectId;
    if (objectId === undefined) return new Map();
    this.session.post('Runtime.callFunctionOn', {
      objectId: this.handoverId,
      functionDeclaration: 'function (value) { this.value = value; }',
      arguments: [{ objectId }],
    });
    const scopes = Array.from((this.handover.value ?? []) as ArrayLike<Scope>);
    const names = new Set(Function.prototype.toString.call(code).match(/[\p{ID_Continue}$]+/gu));
    // An inner scope comes last, so that it hides the outer ones.
    return new Map(
      scopes
        .toReversed()
        .flatMap(({ description, object }) => (description === 'Global' ? [] : Object.entries(object)))
        .filter(([name]) => names.has(name)),
    );
  }

  private internal(code: object, name: string): Runtime.RemoteObject | undefined {
    if (this.handoverId === '') this.connect();
    let found: Runtime.RemoteObject | undefined;
    const objectGroup = HANDOVER;
    this.session.post('Runtime.releaseObjectGroup', { objectGroup });
    this.handover.value = code;
    this.session.post(
      'Runtime.callFunctionOn',
      { objectId: this.handoverId, functionDeclaration: 'function () { return this.value; }', objectGroup },
      (error, called) => {
        const objectId = error === null ? called.result.objectId : undefined;
        if (objectId === undefined) return;
        this.session.post(
          'Runtime.getProperties',
          { objectId, ownProperties: true },
          (failure, properties) => {
            if (failure === null)
              found = properties.internalProperties?.find((each) => each.name === name)?.value;
          },
        );
      },
    );
    this.handover.value = undefined;
    return found;
  }

  private connect(): void {
    this.session.connect();
    Reflect.set(globalThis, HANDOVER, this.handover);
    this.session.post('Runtime.evaluate', { expression: HANDOVER }, (error, evaluated) => {
      if (error === null) this.handoverId = evaluated.result.objectId ?? '';
    });
    Reflect.deleteProperty(globalThis, HANDOVER);
  }

  /** The debugger is enabled only for a moment, because it slows the process down. It does not list every script. */
  private readScripts(wanted: string): void {
    this.scripts.set(wanted, false);
    const session = new Session();
    session.connect();
    session.on('Debugger.scriptParsed', ({ params }) =>
      this.scripts.set(params.scriptId, isUserFile(params.url)),
    );
    session.post('Debugger.enable');
    session.disconnect();
  }
}
