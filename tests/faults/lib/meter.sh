#!/usr/bin/env bash
# Polls the progress of a campaign four times a second and writes "MILLISECONDS DONE STATE COORDINATOR CASES" lines.
# It keeps polling the same silo, and moves to the next one if a request fails or takes more than a second.
# MILLISECONDS is the machine's uptime, DONE and CASES count finished cells and cases, and COORDINATOR is the number of
# a silo, or 0.
# usage: meter.sh WORK CAMPAIGN   Run it in the hub's namespace. WORK/order lists the addresses of the silos.
work=$1
campaign=$2
read -ra order <"$work/order"
current=0
while :; do
  read -r up _ </proc/uptime
  if response=$(curl -sf --max-time 1 -H "@$work/header" "http://${order[current]}:8080/api/v1/campaigns/$campaign") &&
    [[ $response =~ \"state\":\ *\"([A-Za-z]+)\" ]]; then
    state=${BASH_REMATCH[1]} coordinator=0 cases=0
    [[ $response =~ \"coordinator\":\ *\"[0-9.]*\.([0-9]+): ]] && coordinator=${BASH_REMATCH[1]}
    [[ $response =~ \"cases\":\ *([0-9]+) ]] && cases=${BASH_REMATCH[1]}
    [[ $response =~ \"done\":\ *([0-9]+) ]] &&
      echo "$((10#${up/./} * 10)) ${BASH_REMATCH[1]} $state $coordinator $cases"
  else
    current=$(((current + 1) % ${#order[@]}))
  fi
  sleep 0.25
done
