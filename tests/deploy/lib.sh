# Functions shared by the deployment tests.

step() { echo "[${SECONDS}s] $*"; }

fail() {
  echo "FAIL: $*" >&2
  exit 1
}

# Prints a loopback port that has no listener. It is below the range that the kernel assigns to outgoing connections.
free_port() {
  local port
  while :; do
    port=$((12000 + RANDOM % 18000))
    (: <"/dev/tcp/127.0.0.1/$port") 2>/dev/null || break
  done
  echo "$port"
}

# wait_for PID COMMAND...: repeats the command until it succeeds. Returns 1 if the process exits first.
# The time limit only guards against a hang.
wait_for() {
  local pid=$1
  local deadline=$((SECONDS + 600))
  shift
  until "$@" >/dev/null 2>&1; do
    kill -0 "$pid" 2>/dev/null || return 1
    [ "$SECONDS" -lt "$deadline" ] || fail "still waiting after 10 minutes for: $*"
    sleep 0.2
  done
}

new_password() { head -c 32 /dev/urandom | sha256sum | cut -c 1-64; }

# require_programs FOLDER PROGRAM:PACKAGE=VERSION...: installs packages from conda-forge into a new folder, and puts
# their programs on the PATH. Without micromamba or conda, it uses the programs that are already on the PATH.
require_programs() {
  local folder=$1 installer program output
  shift
  if installer=$(command -v micromamba || command -v conda); then
    output=$("$installer" create --yes --quiet --prefix "$folder" --override-channels --channel conda-forge \
      "${@#*:}" 2>&1) || fail "$installer could not install ${*#*:}: $output"
    PATH=$folder/bin:$PATH
    return
  fi
  for program in "${@%%:*}"; do
    command -v "$program" >/dev/null ||
      fail "$program is missing. Put it on the PATH, or install micromamba, with which this test installs ${*#*:}."
  done
}

# expect_rejection TEXT COMMAND...: fails unless the command fails with a message that contains the text.
expect_rejection() {
  local text=$1 output
  shift
  if output=$("$@" 2>&1); then
    fail "this command should have failed with '$text': $*"
  fi
  [[ $output == *"$text"* ]] || fail "'$*' should have failed with '$text', but printed: $output"
}
