# Causes a trouble. Its file in troubles/ can use VICTIM and PARTNER, two random instances of books, and defines:
#   CAUSE       the solution, for the player
#   WITNESS     the host (or a pattern of hosts) whose log must have SENTENCE, a regular expression
#   ALERT       the one alert that must fire, if any; its summary must match NAMED (default: the victim)
#   MAY_FIRE    a regular expression for alerts that fire or not by chance
#   prepare     what happens before the cluster starts
#   cause       what happens when it runs
#   remedy      what the starter tells the operator to do

trouble_names() { basename --suffix=.sh "$HERE"/troubles/*.sh; }

trouble_file() { # NAME
  local file=$HERE/troubles/$1.sh
  [[ $1 =~ ^(extra/)?[a-z0-9-]+$ && -e $file ]] || fail "There is no trouble '$1'. These exist: $(trouble_names | xargs)"
  echo "$file"
}

load_trouble() {
  local name
  read -r name VICTIM PARTNER <"$LIVE/trouble"
  WITNESS=$VICTIM NAMED=$VICTIM ALERT='' MAY_FIRE='' ALERT_SECONDS=150 RECOVERY_SECONDS=150
  prepare() { :; }
  cause() { :; }
  source "$(trouble_file "$name")"
}

stage_trouble() { # NAME: all but its cause
  install_cluster
  echo "$1 $(shuf -n 2 -e books-{2..4} | xargs)" >"$LIVE/trouble"
  load_trouble
  prepare
  start_cluster
}

repeat() { # COMMAND...: in the background, until end_repetition
  touch "$LIVE/repeat"
  (
    trap 'rm -f "$LIVE/repeating"' EXIT
    touch "$LIVE/repeating"
    while [[ -e $LIVE/repeat ]]; do "$@"; done
  ) >/dev/null 2>&1 </dev/null &
}

end_repetition() {
  rm -f "$LIVE/repeat"
  (await 60 test ! -e "$LIVE/repeating") || rm -f "$LIVE/repeating"
}

pause() { # HOST SECONDS
  signal "$1" STOP
  sleep "$2"
  signal "$1" CONT
}
