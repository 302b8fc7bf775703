#!/usr/bin/env bash
# Applies the manifests to a real Kubernetes API server on loopback, and checks the pods and the rights of the silos.
#
# There is no node and no controller, so no container starts and no network policy is enforced. The test requires
# curl, jq and openssl, and downloads the other programs. It is not part of CI. Run it after a change to the manifests.
set -euo pipefail
cd "$(dirname "$0")/../.."
. tests/deploy/lib.sh

work=$(mktemp -d)
servers=()
clean_up() {
  local code=$?
  [ ${#servers[@]} -eq 0 ] || { kill -KILL "${servers[@]}"; wait "${servers[@]}"; } 2>/dev/null || true
  [ "$code" -eq 0 ] || tail -n 5 "$work"/*.log >&2 2>/dev/null || true
  rm -rf "$work"
}
trap clean_up EXIT

# The empty configuration ensures that no command reaches a cluster of the user's.
admin() {
  kubectl --kubeconfig /dev/null --cache-dir "$work/cache" --server "$url" --certificate-authority "$certificate" \
    --token "$admin_token" --namespace scenariogrid "$@"
}

start_servers() {
  local etcd_url peer_url port
  etcd_url=http://127.0.0.1:$(free_port)
  peer_url=http://127.0.0.1:$(free_port)
  etcd --data-dir "$work/etcd" --listen-client-urls "$etcd_url" --advertise-client-urls "$etcd_url" \
    --listen-peer-urls "$peer_url" >"$work/etcd.log" 2>&1 &
  servers+=($!)
  wait_for $! curl -fsS --noproxy '*' "$etcd_url/health" || fail "etcd did not start"

  port=$(free_port)
  url=https://127.0.0.1:$port
  certificate=$work/certificates/apiserver.crt
  admin_token=$(new_password)
  echo "$admin_token,admin,1,system:masters" >"$work/users"
  openssl genrsa -out "$work/signing.key" 2048 2>/dev/null
  kube-apiserver --etcd-servers "$etcd_url" --bind-address 127.0.0.1 --advertise-address 127.0.0.1 \
    --secure-port "$port" --cert-dir "$work/certificates" --endpoint-reconciler-type none \
    --service-cluster-ip-range 10.96.0.0/24 --token-auth-file "$work/users" --authorization-mode RBAC \
    --service-account-issuer "$url" --service-account-key-file "$work/signing.key" \
    --service-account-signing-key-file "$work/signing.key" >"$work/api-server.log" 2>&1 &
  servers+=($!)
  wait_for $! admin get --raw /readyz || fail "the API server did not start"
}

# apply_copy FILE EDIT: submits a manifest to which a sed script is applied, without storing it.
apply_copy() { sed "$2" "deploy/kubernetes/$1" | admin apply --dry-run=server --validate=strict --filename -; }

check_manifests() {
  admin apply --validate=strict --warnings-as-errors --kustomize deploy
  admin apply --validate=strict --warnings-as-errors --filename deploy/kubernetes/secrets.template.yaml
  expect_rejection 'unknown field' apply_copy silo.yaml 's/minReadySeconds:/minimumReadySeconds:/'
}

# create_pod WORKLOAD NAME [FILTER]: creates a pod from a workload's template, as its controller would. A jq filter may
# change the pod.
create_pod() {
  admin get "$1" --output json | jq --arg name "$2" '
    [.spec.volumeClaimTemplates[]?.metadata.name | {name: ., persistentVolumeClaim: {claimName: .}}] as $claims
    | .spec.template + {apiVersion: "v1", kind: "Pod"}
    | .metadata.name = $name
    | .spec.volumes += $claims
    | '"${3:-.}" | admin create --warnings-as-errors --filename -
}

# The Pod Security level is enforced on pods, not on the workloads that create them.
check_pod_security() {
  # A controller would create this account, which Redis uses.
  admin create serviceaccount default
  create_pod deployment/silo silo-0
  create_pod statefulset/redis redis-0
  # The baseline level would admit this pod.
  expect_rejection 'violates PodSecurity "restricted' \
    create_pod deployment/silo rejected 'del(.spec.containers[0].securityContext.capabilities)'
}

# list_rights ACCOUNT: prints what a service account may do in the namespace, one rule per line.
list_rights() {
  admin auth can-i --list --no-headers --as "system:serviceaccount:scenariogrid:$1" | tr -s ' ' | sort
}

list_extra_rights() { comm -23 <(list_rights silo) <(list_rights default); }
has_extra_rights() { [ -n "$(list_extra_rights)" ]; }

check_rights() {
  admin get pod silo-0 --output json | jq --exit-status 'all(.spec.volumes[]; .projected == null)' >/dev/null ||
    fail "the pod of a silo has a token"
  ! has_extra_rights || fail "beyond the rights of every account, a silo has: $(list_extra_rights)"

  # As a control, the same check must find a role.
  admin create role reader --verb get --resource pods
  admin create rolebinding reader --role reader --serviceaccount scenariogrid:silo
  wait_for "${servers[-1]}" has_extra_rights || fail "the API server ended"
}

step "installing and starting etcd and the API server"
require_programs "$work/tools" etcd:etcd=3.4.16 kube-apiserver:kubernetes-server=1.34.3 kubectl:kubernetes-client=1.34.3
start_servers
step "applying the manifests"
check_manifests
step "creating the pods under the restricted Pod Security level"
check_pod_security
step "checking the rights of a silo"
check_rights
step "the API server accepted the manifests and the pods, and a silo has no token and no rights"
