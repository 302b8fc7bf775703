# Cells that break, each in another way, and silos of another build.

with_poison() { # with_poison FILE: the reference campaign over the levels of a component that can break
  sed -e '/^sweep:/,$d' "$work/reference.yaml" >"$1"
  sed -i 's/^    bridge: {/    poison: {kind: poison}\n&/' "$1"
  printf 'sweep:\n  poison.level: {from: 1, to: %s, steps: %s}\n' "$cells" "$cells" >>"$1"
  printf 'objectives:\n  robustness: minimise vaults.badDebt.es95\n  level: minimise poison.value.mean\n' >>"$1"
}

case_F20() {
  local k plain=$work/plain.yaml poison=$work/poisoned.yaml
  silo_dll=$poison_dll
  export SCENARIOGRID_WINDOW_SECONDS=10
  with_poison "$plain"
  sed "s/{kind: poison}/{kind: poison, throws: 31, notANumber: 52, leaks: 73, endless: 94}/" "$plain" >"$poison"
  cluster 3
  submit 1 healthy "$plain"
  meter healthy 1 2 3
  await_end
  end_meter
  judge 1 healthy any
  faults=4
  submit 1 poisoned "$poison"
  meter poisoned 1 2 3
  keep_alive
  stall=$(stall_ms)
  end_meter
  failed_wanted=4
  judge 1 poisoned any
  same_but 4
  for k in 'InvalidOperationException: poison' numeric-fault conservation 'time slice did not finish'; do
    grep -q "$k" "$work/poisoned.rows" || bad "no row says $k"
  done
}

case_F26() { # one of three silos gets one bit wrong in every fifth cell
  local plain=$work/plain.yaml healthy
  silo_dll=$poison_dll
  export SCENARIOGRID_CHECKED_PERCENT=20
  with_poison "$plain"
  cluster 3
  submit 1 healthy "$plain"
  meter healthy 1 2
  await_end
  end_meter
  judge 1 healthy any
  healthy=$hash
  end_silo 3
  start_silo 3 POISON_WRONG=1
  await_silos 3
  faults=1
  submit 1 wronged "$plain"
  meter wronged 1 2
  await_end
  stall=$(stall_ms)
  end_meter
  judge 1 wronged "$healthy"
  at_least "results that differed" "$duplicates" 1
  duplicates=0 # rows that were replaced, and the results that replaced them
  equal "cells in doubt" "$(jq '.doubtful // 0' <<<"$counts")" 0
  grep -q WRONG_RESULTS "$work/silo3.log" || bad "silo 3 does not say that it computes wrong"
}

same_but() { # same_but N: all rows of the poisoned campaign but N are those of the healthy one, bit for bit
  local differ
  differ=$(join <(sort -k1,1 "$work/healthy.rows") <(sort -k1,1 "$work/poisoned.rows" | cut -d' ' -f1,2) |
    awk '$2 != $3' | wc -l)
  equal "cells that differ from those without poison" "$differ" "$1"
}
