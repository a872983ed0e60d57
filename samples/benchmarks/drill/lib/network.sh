# Each host is a network namespace with two interfaces: "data" for gossip and calls, and "admin" for Prometheus and the player.
# The namespace "hub" has a bridge for each. Nothing is connected to the network of the machine.

HOSTS=(shop-1 shop-2 books-1 books-2 books-3 books-4 books-5 books-6 job-1)
declare -A ADDRESS ADMIN_ADDRESS
for index in "${!HOSTS[@]}"; do
  ADDRESS[${HOSTS[index]}]=10.77.$DRILL.$((11 + index))
  ADMIN_ADDRESS[${HOSTS[index]}]=10.78.$DRILL.$((11 + index))
done

namespace() { echo "gossip-drill-$DRILL$SLOT-$1"; }
exists() { [[ -e /run/netns/$(namespace "$1") ]]; }
on() { nsenter "--net=/run/netns/$(namespace "$1")" "${@:2}"; } # HOST COMMAND...
http() { on hub curl --silent --show-error --noproxy '*' --max-time 5 "$@"; }

create_network() {
  local host
  for host in hub "${HOSTS[@]}"; do
    ip netns add "$(namespace "$host")"
    on "$host" ip link set lo up
  done
  on hub ip link add data up type bridge
  on hub ip link add name admin up type bridge
  on hub ip address add "10.78.$DRILL.1/24" dev admin
  for host in "${HOSTS[@]}"; do
    connect "$host" data "${ADDRESS[$host]}"
    connect "$host" admin "${ADMIN_ADDRESS[$host]}"
  done
}

connect() { # HOST BRIDGE ADDRESS
  on hub ip link add "$2-$1" master "$2" up type veth peer name "$2" netns "$(namespace "$1")"
  on "$1" ip address add "$3/24" dev "$2"
  on "$1" ip link set dev "$2" up
}

# Filters at the receiver, so that the sender gets no error from its own kernel.
firewall() { # HOST RULE
  on "$1" nft "add table ip drill
    add chain ip drill input { type filter hook input priority 0; }
    add rule ip drill input iifname data $2"
}

cut_off() { # HOST...: from all other hosts
  local inside outside
  for inside; do
    for outside in "${CLUSTER[@]}"; do
      [[ " $* " != *" $outside "* ]] || continue
      firewall "$inside" "ip saddr ${ADDRESS[$outside]} drop"
      firewall "$outside" "ip saddr ${ADDRESS[$inside]} drop"
    done
  done
}

open_firewalls() {
  local host
  for host in "${HOSTS[@]}"; do on "$host" nft flush ruleset; done
}
