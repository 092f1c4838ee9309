#!/bin/sh
# Runs a throwaway etcd cluster of three servers on 127.0.0.1.
#
# Usage: sh etcd-cluster.sh start|stop
#
# Data, logs, and process IDs go in a private temporary directory, which
# ./etcd-cluster links to. Stopping the cluster deletes both.
set -eu

link=etcd-cluster
peers=s1=http://127.0.0.1:23801,s2=http://127.0.0.1:23802,s3=http://127.0.0.1:23803
# Long enough to watch an election, and to keep a busy laptop from causing one.
election_timeout_ms=5000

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
    pkill "-$1" -U "$(id -u)" -f "etcd --data-dir .*/${dir##*/}/"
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
    for program in etcd etcdctl curl pkill; do need "$program"; done
    for port in 23791 23792 23793 23801 23802 23803; do need_port "$port"; done

    trap 'exit 1' HUP INT TERM
    dir=$(mktemp -d "${TMPDIR:-/tmp}/$link.XXXXXX")
    trap clean_up EXIT
    ln -s "$dir" "$link"

    # env -i keeps out any settings that are meant for another cluster.
    for n in 1 2 3; do
        client=127.0.0.1:2379$n
        peer=127.0.0.1:2380$n
        nohup env -i PATH="$PATH" etcd --data-dir "$dir/s$n" --name "s$n" \
            --listen-client-urls "http://$client" --advertise-client-urls "http://$client" \
            --listen-peer-urls "http://$peer" --initial-advertise-peer-urls "http://$peer" \
            --initial-cluster "$peers" --election-timeout "$election_timeout_ms" \
            >"$dir/s$n.log" 2>&1 &
        echo $! >"$dir/$client.pid"
    done
    for n in 1 2 3; do
        wait_for env -i PATH="$PATH" etcdctl --endpoints "127.0.0.1:2379$n" endpoint health
    done

    trap - EXIT
    echo "etcd is ready on ports 23791, 23792, and 23793."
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
