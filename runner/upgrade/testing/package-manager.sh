#!/bin/sh
# A stub of a package manager. It logs its call, and then runs the commands in ENDING.
echo $PLACE $NODE_ENV "${0##*/}" "$@" >> calls
eval "$ENDING"
