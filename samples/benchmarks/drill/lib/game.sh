# The game: each trouble once, in random order.

GAME=$DIR/game

up() {
  down
  install_cluster
  start_cluster
  rm -rf "$GAME"
  mkdir "$GAME"
  trouble_names | shuf >"$GAME/remaining"
  touch "$GAME/results"
  stage_next
  hosts
}

next() {
  [[ -e $GAME/remaining ]] || fail "Begin with: drill up"
  [[ ! -e $GAME/open ]] || fail "First: drill answer TEXT"
  [[ -s $GAME/remaining ]] || fail "That was the last trouble. See: drill results"
  await_staging
  if [[ ! -e $GAME/staged ]]; then
    cat "$GAME/staging.log" >&2
    stage_next
    fail "The next cluster has not started. Try again."
  fi
  stop_cluster
  use_slot "$(other_slot)"
  echo "$SLOT" >"$DIR/slot"
  sed -i 1d "$GAME/remaining"
  stage_next
  load_trouble
  cause
  echo "$EPOCHSECONDS $CAUSE" >"$GAME/open"
  echo "Trouble $(round) of $(trouble_names | wc -l): \"Something is wrong with books, or will be within a minute.\" What, and where?"
}

stage_next() {
  local name
  read -r name <"$GAME/remaining" || return 0
  rm -f "$GAME/staged"
  touch "$GAME/staging"
  (
    trap 'rm -f "$GAME/staging"' EXIT
    use_slot "$(other_slot)"
    stage_trouble "$name"
    touch "$GAME/staged"
  ) >"$GAME/staging.log" 2>&1 </dev/null &
}

await_staging() { (await 180 test ! -e "$GAME/staging") || rm -f "$GAME/staging"; }

round() { echo $(($(wc -l <"$GAME/results") + 1)); }

answer() { # TEXT...
  local since cause text=$*
  [[ -e $GAME/open ]] || fail "No trouble waits for an answer. See: drill next"
  read -r since cause <"$GAME/open"
  local seconds=$((EPOCHSECONDS - since))
  echo "| $(round) | $cause | ${text//[|$'\n']/ } | $seconds |" >>"$GAME/results"
  rm "$GAME/open"
  echo "After $seconds s. The cause: $cause."
}

results() {
  [[ -d $GAME ]] || fail "Begin with: drill up"
  printf '| | cause | answer | seconds |\n|---|---|---|---|\n'
  cat "$GAME/results"
}
