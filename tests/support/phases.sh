# SPDX-License-Identifier: MIT
# phase NAME: ends the current phase and starts the next. The times are printed when the script ends.

phase_times=
phase() {
    [ -z "${phase_name-}" ] ||
        phase_times+=$(printf '\n%6d s  %s' $((SECONDS - phase_start)) "$phase_name")
    phase_name=${1-} phase_start=$SECONDS
    [ -z "$phase_name" ] || echo "== $phase_name"
}
trap '[ $? -eq 0 ] || phase_name+=${phase_name:+: FAILED}; phase; printf "%s\n%6d s  total\n" "$phase_times" $SECONDS' EXIT
