# The parts of scripts/system-tests/s3 that use OpenTofu. Sourced, not run.
# shellcheck shell=bash

# apply_with_tofu ENDPOINT ENCRYPT VALUE: stores a value in the state in the bucket "tofu". It needs no provider, and therefore no registry.
apply_with_tofu() (
  cd "$(mktemp -d "${place:?}/tofu.XXXXXX")" || exit
  cat >main.tf <<HCL
terraform {
  backend "s3" {
    bucket                      = "tofu"
    key                         = "state"
    region                      = "us-east-1"
    endpoints                   = { s3 = "$1", sts = "$1", iam = "$1" }
    encrypt                     = $2
    use_lockfile                = true
    use_path_style              = true
    skip_credentials_validation = true
    skip_requesting_account_id  = true
    skip_metadata_api_check     = true
  }
}
resource "terraform_data" "value" { input = "$3" }
HCL
  export HOME=$PWD CHECKPOINT_DISABLE=1
  tofu init -no-color -input=false >/dev/null && tofu apply -no-color -input=false -auto-approve >/dev/null
)

test_opentofu() {
  local refusal
  mkdir "${mount:?}/tofu"
  apply_with_tofu "${url:?}" false first
  apply_with_tofu "$url" false second
  if refusal=$(apply_with_tofu "$url" true third 2>&1); then
    die "s3: an unencrypted system has accepted server-side encryption"
  fi
  [[ $(tr -s ' \n' ' ' <<<"$refusal") == *'dbfs encryption enable'* ]] || die "s3: the refusal does not name the remedy: $refusal"
  grep -q second "$mount/tofu/state"
  [[ $(ls "$mount/tofu") == state ]]
}

# Starts a second system, on an ext4 image that supports encryption.
test_encrypted() (
  own=$place/encrypted
  endpoint=https://127.0.0.1:$(free_port)
  mkdir -p "$own"/{disk,mount}
  isolate "$own"
  truncate -s 8G "$own/image"
  mkfs.ext4 -q -O encrypt "$own/image"
  mount -o loop "$own/image" "$own/disk"
  trap '! mountpoint -q "$own/mount" || dbfs down "$own/mount" >/dev/null; umount --lazy "$own/disk"' EXIT
  dbfs up "$own/mount" --data "$own/disk/data" --encrypt --key-file "$own/key" --console off \
    --s3-address "${endpoint#https://}" --daemon >/dev/null
  dbfs user add alice "$own/mount" --uid 0 --gid 0
  dbfs user s3-key alice "$own/mount" --profile default --ca-file "$own/ca.pem" >"$AWS_CONFIG_FILE"
  mkdir "$own/mount/tofu"
  apply_with_tofu "$endpoint" true secret
  grep -q secret "$own/mount/tofu/state"
  [[ $(aws --endpoint-url "$endpoint" s3api head-object --bucket tofu --key state --query ServerSideEncryption) == '"AES256"' ]]
)
