import real from 'node:diagnostics_channel';
import type { ChannelListener } from 'node:diagnostics_channel';
import { program, currentProgramOrNull } from '../../runtime/current.ts';
import { ProgramLocal } from '../../runtime/program-local.ts';
import { reportUnsimulated } from '../unsupported/unsupported.ts';

/** The part of a diagnostics channel's interface that the simulator uses. */
interface Channel {
  readonly hasSubscribers: boolean;
  publish(message: unknown): void;
  subscribe(listener: ChannelListener): void;
  unsubscribe(listener: ChannelListener): unknown;
}

/** Channels to which Node itself publishes. */
const BUILT_IN_CHANNELS =
  /^(?:(?:tracing:)?(?:console|http2?|net|udp|undici|fetch)[.:]|(?:child_process|worker_threads)$)/;
/** Matches the channels to which Node publishes, and the simulation does not. */
const SILENT_CHANNELS = /^(?:locks\.request\.|tracing:(?:child_process\.spawn|module\.import):)/;
const RealChannel: unknown = real.Channel;
const OwnChannel = RealChannel as new (name: string | symbol) => Channel;

const TRACING_EVENTS = ['start', 'end', 'asyncStart', 'asyncEnd', 'error'];

/** Node's own channels, cached: a new channel of the same name would replace them in Node's registry. */
const nodeChannels = new Map<string | symbol, Channel>();

/** Returns Node's real diagnostics channel with this name. */
export function channelOfNode(name: string | symbol): Channel {
  const found = nodeChannels.get(name) ?? real.channel(name);
  nodeChannels.set(name, found);
  return found;
}

/** Publishes to one of Node's channels, from simulated code that replaces Node's. */
export function publishTo(name: string, message: object): void {
  const channel = channelOfNode(name);
  if (channel.hasSubscribers) channel.publish(message);
}

/**
 * Subscribes `listener` to one of Node's real diagnostics channels until the run ends. It receives only the
 * messages that are published while the current program's code is running.
 */
export function subscribeTo<M>(name: string | symbol, listener: (message: M) => void): void {
  const owner = program();
  const channel = channelOfNode(name);
  const forward: ChannelListener = (message) => {
    if (currentProgramOrNull() === owner) listener(message as M);
  };
  channel.subscribe(forward);
  const { release } = owner;
  owner.release = () => {
    channel.unsubscribe(forward);
    release?.();
  };
}

const ownChannels = new ProgramLocal(() => new Map<string | symbol, Channel>());

/** Whether the current program has created any channel. */
export function usesChannels(): boolean {
  return ownChannels.get().size > 0;
}

/** Runs an action, and traces it on the current program's tracing channel of this name, if it has that. */
export function traceSync<R>(name: string, context: object, action: () => R): R {
  const channels = ownChannels.get();
  if (channels.size === 0 || !TRACING_EVENTS.some((event) => channels.has(`tracing:${name}:${event}`)))
    return action();
  return (diagnosticsChannelModule() as typeof real).tracingChannel(name).traceSync(action, context);
}

/** Creates the simulated `node:diagnostics_channel`. Its channels are private to one start of a program. */
export function diagnosticsChannelModule(): object {
  const channels = ownChannels.get();
  const createChannel = (name: string | symbol): Channel => {
    const [silent] = SILENT_CHANNELS.exec(String(name)) ?? [];
    if (silent !== undefined)
      reportUnsimulated(`the diagnostics channels ${silent}*`, 'Their subscribers get no messages.');
    // Subscribe first: the program's new channel replaces Node's in the registry.
    if (BUILT_IN_CHANNELS.test(String(name)))
      subscribeTo(name, (message) => {
        if (own.hasSubscribers) own.publish(message);
      });
    const own = new OwnChannel(name);
    channels.set(name, own);
    return own;
  };
  const channel = (name: unknown): Channel => {
    // Node throws for an invalid name.
    if (typeof name !== 'string' && typeof name !== 'symbol') return real.channel(name as string);
    return channels.get(name) ?? createChannel(name);
  };
  /** The channels of a tracing or bounded channel, which Node would look up in its own registry. */
  const channelsOf = (given: unknown): unknown =>
    typeof given === 'string'
      ? Object.fromEntries(TRACING_EVENTS.map((event) => [event, channel(`tracing:${given}:${event}`)]))
      : given;
  const BoundedChannel = new Proxy(
    (Reflect.get(real, 'BoundedChannel') ?? Object) as new (given: unknown) => object,
    {
      construct: (target, [given], type) => Reflect.construct(target, [channelsOf(given)], type) as object,
    },
  );
  return {
    ...real,
    BoundedChannel,
    boundedChannel: (given: unknown) => new BoundedChannel(given),
    channel,
    hasSubscribers: (name: string) => channels.get(name)?.hasSubscribers ?? false,
    subscribe: (name: string, listener: ChannelListener) => channel(name).subscribe(listener),
    unsubscribe: (name: string, listener: ChannelListener) => channel(name).unsubscribe(listener),
    tracingChannel: (given: unknown) =>
      (real.tracingChannel as (channels: unknown) => object)(channelsOf(given)),
  };
}
