import { createHash } from 'node:crypto';
import { blockedText } from '../outside-effects.ts';
import type { Substitute } from '../outside-effects.ts';
import { encodeStrings, stringsIn } from './redis-subscribers.ts';

/** The commands that act on the whole server, on another database or on other clients, or whose code is not seen. */
const BLOCKED =
  /^(?:(?:bgrewriteaof|bgsave|save|shutdown|debug|pfdebug|failover|replicaof|slaveof|replconf|p?sync|swapdb|move|migrate|fcall|sentinel)(?= )|acl (?:setuser|deluser|load|save|log)|client (?:kill|pause|unpause|unblock)|cluster (?!info|nodes|slots|shards|keyslot|myid|myshardid|links|help|count|getkeysinslot|replicas|slaves)[\w-]+|config (?:set|rewrite|resetstat)|function (?:load|delete|restore|flush|kill)|latency reset|memory purge|module (?:load|loadex|unload)|script (?:flush|kill|debug)|slowlog reset)(?= )/i;
/** Matches a script that names such a command, or computes the name of one. */
const UNSURE_SCRIPT =
  /publish|flushall|swapdb|['"](?:move|select)['"]|redis\s*(?:\[|\.p?call\b(?!\s*\(\s*(['"])[\w.]+\1\s*[,)]))/i;
/** Shadows the object `redis` in a script. It is one line, so that errors keep their line numbers. */
const SCRIPT_PRELUDE = `local redis = (function(real)
  local function confined(call) return function(name, ...)
    local verb = string.lower(name)
    if verb == 'publish' or verb == 'spublish' then return 0 end
    if verb == 'flushall' or verb == 'swapdb' or verb == 'move' or verb == 'select' then
      return call('Lockstep_blocks_' .. verb .. '_during_experiments') end
    return call(name, ...)
  end end
  return setmetatable({ call = confined(real.call), pcall = confined(real.pcall) }, { __index = real })
end)(redis); `.replace(/\n\s*/g, ' ');
/** Returns the number of a channel's subscribers, as PUBLISH does. */
const COUNT_SUBSCRIBERS = "return redis.call('PUBSUB', ARGV[1], ARGV[2])[2]";

/** The scripts that the tests have sent to a server, by their SHA-1 digests. */
export type Scripts = Map<string, string>;

/** Keeps the commands of experiments on one connection from acting outside their database. */
export class RedisConfinement {
  private readonly scripts: Scripts;
  private readonly deliver: (publication: readonly string[]) => void;
  private readonly isDisposable: boolean;
  /** The publications since MULTI; null outside a transaction. */
  private queued: (readonly string[])[] | null = null;

  /** `deliver` passes the arguments of a PUBLISH to the subscribers among the tests. */
  constructor(scripts: Scripts, deliver: RedisConfinement['deliver'], isDisposable: boolean) {
    this.scripts = scripts;
    this.deliver = deliver;
    this.isDisposable = isDisposable;
  }

  /** Learns the script in any command of the tests, because an experiment may call it by its digest. */
  observe(unit: Buffer): void {
    if (!/^\*\d+\r\n\$\d\r\n(?:eval|script)\r/i.test(unit.toString('latin1', 0, 24))) return;
    const [verb = '', first = '', second = ''] = stringsIn(unit);
    const script = /^eval$/i.test(verb) ? first : second;
    this.scripts.set(createHash('sha1').update(script, 'latin1').digest('hex'), script);
  }

  confine(unit: Buffer): Substitute | null {
    const [name = '', ...args] = stringsIn(unit);
    const verb = name.toUpperCase();
    const [first = '', ...rest] = args;
    const blocked = this.blockedBy(verb, args);
    if (blocked !== undefined) return { blocked, bytes: encodeStrings([blockedText(blocked)]) };
    switch (verb) {
      case 'MULTI':
        this.queued = [];
        return null;
      case 'EXEC':
      case 'DISCARD':
        if (verb === 'EXEC') for (const publication of this.queued ?? []) this.deliver(publication);
        this.queued = null;
        return null;
      case 'PUBLISH':
      case 'SPUBLISH': {
        if (args.length !== 2) return null;
        if (this.queued === null) this.deliver([verb, ...args]);
        else this.queued.push([verb, ...args]);
        const query = verb === 'PUBLISH' ? 'NUMSUB' : 'SHARDNUMSUB';
        return { bytes: encodeStrings(['EVAL', COUNT_SUBSCRIBERS, '0', query, first]) };
      }
      case 'EVAL':
        this.observe(unit);
        return confineScript(first, rest);
      case 'EVALSHA': {
        const script = this.scripts.get(first.toLowerCase());
        // The server does not know this digest either, so the client sends the script's text.
        if (script === undefined) return { bytes: encodeStrings([verb, '0'.repeat(40), ...rest]) };
        return confineScript(script, rest);
      }
      default:
        return null;
    }
  }

  /** With copies, FLUSHALL is rewritten so that it empties only those. */
  private blockedBy(verb: string, args: readonly string[]): string | undefined {
    if (verb === 'FLUSHALL' && this.isDisposable) return verb;
    if (verb === 'COPY' && args.slice(2).some((option) => /^db$/i.test(option))) return 'COPY with DB';
    return outsideEffectOf(verb, args[0]);
  }
}

/** Names a command whose effect may be outside its database, given its first argument. */
export function outsideEffectOf(verb: string, first = ''): string | undefined {
  return BLOCKED.exec(`${verb} ${first.slice(0, 40)} `)?.[0].toUpperCase();
}

function confineScript(script: string, args: readonly string[]): Substitute | null {
  if (!UNSURE_SCRIPT.test(script)) return null;
  const [flags = ''] = /^#!.*\n/.exec(script) ?? [];
  return { bytes: encodeStrings(['EVAL', flags + SCRIPT_PRELUDE + script.slice(flags.length), ...args]) };
}
