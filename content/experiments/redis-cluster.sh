#!/bin/sh
# Runs a throwaway Redis primary and two replicas on 127.0.0.1.
#
# Usage: sh redis-cluster.sh start|stop
#
# Data, logs, and process IDs go in a private temporary directory, which
# ./redis-cluster links to. Stopping the cluster deletes both.
set -eu

link=redis-cluster
primary_port=26390

fail() {
    echo "$*" >&2
    exit 1
}

need() {
    command -v "$1" >/dev/null || fail "Can't find $1. Install it, and check your PATH."
}

# This connects without sending anything. Status 7 means that nobody is listening.
need_port() {
    status=0
    curl -qs --noproxy '*' -m 3 "telnet://127.0.0.1:$1" </dev/null >/dev/null || status=$?
    [ "$status" -eq 7 ] || fail "Port $1 is in use. Free it, and try again."
}

start_server() {
    name=$1
    shift
    nohup redis-server --dir "$dir" --dbfilename "$name.rdb" --save '' --bind 127.0.0.1 \
        --set-proc-title no --repl-diskless-sync no "$@" >"$dir/$name.log" 2>&1 &
    echo $! >"$dir/$name.pid"
}

is_replicating() {
    redis-cli -p "$1" INFO replication | grep -q master_link_status:up
}

wait_for() {
    deadline=$(($(date +%s) + 120))
    until "$@" >/dev/null 2>&1; do
        if [ "$(date +%s)" -ge "$deadline" ]; then
            tail -n 5 "$dir"/*.log >&2
            fail "Timed out waiting for: $*"
        fi
        sleep 1
    done
}

# Process IDs get reused, so recognize our servers by the directory's random name.
signal_servers() {
    pkill "-$1" -U "$(id -u)" -f "redis-server .*/${dir##*/}"
}

clean_up() {
    trap '' HUP INT TERM
    while signal_servers KILL; do sleep 1; done
    rm -rf "$dir"
    rm -f "$link"
}

start() {
    if [ -e "$link" ] || [ -L "$link" ]; then
        fail "./$link already exists. To stop an earlier cluster, run: sh $0 stop"
    fi
    for program in redis-server redis-cli curl pkill; do need "$program"; done
    for port in "$primary_port" 26391 26392; do need_port "$port"; done

    trap 'exit 1' HUP INT TERM
    dir=$(mktemp -d "${TMPDIR:-/tmp}/$link.XXXXXX")
    trap clean_up EXIT
    ln -s "$dir" "$link"

    start_server primary --port "$primary_port"
    start_server a --port 26391 --replicaof 127.0.0.1 "$primary_port"
    start_server b --port 26392 --replicaof 127.0.0.1 "$primary_port"
    wait_for is_replicating 26391
    wait_for is_replicating 26392

    trap - EXIT
    echo "Redis is ready: primary on port $primary_port, replicas on 26391 and 26392."
}

stop() {
    dir=$(readlink "$link") || fail "No cluster was started from this directory."
    case $dir in
        */"$link".??????) clean_up ;;
        *) fail "./$link wasn't made by this script." ;;
    esac
    echo "Stopped the cluster and deleted its data."
}

case ${1:-} in
    start) start ;;
    stop) stop ;;
    *) fail "Usage: sh $0 start|stop" ;;
esac
