import type { ApiTable } from './table-types.ts';

/** The objects of the JavaScript engine. */
export const LANGUAGE: ApiTable = {
  'globalThis.Object': {
    pure: `assign create entries freeze fromEntries getOwnPropertyDescriptor getOwnPropertyDescriptors
      getOwnPropertyNames getOwnPropertySymbols getPrototypeOf groupBy hasOwn is isExtensible isFrozen
      isSealed keys preventExtensions seal setPrototypeOf values`,
    simulated: 'defineProperties defineProperty',
  },
  'globalThis.Object.prototype': {
    pure: 'hasOwnProperty isPrototypeOf propertyIsEnumerable toLocaleString toString valueOf',
  },
  'globalThis.Function.prototype': { pure: 'apply bind call toString' },
  'globalThis.Array': { pure: 'from fromAsync isArray of' },
  'globalThis.Array.prototype': {
    pure: `[Symbol.iterator] at concat copyWithin entries every fill filter find findIndex findLast
      findLastIndex flat flatMap forEach includes indexOf join keys lastIndexOf length map pop push reduce
      reduceRight reverse shift slice some sort splice toLocaleString toReversed toSorted toSpliced toString
      unshift values with`,
  },
  'globalThis.Number': { pure: 'NaN isFinite isInteger isNaN isSafeInteger parseFloat parseInt' },
  'globalThis.Number.prototype': {
    pure: 'toExponential toFixed toPrecision toString valueOf',
    simulated: 'toLocaleString',
  },
  'globalThis.Boolean.prototype': { pure: 'toString valueOf' },
  'globalThis.String': { pure: 'fromCharCode fromCodePoint raw' },
  'globalThis.String.prototype': {
    pure: `[Symbol.iterator] anchor at big blink bold charAt charCodeAt codePointAt concat endsWith fixed
      fontcolor fontsize includes indexOf isWellFormed italics lastIndexOf length link match matchAll
      normalize padEnd padStart repeat replace replaceAll search slice small split startsWith strike sub
      substr substring sup toLowerCase toString toUpperCase toWellFormed trim trimEnd trimLeft trimRight
      trimStart valueOf`,
    simulated: 'localeCompare toLocaleLowerCase toLocaleUpperCase',
  },
  'globalThis.Symbol': {
    pure: `asyncDispose asyncIterator dispose for hasInstance isConcatSpreadable iterator keyFor match
      matchAll replace search species split toPrimitive toStringTag unscopables`,
  },
  'globalThis.Symbol.prototype': { pure: 'description toString valueOf' },
  'globalThis.Date': { simulated: 'UTC now parse' },
  'globalThis.Date.prototype': {
    pure: `getTime getUTCDate getUTCDay getUTCFullYear getUTCHours getUTCMilliseconds getUTCMinutes
      getUTCMonth getUTCSeconds setTime setUTCDate setUTCFullYear setUTCHours setUTCMilliseconds
      setUTCMinutes setUTCMonth setUTCSeconds setYear toGMTString toISOString toJSON toTemporalInstant
      toUTCString valueOf`,
    simulated: `getDate getDay getFullYear getHours getMilliseconds getMinutes getMonth getSeconds
      getTimezoneOffset getYear setDate setFullYear setHours setMilliseconds setMinutes setMonth setSeconds
      toDateString toLocaleDateString toLocaleString toLocaleTimeString toString toTimeString`,
  },
  'globalThis.Promise': { pure: 'all allSettled any race reject resolve try withResolvers' },
  'globalThis.Promise.prototype': { pure: 'catch finally then' },
  'globalThis.RegExp': { pure: 'escape input lastMatch lastParen leftContext rightContext' },
  'globalThis.RegExp.prototype': {
    pure: `compile dotAll exec flags global hasIndices ignoreCase multiline source sticky test toString
      unicode unicodeSets`,
  },
  'globalThis.Error': { pure: 'captureStackTrace isError stackTraceLimit' },
  'globalThis.Error.prototype': { pure: 'message name toString' },
  'globalThis.AggregateError.prototype': { pure: 'message name' },
  'globalThis.EvalError.prototype': { pure: 'message name' },
  'globalThis.RangeError.prototype': { pure: 'message name' },
  'globalThis.ReferenceError.prototype': { pure: 'message name' },
  'globalThis.SyntaxError.prototype': { pure: 'message name' },
  'globalThis.TypeError.prototype': { pure: 'message name' },
  'globalThis.URIError.prototype': { pure: 'message name' },
  'globalThis.JSON': { pure: 'isRawJSON parse rawJSON stringify' },
  'globalThis.Math': {
    pure: `abs acos acosh asin asinh atan atan2 atanh cbrt ceil clz32 cos cosh exp expm1 f16round floor
      fround hypot imul log log10 log1p log2 max min pow round sign sin sinh sqrt tan tanh trunc`,
    simulated: 'random',
  },
  'globalThis.Intl': {
    pure: 'Locale getCanonicalLocales supportedValuesOf',
    simulated: `Collator DateTimeFormat DisplayNames DurationFormat ListFormat NumberFormat PluralRules
      RelativeTimeFormat Segmenter`,
  },
  'globalThis.Intl.DateTimeFormat': { pure: 'supportedLocalesOf' },
  'globalThis.Intl.DateTimeFormat.prototype': {
    pure: 'format formatRange formatRangeToParts formatToParts resolvedOptions',
  },
  'globalThis.Intl.NumberFormat': { pure: 'supportedLocalesOf' },
  'globalThis.Intl.NumberFormat.prototype': {
    pure: 'format formatRange formatRangeToParts formatToParts resolvedOptions',
  },
  'globalThis.Intl.Collator': { pure: 'supportedLocalesOf' },
  'globalThis.Intl.Collator.prototype': { pure: 'compare resolvedOptions' },
  'globalThis.Intl.PluralRules': { pure: 'supportedLocalesOf' },
  'globalThis.Intl.PluralRules.prototype': { pure: 'resolvedOptions select selectRange' },
  'globalThis.Intl.RelativeTimeFormat': { pure: 'supportedLocalesOf' },
  'globalThis.Intl.RelativeTimeFormat.prototype': { pure: 'format formatToParts resolvedOptions' },
  'globalThis.Intl.ListFormat': { pure: 'supportedLocalesOf' },
  'globalThis.Intl.ListFormat.prototype': { pure: 'format formatToParts resolvedOptions' },
  'globalThis.Intl.Locale.prototype': {
    pure: `baseName calendar caseFirst collation firstDayOfWeek getCalendars
      getCollations getHourCycles getNumberingSystems getTextInfo getTimeZones getWeekInfo hourCycle
      language maximize minimize numberingSystem numeric region script
      toString`,
  },
  'globalThis.Intl.DisplayNames': { pure: 'supportedLocalesOf' },
  'globalThis.Intl.DisplayNames.prototype': { pure: 'of resolvedOptions' },
  'globalThis.Intl.Segmenter': { pure: 'supportedLocalesOf' },
  'globalThis.Intl.Segmenter.prototype': { pure: 'resolvedOptions segment' },
  'globalThis.Intl.DurationFormat': { pure: 'supportedLocalesOf' },
  'globalThis.Intl.DurationFormat.prototype': { pure: 'format formatToParts resolvedOptions' },
  'globalThis.ArrayBuffer': { pure: 'isView' },
  'globalThis.ArrayBuffer.prototype': {
    pure: 'byteLength detached maxByteLength resizable resize slice transfer transferToFixedLength',
  },
  'globalThis.Atomics': {
    pure: 'add and compareExchange exchange isLockFree load or pause store sub xor',
    simulated: 'notify wait',
    refused: 'waitAsync',
  },
  'globalThis.Uint8Array': { pure: 'from fromBase64 fromHex of' },
  'globalThis.Uint8Array.prototype': {
    pure: `[Symbol.iterator] at buffer byteLength byteOffset copyWithin entries every fill filter find
      findIndex findLast findLastIndex forEach includes indexOf join keys lastIndexOf length map reduce
      reduceRight reverse set setFromBase64 setFromHex slice some sort subarray toBase64 toHex toLocaleString
      toReversed toSorted toString values with`,
  },
  'globalThis.DataView.prototype': {
    pure: `buffer byteLength byteOffset getBigInt64 getBigUint64 getFloat16 getFloat32 getFloat64 getInt16
      getInt32 getInt8 getUint16 getUint32 getUint8 setBigInt64 setBigUint64 setFloat16 setFloat32 setFloat64
      setInt16 setInt32 setInt8 setUint16 setUint32 setUint8`,
  },
  'globalThis.Map': { pure: 'groupBy' },
  'globalThis.Map.prototype': {
    pure: `[Symbol.iterator] clear delete entries forEach get getOrInsert getOrInsertComputed has keys set
      size values`,
  },
  'globalThis.BigInt': { pure: 'asIntN asUintN' },
  'globalThis.BigInt.prototype': { pure: 'toString valueOf', simulated: 'toLocaleString' },
  'globalThis.Set.prototype': {
    pure: `[Symbol.iterator] add clear delete difference entries forEach has intersection isDisjointFrom
      isSubsetOf isSupersetOf keys size symmetricDifference union values`,
  },
  'globalThis.Iterator': { pure: 'concat from' },
  'globalThis.Iterator.prototype': {
    pure: `[Symbol.dispose] [Symbol.iterator] drop every filter find flatMap forEach map reduce some take
      toArray`,
  },
  'globalThis.WeakMap.prototype': { pure: 'delete get getOrInsert getOrInsertComputed has set' },
  'globalThis.WeakSet.prototype': { pure: 'add delete has' },
  'globalThis.Proxy': { pure: 'revocable' },
  'globalThis.Reflect': {
    pure: `apply construct deleteProperty get getOwnPropertyDescriptor getPrototypeOf has isExtensible
      ownKeys preventExtensions set setPrototypeOf`,
    simulated: 'defineProperty',
  },
  'globalThis.FinalizationRegistry.prototype': { simulated: 'register unregister' },
  'globalThis.WeakRef.prototype': { simulated: 'deref' },
  'globalThis.Temporal': {
    pure: `Duration Instant PlainDate PlainDateTime PlainMonthDay PlainTime PlainYearMonth ZonedDateTime`,
    simulated: 'Now',
  },
  'globalThis.Temporal.Now': {
    simulated: 'instant plainDateISO plainDateTimeISO plainTimeISO timeZoneId zonedDateTimeISO',
  },
  'globalThis.Temporal.PlainDate': { pure: 'compare from' },
  'globalThis.Temporal.PlainDate.prototype': {
    pure: `add calendarId day dayOfWeek dayOfYear daysInMonth daysInWeek daysInYear equals era eraYear
      inLeapYear month monthCode monthsInYear since subtract toJSON toPlainDateTime toPlainMonthDay
      toPlainYearMonth toString toZonedDateTime until valueOf weekOfYear with withCalendar year yearOfWeek`,
    simulated: 'toLocaleString',
  },
  'globalThis.Temporal.PlainTime': { pure: 'compare from' },
  'globalThis.Temporal.PlainTime.prototype': {
    pure: `add equals hour microsecond millisecond minute nanosecond round second since subtract toJSON
      toString until valueOf with`,
    simulated: 'toLocaleString',
  },
  'globalThis.Temporal.PlainDateTime': { pure: 'compare from' },
  'globalThis.Temporal.PlainDateTime.prototype': {
    pure: `add calendarId day dayOfWeek dayOfYear daysInMonth daysInWeek daysInYear equals era eraYear hour
      inLeapYear microsecond millisecond minute month monthCode monthsInYear nanosecond round second since
      subtract toJSON toPlainDate toPlainTime toString toZonedDateTime until valueOf weekOfYear with
      withCalendar withPlainTime year yearOfWeek`,
    simulated: 'toLocaleString',
  },
  'globalThis.Temporal.ZonedDateTime': { pure: 'compare from' },
  'globalThis.Temporal.ZonedDateTime.prototype': {
    pure: `add calendarId day dayOfWeek dayOfYear daysInMonth daysInWeek daysInYear epochMilliseconds
      epochNanoseconds equals era eraYear getTimeZoneTransition hour hoursInDay inLeapYear microsecond
      millisecond minute month monthCode monthsInYear nanosecond offset offsetNanoseconds round second since
      startOfDay subtract timeZoneId toInstant toJSON toPlainDate toPlainDateTime toPlainTime toString until
      valueOf weekOfYear with withCalendar withPlainTime withTimeZone year yearOfWeek`,
    simulated: 'toLocaleString',
  },
  'globalThis.Temporal.Duration': { pure: 'compare from' },
  'globalThis.Temporal.Duration.prototype': {
    pure: `abs add blank days hours microseconds milliseconds minutes months nanoseconds negated round
      seconds sign subtract toJSON toString total valueOf weeks with years`,
    simulated: 'toLocaleString',
  },
  'globalThis.Temporal.Instant': { pure: 'compare from fromEpochMilliseconds fromEpochNanoseconds' },
  'globalThis.Temporal.Instant.prototype': {
    pure: `add epochMilliseconds epochNanoseconds equals round since subtract toJSON toString
      toZonedDateTimeISO until valueOf`,
    simulated: 'toLocaleString',
  },
  'globalThis.Temporal.PlainYearMonth': { pure: 'compare from' },
  'globalThis.Temporal.PlainYearMonth.prototype': {
    pure: `add calendarId daysInMonth daysInYear equals era eraYear inLeapYear month monthCode monthsInYear
      since subtract toJSON toPlainDate toString until valueOf with year`,
    simulated: 'toLocaleString',
  },
  'globalThis.Temporal.PlainMonthDay': { pure: 'from' },
  'globalThis.Temporal.PlainMonthDay.prototype': {
    pure: 'calendarId day equals monthCode toJSON toPlainDate toString valueOf with',
    simulated: 'toLocaleString',
  },
  'globalThis.SuppressedError.prototype': { pure: 'message name' },
  'globalThis.DisposableStack.prototype': { pure: '[Symbol.dispose] adopt defer dispose disposed move use' },
  'globalThis.AsyncDisposableStack.prototype': {
    pure: '[Symbol.asyncDispose] adopt defer disposeAsync disposed move use',
  },
  'globalThis.SharedArrayBuffer.prototype': { pure: 'byteLength grow growable maxByteLength slice' },
  'globalThis.WebAssembly': {
    pure: `CompileError Exception Global Instance JSTag LinkError Memory Module RuntimeError SuspendError
      Suspending Table Tag promising validate`,
    simulated: 'compile instantiate',
    refused: 'compileStreaming instantiateStreaming',
  },
  'globalThis.WebAssembly.Module': { pure: 'customSections exports imports' },
  'globalThis.WebAssembly.Instance.prototype': { pure: 'exports' },
  'globalThis.WebAssembly.Table.prototype': { pure: 'get grow length set' },
  'globalThis.WebAssembly.Memory.prototype': { pure: 'buffer grow toFixedLengthBuffer toResizableBuffer' },
  'globalThis.WebAssembly.Global.prototype': { pure: 'value valueOf' },
  'globalThis.WebAssembly.Exception.prototype': { pure: 'getArg is stack' },
  'globalThis.WebAssembly.CompileError.prototype': { pure: 'message name' },
  'globalThis.WebAssembly.LinkError.prototype': { pure: 'message name' },
  'globalThis.WebAssembly.RuntimeError.prototype': { pure: 'message name' },
  'globalThis.WebAssembly.SuspendError.prototype': { pure: 'message name' },
};
