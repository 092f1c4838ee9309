#!/bin/sh
# Runs a throwaway PostgreSQL primary and standby. They listen only on private
# Unix sockets, so their port numbers can't clash with another server's.
#
# Usage: sh postgres-cluster.sh start|stop
#
# Data, logs, and process IDs go in a private temporary directory, which
# ./postgres-cluster links to. Stopping the cluster deletes both.
set -eu

link=postgres-cluster
primary_port=25432
standby_port=25433

# Debian keeps the server's programs off the PATH. Set PG_BIN to use others.
for bin in /usr/lib/postgresql/*/bin ${PG_BIN:+"$PG_BIN"}; do
    if [ -x "$bin/initdb" ]; then PATH=$bin:$PATH; fi
done

fail() {
    echo "$*" >&2
    exit 1
}

need() {
    command -v "$1" >/dev/null || fail "Can't find $1. Install it, and check your PATH."
}

# Runs a program without any PG* settings that are meant for another server.
run() {
    env -i PATH="$PATH" LC_ALL=C PGHOST="$dir" PGPORT="$primary_port" PGUSER=postgres "$@"
}

start_server() {
    run pg_ctl start -s -D "$dir/$1" -l "$dir/$1.log" -o "-p $2" || fail "$(cat "$dir/$1.log")"
}

is_replicating() {
    run psql -XAtc 'SELECT state FROM pg_stat_replication' | grep -q streaming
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
    pkill "-$1" -U "$(id -u)" -f "postgres -D .*/${dir##*/}/"
}

clean_up() {
    trap '' HUP INT TERM
    # QUIT makes a server stop its children and free its shared memory.
    while signal_servers QUIT; do sleep 1; done
    rm -rf "$dir"
    rm -f "$link"
}

start() {
    if [ -e "$link" ] || [ -L "$link" ]; then
        fail "./$link already exists. To stop an earlier cluster, run: sh $0 stop"
    fi
    for program in initdb pg_ctl pg_basebackup psql pkill; do need "$program"; done
    [ "$(id -u)" -ne 0 ] || fail "PostgreSQL won't run as root. Use an ordinary account."

    trap 'exit 1' HUP INT TERM
    dir=$(mktemp -d "${TMPDIR:-/tmp}/$link.XXXXXX")
    trap clean_up EXIT
    ln -s "$dir" "$link"

    run initdb -D "$dir/primary" -U postgres -A trust -E UTF8 --no-sync >"$dir/initdb.log"
    cat >>"$dir/primary/postgresql.conf" <<END
listen_addresses = ''
unix_socket_directories = '$dir'
# Commits wait for the standby only in a session that raises synchronous_commit.
synchronous_standby_names = '*'
synchronous_commit = local
END
    start_server primary "$primary_port"

    run pg_basebackup -D "$dir/standby" --write-recovery-conf --checkpoint=fast --no-sync
    start_server standby "$standby_port"
    wait_for is_replicating

    trap - EXIT
    echo "PostgreSQL is ready: primary on port $primary_port, standby on $standby_port."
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
