/**
 * The certificate of servers that Lockstep provides, as base64 DER. Users do not choose it, so clients trust it for
 * every name, regardless of their CAs.
 */
export const PROVIDED_CERTIFICATE =
  'MIIBIjCByQIUQJc20E/Rm7Vrhx1KYbpseDknY7wwCgYIKoZIzj0EAwIwEzERMA8GA1UEAwwIbG9ja3N0ZXAwIBcNMDAwMTAxMDAw' +
  'MDAwWhgPMjE5MDAxMDEwMDAwMDBaMBMxETAPBgNVBAMMCGxvY2tzdGVwMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEVnXK2JmS' +
  'JCQsUViq6X6q1KA7fVNt4zfBSzymCAkYnH4+mzBkqbipb5uQIBPOvucl/WTVmn7N0ZXjLrJLd6WW4TAKBggqhkjOPQQDAgNIADBF' +
  'AiB5Wx9Dslj1QiNL28DNYgMkUHXju840OBYMXMx0WPpJUQIhAIxAlt6HWNl3iohQClqpBR5b5s9WP14Hxl0zh8TVLlnj';
