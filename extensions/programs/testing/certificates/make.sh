#!/usr/bin/env bash
# Makes the certificates of the tests, each with its key in one file: `bash make.sh`. They protect nothing.
set -euo pipefail
cd "$(dirname "$0")"
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT
cat > "$work/ca.conf" <<CONF
[ca]
default_ca = own
[own]
database = $work/index
new_certs_dir = $work
rand_serial = yes
default_md = sha256
policy = any
unique_subject = no
[any]
commonName = supplied
CONF
touch "$work/index"

# certificate NAME SUBJECT FROM TO ISSUER EXTENSION...: dates as YYYYMMDDHHMMSSZ; an issuer `self` signs itself.
certificate() {
  local name=$1 subject=$2 from=$3 to=$4 issuer=$5
  shift 5
  printf '%s\n' "$@" > "$work/extensions"
  openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out "$work/$name.key" 2> /dev/null
  openssl req -new -key "$work/$name.key" -subj "/CN=$subject" -out "$work/request"
  local by=(-selfsign -keyfile "$work/$name.key")
  [[ $issuer == self ]] || by=(-cert "$issuer.pem" -keyfile "$work/$issuer.key")
  openssl ca -batch -notext -config "$work/ca.conf" -in "$work/request" -out "$work/$name.crt" \
    -startdate "$from" -enddate "$to" -extfile "$work/extensions" "${by[@]}" 2> /dev/null
  cat "$work/$name.crt" "$work/$name.key" > "$name.pem"
}

early=20000101000000Z
late=21900101000000Z
authority='basicConstraints=critical,CA:TRUE'
names='subjectAltName=DNS:server,DNS:localhost,IP:127.0.0.1'
certificate authority 'Test authority' $early $late self "$authority"
certificate intermediate 'Test intermediate' $early $late authority "$authority"
certificate server server $early $late authority "$names"
certificate chained server $early $late intermediate "$names"
certificate other other $early $late authority 'subjectAltName=DNS:other.example,DNS:*.wild.example'
certificate expired server $early 20010101000000Z authority "$names"
certificate future server 21800101000000Z $late authority "$names"
certificate alone server $early $late self "$names"
certificate client ann $early $late authority 'extendedKeyUsage=clientAuth'
# Ends a minute after the start of each run, which is at noon.
certificate short server $early 20260101120100Z authority "$names"

# The authority takes the server's certificate back.
signer=(-config "$work/ca.conf" -cert authority.pem -keyfile authority.pem)
openssl ca "${signer[@]}" -revoke server.pem 2> /dev/null
openssl ca "${signer[@]}" -gencrl -crl_lastupdate $early -crl_nextupdate $late -out revoked.pem 2> /dev/null

# Chains with constraints, and revocation lists that are not valid. A chain's file ends with its intermediate CA.
cd constrained
: > "$work/index"
certificate forger 'Strict authority' $early $late self "$authority"
certificate strict 'Strict authority' $early $late self "$authority,pathlen:0"
certificate below 'Too deep' $early $late strict "$authority"
certificate naming 'Naming authority' $early $late self "$authority" 'nameConstraints=permitted;DNS:.example'
certificate within server $early $late strict "$names"
certificate too-long server $early $late below "$names"
certificate named server $early $late naming "$names"
cat "$work/below.crt" >> too-long.pem
cat "$work/strict.crt" "$work/naming.crt" > trusted.pem

# list NAME ISSUER FROM TO
list() {
  openssl ca -config "$work/ca.conf" -cert "$2.pem" -keyfile "$2.pem" -gencrl -crl_lastupdate "$3" -crl_nextupdate "$4" \
    -out "$1.crl" 2> /dev/null
}
list current strict $early $late
list expired strict $early 20010101000000Z
list future strict 21800101000000Z $late
list forged forger $early $late
rm forger.pem strict.pem below.pem naming.pem
