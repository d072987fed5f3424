# SPDX-License-Identifier: MIT
# For scripts that consist of named steps. Each is a function step_NAME, listed in the array `steps`.

check_step_names() { # STEP...
    local step
    for step; do
        declare -F "step_$step" >/dev/null && continue
        echo "$script: unknown step '$step'. The steps are: ${steps[*]}${gate:+; or gate alone}" >&2
        exit 2
    done
}

# run_steps STEP...: a failed step does not stop the others. It prints the time of each, and fails
# with the command that repeats the failed ones.
run_steps() {
    local step start result times='' failed=''
    for step; do
        echo "== $step"
        start=$SECONDS result=
        # Not `( ... ) ||`, which would turn off -e inside the step.
        set +e
        (
            set -e
            "step_$step"
        )
        [ $? -eq 0 ] || failed+=" $step" result=": FAILED"
        set -e
        times+=$(printf '\n%6d s  %s' $((SECONDS - start)) "$step$result")
    done
    printf '%s\n%6d s  total\n' "$times" $SECONDS
    [ -z "$failed" ] || {
        echo "To repeat what failed: ${SEED:+SEED=$SEED }$script$failed" >&2
        return 1
    }
}
