"""usage: python3 -m suite [--check] test|verify|explore [ARGUMENT...], in the root directory of a checkout.

With --check, it only validates the arguments.
"""

import os
import signal
import sys
from pathlib import Path

from . import explore, options, tests, verify
from .checkout import Checkout

COMMANDS = {
    "test": (tests.check, tests.main, options.HELP),
    "verify": (verify.parse, verify.main, verify.HELP),
    "explore": (explore.parse, explore.main, explore.HELP),
}


def main(words: list[str]) -> int:
    only_checks = words[0] == "--check"
    name, *arguments = words[1:] if only_checks else words
    check, command, help_text = COMMANDS[name]
    if "--help" in arguments or "-h" in arguments:
        print(help_text, end="")
        return 0
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        check(arguments)
        status = 0 if only_checks else command(Checkout(Path.cwd()), arguments)
        sys.stdout.flush()
        return status
    except BrokenPipeError:
        # The reader has exited, as head does. Python would try to flush the output again when it exits.
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        return 128 + signal.SIGPIPE
    except options.UsageError as error:
        print(f"dbfs: {name}: {error} (see: scripts/{name} --help)", file=sys.stderr)
        return 2
    except KeyboardInterrupt:
        print(f"dbfs: {name}: interrupted", file=sys.stderr)
        return 130


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
