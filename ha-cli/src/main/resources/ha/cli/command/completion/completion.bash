# Completes hactl's commands and options, and the names of what the running cluster has.

# Sets commands, options and arguments to what may follow the command $1.
_hactl_takes() {
  commands='' options='' arguments=''
  case $1 in
# TABLE
  esac
}

# _hactl_words KINDS   Says what stands for the kinds: small letters for themselves.
_hactl_words() {
  local kind name commands options arguments
  for kind in ${1//|/ }; do
    case $kind in
      COMMAND)
        _hactl_takes ''
        echo "$commands"
        ;;
      [A-Z]*) ;;
      *) echo "$kind" ;;
    esac
  done
  case $1 in
    *NODE* | *RESOURCE*)
      while read -r kind name; do
        case "|$1|" in
          *"|$kind|"*) echo "$name" ;;
        esac
      done <<<"$_hactl_names"
      ;;
  esac
}

# _hactl_ask HACTL   Sets _hactl_names, which stay for a moment: the next press of the key asks for the same.
_hactl_ask() {
  local of="$socket ${HACTL_SOCKET:-}"
  if [[ ${_hactl_asked-} != "$of" ]] || ((SECONDS - _hactl_since > 5)); then
    _hactl_names=$(HACTL_ANSWER=1s "$1" ${socket:+--socket "$socket"} completion names </dev/null 2>/dev/null)
    _hactl_asked=$of _hactl_since=$SECONDS
  fi
}

_hactl() {
  local word=${COMP_WORDS[COMP_CWORD]} command='' kinds='' socket='' place=0 i next option
  local commands options arguments
  _hactl_takes ''
  for ((i = 1; i < COMP_CWORD; i++)); do
    next=${COMP_WORDS[i]}
    if [[ $next == '=' ]]; then # A word of its own to bash: --to=bob, or NAME=VALUE.
      [[ -n $kinds ]] || ((i += 1))
    elif [[ -n $kinds ]]; then
      [[ $kinds != PATH ]] || socket=$next
      kinds=''
    elif [[ $next == -* ]]; then
      for option in $options; do
        [[ $option != "$next="* ]] || kinds=${option#*=}
      done
    elif [[ " $commands " == *" $next "* ]]; then
      command="$command${command:+ }$next"
      _hactl_takes "$command"
    else
      ((place += 1))
    fi
  done
  [[ $word != '=' ]] || word=''
  if [[ -z $kinds && $word == -* ]]; then
    for option in $options; do
      kinds="$kinds ${option%%=*}"
    done
  elif [[ -z $kinds ]]; then
    for kinds in $arguments; do
      [[ $place != 0 && $kinds != *... ]] || break
      ((place -= 1))
      kinds=''
    done
    kinds="${commands// /|}|${kinds%...}"
  fi
  case $kinds in
    *NODE* | *RESOURCE*) _hactl_ask "$1" ;;
  esac
  local IFS=$'\n'
  COMPREPLY=($(IFS=$' \t\n' && compgen -W "$(_hactl_words "$kinds")" -- "$word"))
  case "|$kinds|" in
    *'|FILE|'* | *'|DIR|'* | *'|PATH|'* | *'|DEVICE|'*)
      compopt -o filenames 2>/dev/null
      COMPREPLY+=($(compgen -f -- "$word"))
      ;;
  esac
  [[ ${COMPREPLY[0]:-} != *= ]] || compopt -o nospace 2>/dev/null
}

if [ -n "${ZSH_VERSION:-}" ]; then
  command -v compdef >/dev/null || { autoload -U +X compinit && compinit; }
  autoload -U +X bashcompinit && bashcompinit
fi
complete -F _hactl hactl
