#!/bin/sh
# Runs the same Java as Maven does, with the class path that `build` in whitewater.toml has saved.
target=$(dirname "$0")/target
exec "${JAVA_HOME:+$JAVA_HOME/bin/}java" -cp "$target/classes:$(cat "$target/jars")" "$@"
