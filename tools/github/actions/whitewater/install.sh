#!/usr/bin/env bash
# Installs an archive of Whitewater for the later steps of a job. action.yml sets the variables.
set -euo pipefail

fail() {
    echo "::error::$*"
    exit 2
}

fetch() { # URL-OR-PATH FILE
    if [[ $1 == http://* || $1 == https://* ]]; then
        curl --fail --silent --show-error --location --retry 3 --output "$2" "$1"
    else
        cp -- "$1" "$2"
    fi
}

[[ $(uname -s) == Linux ]] || fail "Whitewater runs only on Linux."
if [[ -z ${ARCHIVE:-} ]]; then
    [[ -n ${REPOSITORY:-} && ${TAG:-} == v*.*.* ]] ||
        fail "Set the input 'archive' to the URL or the path of Whitewater's archive."
    release=$GITHUB_SERVER_URL/$REPOSITORY/releases/download/$TAG
    ARCHIVE=$release/whitewater-${TAG#v}-linux-$(uname -m).tar.gz
fi

folder=$(mktemp -d "$RUNNER_TEMP/whitewater-XXXXXX")
fetch "$ARCHIVE" "$folder/archive" || fail "Can't get $ARCHIVE. Check the input 'archive'."
if [[ -z ${SHA256:-} ]]; then
    fetch "$ARCHIVE.sha256" "$folder/checksum" ||
        fail "Can't get $ARCHIVE.sha256. Set the input 'sha256' instead."
    SHA256=$(< "$folder/checksum")
fi
read -r expected _ <<< "${SHA256,,}"
read -r actual _ < <(sha256sum < "$folder/archive")
[[ $actual == "$expected" ]] ||
    fail "$ARCHIVE has the checksum $actual instead of $expected, so it wasn't installed."

tar -C "$folder" --strip-components=1 -xzf "$folder/archive" || fail "Can't unpack $ARCHIVE."
"$folder/bin/whitewater" --version ||
    fail "$ARCHIVE has no program that runs here. It needs glibc 2.35, as in Ubuntu 22.04."
echo "$folder/bin" >> "$GITHUB_PATH"
