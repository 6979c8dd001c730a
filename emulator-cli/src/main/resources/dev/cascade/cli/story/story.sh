#!/bin/bash
# The command "story" in a story's script. Each call is one connection to the Director, who says
# when a request must run: a chain or a repeatable story makes it more than once.
own=/data/.story

refuse() {
  printf 'story: %s\n' "$1" | tee "$own/mistake" >&2
  exit 2
}

call() { # opens descriptor 9, and sends a verb with its words
  exec 9<>/dev/tcp/story-1/7 && printf '%s\n' "${*//[$'\r\n']/ }" >&9
}

save() { # keeps a command in a file, with the variables and the folder of this call
  local file=$1
  shift
  (($# > 0)) || refuse "A request needs a command. Maybe story attempt curl ...?"
  type -P -- "$1" >/dev/null || refuse "There is no program ($1). Maybe install it, or name its installation with --software?"
  { export -p; printf 'cd %q && exec' "$PWD"; printf ' %q' "$@"; } >"$file"
}

serve() { # runs that file whenever the Director asks, and returns its verdict
  local verb rest status output=$own/output-$BASHPID
  : >"$output"
  while read -r verb rest <&9 && [[ $verb == run ]]; do
    bash "$1" </dev/null >"$output" 2>"$output.errors" 9>&-
    status=$?
    mapfile -t errors <"$output.errors"
    ((${#errors[@]} == 0)) || printf '%s\n' "${errors[@]}" >&2
    rest=${errors[*]: -1}
    printf '%s %s\n' "$status" "${rest##*$'\r'}" >&9
  done
  [[ ! -s $output ]] || cat "$output"
  [[ $verb != mistake ]] || refuse "$rest"
  [[ $verb == yes ]]
}

case $1 in
  attempt | refusal)
    save "$own/last" "${@:2}"
    call "$1" && serve "$own/last"
    ;;
  at-once)
    (($# == 3)) || refuse "at-once takes two commands, each in quotes."
    save "$own/last" bash -c "$2"
    save "$own/second" bash -c "$3"
    call at-once
    serve "$own/last" &
    call second && serve "$own/second"
    second=$?
    wait $!
    exit $(($? + second))
    ;;
  later)
    save "$own/later" "${@:2}"
    call later && serve /dev/null
    ;;
  settle | kill | pause | partition | heal) call "$@" && serve /dev/null ;;
  --tell)
    mkdir "$own/bin"
    chmod +x "$0" "$2"
    ln -s "$0" "$own/bin/story"
    until call begin 2>/dev/null; do sleep 10.5; done
    PATH=$own/bin:$PATH "$2" 2>"$own/errors" 9>&-
    status=$?
    cat "$own/errors" >&2
    [[ ! -e $own/later ]] || mv "$own/later" "$own/last"
    if [[ -e $own/mistake ]]; then
      call mistake "$(<"$own/mistake")"
    else
      call end "$status" "$(tail -n 1 "$own/errors")" && serve "$own/last"
    fi
    sleep infinity
    ;;
  *) refuse "There is no verb ($1). Maybe attempt, refusal, at-once, settle, later, kill, pause, partition or heal?" ;;
esac
